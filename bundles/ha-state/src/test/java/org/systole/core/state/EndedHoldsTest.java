package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.operation.Known;

class EndedHoldsTest {
    private StateBuilder cluster = running(StateBuilder.cluster("n1", "n2", "n3"), LogLevel.NEWEST);

    private static StateBuilder running(StateBuilder seeded, int level) {
        return seeded.joined("n1")
                .joined("n2")
                .joined("n3")
                .knowing(level)
                .absent("web", "n1", "n2", "n3")
                .started("web", "n1");
    }

    private void maintenance(String node, boolean on) {
        cluster.apply(new Entry.SetAttribute(new NodeId(node), "maintenance", Optional.of("" + on), 100));
    }

    @Test
    void theEndOfTheHoldDiscardsOnlyWhatSaysStopped() {
        maintenance("n1", true);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);

        maintenance("n1", false);

        assertThat(cluster.known("web", "n1")).isEqualTo(Known.STARTED);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
    }

    @Test
    void theHoldOfAnotherNodeConcernsOnlyThatNode() {
        maintenance("n2", true);
        maintenance("n2", false);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.STOPPED);
    }

    @Test
    void aFailedProbeOnANodeThatStaysInMaintenanceBlocksNothing() {
        maintenance("n1", true);
        maintenance("n2", true);
        maintenance("n1", false);

        cluster.restored().intent("monitor", "web", "n2").result("web", "n2", 1);
        cluster.intent("monitor", "web", "n3").result("web", "n3", 1);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.FAILED_PROMOTED);
    }

    @Test
    void aProbeInProgressIsRepeatedUnlessItFindsTheResource() {
        maintenance("n1", true);
        cluster.intent("monitor", "web", "n2").intent("monitor", "web", "n3");
        maintenance("n1", false);

        cluster.restored().result("web", "n2", 7).result("web", "n3", 0);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.STARTED);
        assertThat(cluster.absent("web", "n2").known("web", "n2")).isEqualTo(Known.STOPPED);
    }

    @Test
    void nothingIsDiscardedBesideAnEarlierRelease() {
        cluster = running(StateBuilder.ofEarlierVersion("n1", "n2", "n3"), LogLevel.OLDEST_PEER);

        maintenance("n1", true);
        maintenance("n1", false);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);
    }
}
