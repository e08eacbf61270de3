package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jgroups.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.TestPorts;

@Timeout(60)
class ExitWatchClientTest {
    @Test
    void onlyAConnectionThatEndsAndCannotBeReplacedIsAnExit() throws Exception {
        InetSocketAddress port = new InetSocketAddress("127.0.2.1", TestPorts.next());
        Address member = new org.jgroups.util.UUID(1, 2);
        BlockingQueue<Address> exits = new LinkedBlockingQueue<>();
        Semaphore attempts = new Semaphore(0);
        Function<Address, Optional<InetSocketAddress>> ports = watched -> {
            attempts.release();
            return Optional.of(port);
        };
        try (ExitWatchClient client = new ExitWatchClient(port.getAddress(), ports, exits::add)) {
            client.watch(member);
            attempts.acquire(2);
            Socket replacement;
            try (ServerSocket server = new ServerSocket(port.getPort(), 1, port.getAddress())) {
                server.accept().close();
                replacement = server.accept();
            }
            assertThat(exits).isEmpty();

            replacement.close();

            assertThat(exits.take()).isEqualTo(member);
        }
    }
}
