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

/** The steps in docs/how-to/upgrade.md, under a client. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {
    @Test
    void theServiceOfAPairOnlyMovesAndFailsOverAfterwards() throws Exception {
        try (TestCluster cluster = TestCluster.start("rolling-upgrade-pair", ClusterSpec.ofNodes(2), bed -> {
            bed.nodes().forEach(node -> Released.LAST.install(bed, node));
            return new SystoleStack(bed);
        })) {
            long begin = System.nanoTime();
            // The service moves from node2 to a node of the old version, and from there to one of the new version.
            upgrade(cluster, "node2");
            upgrade(cluster, "node1");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(status(cluster)).contains("HEALTHY"));
            Duration outage = cluster.longestOutage(begin);
            System.out.println("longest outage: " + outage.toMillis() + " ms");
            assertThat(cluster.fencings()).isEmpty();

            cluster.awaitService("node2");
            cluster.cutPower("node2");
            cluster.awaitService("node1");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    /** The workers are node1 and node2. Each version's worker runs the service under voters of the other version. */
    @Test
    void workersAndVotersOfDifferentVersionsWorkTogether() throws Exception {
        try (TestCluster cluster = TestCluster.start(
                "rolling-upgrade-workers", ClusterSpec.ofNodes(5).withWorkers(), bed -> {
                    bed.nodes().forEach(node -> Released.LAST.install(bed, node));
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

    /** Version 0.2.0 has switched to wire format 2. The build before it has only format 1. */
    @ParameterizedTest
    @CsvSource({"LOG_FORMAT_5, 2", "LOG_FORMAT_4, 3"})
    void upgradedNodesStayOutOfAnOlderClusterUntilAllHaveRestarted(Released release, int nodes) throws Exception {
        try (TestCluster cluster = TestCluster.start("refused-upgrade-" + nodes, ClusterSpec.ofNodes(nodes), bed -> {
            bed.nodes().forEach(node -> release.install(bed, node));
            return new SystoleStack(bed);
        })) {
            String daemon = cluster.require("node2", "cat /run/daemon.pid");

            upgradeAndAwaitRefusal(cluster, "node1");
            cluster.require("node2", "crm_attribute -n maintenance-mode -v true");
            if (nodes == 3) {
                upgradeAndAwaitRefusal(cluster, "node3");
            }
            assertThat(cluster.run("node1", "systole status").text()).contains("upgrade the cluster to 0.3.0 first");

            cluster.stack().stop("node2");
            Released.replace(cluster.bed(), "node2");
            cluster.startSoftware("node2");
            cluster.status().awaitAllOnline();
            cluster.require("node2", "systole maintenance off");

            cluster.awaitSettled();
            cluster.awaitService("node2");
            assertThat(cluster.require("node2", "cat /run/daemon.pid")).isEqualTo(daemon);
            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private static void upgradeAndAwaitRefusal(TestCluster cluster, String node) {
        cluster.stack().stop(node);
        Released.replace(cluster.bed(), node);
        cluster.startSoftware(node);
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(cluster.console(node))
                        .anyMatch(line -> line.matches(".*SY-1111 .*node2.* runs a version before 0.3.0.*")));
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
