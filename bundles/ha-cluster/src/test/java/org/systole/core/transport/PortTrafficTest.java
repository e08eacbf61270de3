package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class PortTrafficTest {
    private final PortTraffic traffic = new PortTraffic();
    private long now;

    private void run(int seconds, Set<Integer> heartbeats, Set<Integer> messages) {
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            heartbeats.forEach(
                    network -> traffic.heartbeat(new NodeId("a"), network, InetAddress.getLoopbackAddress(), now));
            messages.forEach(network -> traffic.message(network, InetAddress.getLoopbackAddress(), now));
        }
    }

    @Test
    void reportsANetworkWithOnlyHeartbeatsUntilAMessageArrives() {
        run(12, Set.of(0, 1), Set.of(0));
        assertThat(traffic.blocked(now)).hasToString("{1=[a]}");

        run(1, Set.of(0, 1), Set.of(0, 1));
        assertThat(traffic.blocked(now)).isEmpty();
    }

    @Test
    void ignoresANetworkThatWasJustRepaired() {
        run(1, Set.of(0, 1), Set.of(0, 1));
        run(30, Set.of(0), Set.of(0));
        run(1, Set.of(0, 1), Set.of(0));
        assertThat(traffic.blocked(now)).isEmpty();
    }

    @Test
    void ignoresANodeThatSendsNoMessages() {
        run(30, Set.of(0, 1), Set.of());
        assertThat(traffic.blocked(now)).isEmpty();
    }
}
