package org.systole.testbed.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void skipsPortsThatAreInUseOrWereReturned() throws IOException {
        int first = new FreePorts().take(18000, List.of(0, 100));
        try (ServerSocket used = new ServerSocket(first + 100, 1, InetAddress.getLoopbackAddress())) {
            FreePorts ports = new FreePorts();
            int block = ports.take(first, List.of(0, 100));

            assertThat(block).isGreaterThan(first);
            assertThat(ports.take(used.getLocalPort())).isNotIn(used.getLocalPort(), block + 100);
        }
    }
}
