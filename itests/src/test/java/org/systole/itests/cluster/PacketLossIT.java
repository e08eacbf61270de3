package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.LargeChange;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;

/** All links lose 15 % of their packets, while a node returns and while the configuration changes. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PacketLossIT {
    private static final String RETURNING = "node1";
    private static final String ACTIVE = "node2";

    @Test
    void votersOverMulticast() throws IOException {
        play("voters", ClusterSpec.of(Layout.THREE_VOTERS).withNetwork(NetworkLayout.MULTICAST));
    }

    @Test
    void aPairOverUnicast() throws IOException {
        play("pair", ClusterSpec.of(Layout.PAIR));
    }

    @Test
    void workers() throws IOException {
        play("workers", ClusterSpec.of(Layout.TWO_WORKERS));
    }

    @Test
    @Tag("extended")
    void theReturningVoterRunsTheLastRelease() throws IOException {
        try (TestCluster cluster = TestCluster.start("packet-loss-mixed", ClusterSpec.of(Layout.THREE_VOTERS), bed -> {
            bed.nodes().forEach(node -> Released.LAST.install(bed, node));
            return new SystoleStack(bed);
        })) {
            cluster.require(ACTIVE, "systole maintenance on");
            cluster.members().stream()
                    .filter(node -> !node.equals(RETURNING))
                    .forEach(node -> Released.upgrade(cluster, node));
            cluster.require(ACTIVE, "systole maintenance off");
            LargeChange.make(cluster, RETURNING, "released").awaitEverywhere();
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    cluster.run(ACTIVE, "systole status").text())
                            .contains("HEALTHY")
                            .containsOnlyOnce("shipped plug-ins differ"));

            play(cluster);
        }
    }

    private static void play(String name, ClusterSpec spec) throws IOException {
        try (TestCluster cluster = TestCluster.start("packet-loss-" + name, spec)) {
            play(cluster);
        }
    }

    private static void play(TestCluster cluster) {
        cluster.stack().stop(RETURNING);
        String leader = cluster.status().awaitCoordinator();
        LargeChange.make(cluster, ACTIVE, "first");
        LargeChange.make(cluster, ACTIVE, "second");
        LargeChange missed = LargeChange.make(cluster, ACTIVE, "third");
        // A worker always begins with a snapshot.
        boolean voterReturns = cluster.layout().workers() == 0;
        if (voterReturns) {
            displaceLogEntries(cluster);
        }

        new LinkCuts(cluster.bed()).losing(15, (from, to) -> true);
        cluster.startSoftware(RETURNING);
        missed.awaitEverywhere();
        cluster.awaitSettled();
        LargeChange.make(cluster, ACTIVE, "fourth").awaitEverywhere();

        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.status().awaitCoordinator()).isEqualTo(leader);
        List<String> lines = cluster.members().stream()
                .flatMap(node -> cluster.console(node).stream())
                .toList();
        assertThat(lines).as("no leader has stepped down").noneMatch(line -> line.contains("SY-1220"));
        if (voterReturns) {
            assertThat(lines).anyMatch(line -> line.contains("is sending " + RETURNING + " the snapshot"));
        }
        cluster.awaitService(ACTIVE);
        assertThat(cluster.ranTwice()).isFalse();
    }

    /** Writes more than the 16 MB that a leader keeps before its latest snapshot. */
    private static void displaceLogEntries(TestCluster cluster) {
        for (int change = 0; change < 200; change++) {
            cluster.require(
                    ACTIVE,
                    "crm_attribute -N " + ACTIVE + " -l reboot -n filler -v $(printf %0100000d " + change + ")");
        }
    }
}
