package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.util.Util;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.TestPorts;
import org.systole.core.transport.Packets;

class ExitWatchServerTest {
    private final InetSocketAddress port = new InetSocketAddress("127.0.2.1", TestPorts.next());
    private final List<Closeable> open = new ArrayList<>();
    private final AtomicInteger refused = new AtomicInteger();

    @BeforeEach
    void start() throws IOException {
        open.add(new ExitWatchServer(port, sender -> refused.incrementAndGet()));
    }

    @AfterEach
    void close() {
        open.forEach(Util::close);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(port.getAddress(), port.getPort());
        socket.setSoTimeout(30_000);
        open.add(socket);
        return socket;
    }

    @Test
    void anyBytesAreCountedAndEndTheConnection() throws IOException {
        Random random = new Random(1);
        for (int round = 1; round <= 100; round++) {
            Socket socket = connect();
            socket.getOutputStream().write(Packets.damaged(new byte[100], random));
            assertThat(socket.getInputStream().read()).isNegative();
            assertThat(refused).hasValue(round);
        }
    }

    @Test
    void theOldestOfTooManyConnectionsIsClosed() throws IOException {
        Socket oldest = connect();
        for (int count = 0; count < ExitWatchServer.MAX_CONNECTIONS; count++) {
            connect();
        }
        assertThat(oldest.getInputStream().read()).isNegative();
    }
}
