package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.systole.support.DaemonThreads;

class PortProbeTest {
    private static InetAddress host(int number) throws IOException {
        return InetAddress.getByAddress(new byte[] {127, 74, 0, (byte) number});
    }

    @Test
    void reportsOnlyThePathsOnWhichNothingArrives() throws Exception {
        try (PortProbe first = new PortProbe();
                PortProbe withoutTcp = new PortProbe()) {
            first.listen(host(1), List.of(host(2)), 17335, true);
            withoutTcp.listen(host(2), List.of(host(1)), 17335, false);
            FutureTask<List<String>> other = new FutureTask<>(() -> withoutTcp.exchange(Duration.ofSeconds(20)));
            DaemonThreads.start(other, "second-probe");

            assertThat(first.exchange(Duration.ofSeconds(2)))
                    .containsExactly(
                            "TCP port 17335 receives nothing from 127.74.0.2",
                            "TCP port 17435 receives nothing from 127.74.0.2");
            assertThat(other.get()).isEmpty();
        }
    }

    @Test
    void namesAPortThatIsInUse() throws Exception {
        try (DatagramSocket taken = new DatagramSocket(0, host(3));
                PortProbe probe = new PortProbe()) {
            assertThatThrownBy(() -> probe.listen(host(3), List.of(), taken.getLocalPort(), true))
                    .hasMessageStartingWith("port " + taken.getLocalPort() + " cannot be used");
        }
    }
}
