package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;

/** The steps of "Rolling upgrade" in docs/how-to/upgrade.md, from the last releases, under a client. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {
    @ParameterizedTest
    @CsvSource({
        "LOG_FORMAT_4, 2",
        "LOG_FORMAT_4, 3",
        "LOG_FORMAT_5, 2",
        "LOG_FORMAT_5, 3",
        "LOG_FORMAT_6, 2",
        "LOG_FORMAT_6, 3"
    })
    void theServiceOnlyMovesAndFailsOverAfterwards(Released release, int nodes) throws Exception {
        try (TestCluster cluster = TestCluster.start("rolling-upgrade-" + nodes, ClusterSpec.ofNodes(nodes), bed -> {
            bed.nodes().forEach(node -> release.install(bed, node));
            return new SystoleStack(bed);
        })) {
            long begin = System.nanoTime();
            // The service moves from node2 to a node of the old version, and from there to one of the new version.
            for (String node : List.of("node2", "node1", "node3").subList(0, nodes)) {
                upgrade(cluster, node);
            }
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() ->
                            assertThat(status(cluster)).contains("HEALTHY").doesNotContain("wire format"));
            Duration outage = cluster.longestOutage(begin);
            System.out.println("longest outage with " + nodes + " nodes: " + outage.toMillis() + " ms");
            assertThat(cluster.fencings()).isEmpty();

            cluster.awaitService("node2");
            cluster.cutPower("node2");
            cluster.awaitService("node[13]");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    /** The workers are node1 and node2. Each version's worker runs the service under voters of the other version. */
    @Test
    void workersAndVotersOfDifferentVersionsWorkTogether() throws Exception {
        try (TestCluster cluster = TestCluster.start(
                "rolling-upgrade-workers", ClusterSpec.ofNodes(5).withWorkers(), bed -> {
                    bed.nodes().forEach(node -> Released.LOG_FORMAT_6.install(bed, node));
                    return new SystoleStack(bed);
                })) {
            upgrade(cluster, "node2");
            cluster.stack().stop("node1");
            cluster.awaitService("node2");
            cluster.startSoftware("node1");
            cluster.awaitSettled();
            for (String voter : List.of("node3", "node4", "node5")) {
                upgrade(cluster, voter);
                cluster.awaitService("node2");
            }
            assertThat(cluster.fencings()).isEmpty();

            cluster.cutPower("node2");
            cluster.awaitService("node1");
            cluster.restorePower("node2");
            cluster.awaitSettled();
            upgrade(cluster, "node1");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(status(cluster)).contains("HEALTHY"));
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private static void upgrade(TestCluster cluster, String node) throws Exception {
        cluster.stack().stop(node);
        cluster.awaitService("(?!" + node + ")node.");
        Released.replace(cluster.bed(), node);
        cluster.startSoftware(node);
        cluster.awaitSettled();
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(status(cluster)).doesNotContainPattern("! .*vote"));
    }

    private static String status(TestCluster cluster) {
        return cluster.run("node2", "systole status").text();
    }
}
