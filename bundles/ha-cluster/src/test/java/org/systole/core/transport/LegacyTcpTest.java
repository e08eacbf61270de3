package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;
import org.systole.core.TestPorts;

class LegacyTcpTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void aPeerThatReadsNothingDoesNotBlockAViewChange() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.2");
        try (LegacyTcp tcp = new LegacyTcp(new IpAddress(host, TestPorts.next()), (sender, frame) -> false);
                ServerSocket silent = new ServerSocket(0, 1, host)) {
            tcp.send(new IpAddress(host, silent.getLocalPort()), new byte[32 << 20]);
            silent.setSoTimeout((int) LIMIT.toMillis());
            try (Socket peer = silent.accept()) {
                await().atMost(LIMIT).until(() -> peer.getInputStream().available() > 1000);

                assertThat(CompletableFuture.runAsync(() -> tcp.retainAll(List.of())))
                        .succeedsWithin(LIMIT);
            }
        }
    }
}
