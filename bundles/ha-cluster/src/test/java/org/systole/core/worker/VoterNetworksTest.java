package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.transport.LostNetwork;

class VoterNetworksTest {
    private static final SortedMap<NodeId, List<String>> VOTERS =
            new TreeMap<>(Map.of(new NodeId("a"), List.of("a0", "a1"), new NodeId("b"), List.of("b0", "b1")));

    private VoterNetworks networks = new VoterNetworks(new NodeId("io1"), List.of("a0", "a1", "b0", "b1"));

    private List<String> lostAt(long second, String... working) {
        networks.update(
                VOTERS,
                List.of(working),
                Duration.ofSeconds(3),
                Duration.ofSeconds(second).toNanos());
        return networks.lostAddresses();
    }

    @Test
    void aNetworkIsLostWhenOnlyTheOtherOneHasWorkedForSomeTime() {
        assertThat(lostAt(0, "a0", "b0")).isEmpty();
        assertThat(lostAt(3, "a0", "b0")).containsExactly("a1", "b1");
        assertThat(networks.lost())
                .extracting(LostNetwork::sentence)
                .singleElement()
                .asString()
                .startsWith("the network of a1 has lost the connection between io1 and a, b;");
        assertThat(networks.names()).containsExactly("the network of a0", "the network of a1");
        assertThat(lostAt(4, "a0", "b0", "a1", "b1")).isEmpty();
    }

    @Test
    void aVoterThatIsDownOrReturnsIsNoLostNetwork() {
        assertThat(lostAt(0, "a0", "a1")).isEmpty();
        assertThat(lostAt(60, "a0", "a1")).isEmpty();
        assertThat(lostAt(61, "a0", "a1", "b0")).isEmpty();
    }

    @Test
    void aNetworkThatTheSettingsOmitIsNotMissed() {
        networks = new VoterNetworks(new NodeId("io1"), List.of("a0", "b0"));
        lostAt(0, "a0", "b0");

        assertThat(lostAt(60, "a0", "b0")).isEmpty();
    }
}
