package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.BedException;

/** Each node of a pair continues alone while the other is really off, and then they meet. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DivergedLogsIT {
    private static final String PROBLEM = "changes that the cluster lacks";

    @Test
    void afterTwoConfirmationsTheServingNodeContinuesAndTheOperatorChooses() throws IOException {
        try (TestCluster cluster = TestCluster.start("two-confirmations", ClusterSpec.ofNodes(2))) {
            cluster.onEachNode(cluster::cutPower);
            startAndConfirm(cluster, "node1", "node2");
            write(cluster, "node1", "first");
            cluster.require("node1", "echo a-long-password | systole user add vera viewer");
            cluster.cutPower("node1");
            startAndConfirm(cluster, "node2", "node1");
            write(cluster, "node2", "second");

            assertReturnsWithoutInterruption(cluster, "node1", "node2");

            assertThat(stored(cluster, "node1")).contains("mark-second").doesNotContain("mark-first");
            assertThat(awaitStatus(cluster, "node2", PROBLEM))
                    .contains("critical diverged-logs:node1", "systole set-aside restore");
            assertThat(cluster.require("node1", "systole set-aside show"))
                    .contains("mark-first", "vera")
                    .doesNotContain("mark-second");

            cluster.require("node1", "systole set-aside restore");

            await().atMost(TestCluster.LIMIT).untilAsserted(() -> {
                assertThat(stored(cluster, "node2")).contains("mark-first").doesNotContain("mark-second");
                assertThat(cluster.run("node2", "systole status").text()).doesNotContain(PROBLEM);
            });
            assertThat(cluster.require("node2", "systole user list")).contains("vera");
            assertThat(cluster.require("node1", "ls /var/lib/systole/var/raft.outdated-*"))
                    .contains("ballot");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    @Test
    void aServingNodeKeepsItsLogAgainstAnOlderConfirmation() throws IOException {
        try (TestCluster cluster = TestCluster.start("older-confirmation", ClusterSpec.ofNodes(2))) {
            cluster.cutPower("node2");
            cluster.awaitService("node1");
            cluster.cutPower("node1");
            startAndConfirm(cluster, "node2", "node1");
            cluster.cutPower("node2");
            start(cluster, "node1");
            cluster.awaitService("node1");
            write(cluster, "node1", "latest");

            assertReturnsWithoutInterruption(cluster, "node2", "node1");

            assertThat(stored(cluster, "node1")).contains("mark-latest");
            assertThat(stored(cluster, "node2")).contains("mark-latest");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(cluster.console("node2"))
                            .anyMatch(line -> line.contains("has no change that the cluster lacks")));
            assertThat(cluster.run("node2", "systole status").text()).doesNotContain(PROBLEM);
        }
    }

    @Test
    void aNodeThatLosesItsPeerBeforeItHasRejoinedNamesItsLog() throws IOException {
        try (TestCluster cluster = TestCluster.start("peer-fails-before-rejoin", ClusterSpec.ofNodes(2))) {
            cluster.onEachNode(cluster::cutPower);
            startAndConfirm(cluster, "node2", "node1");
            start(cluster, "node1");
            await().atMost(TestCluster.LIMIT)
                    .until(() -> cluster.console("node1").stream()
                            .anyMatch(line -> line.contains("sets its Raft log aside")));
            cluster.cutPower("node2");

            assertThat(awaitStatus(cluster, "node1", "critical diverged-logs:node1"))
                    .contains("replace var/raft with /var/lib/systole/var/raft.outdated-");
            assertThat(cluster.run("node1", "systole set-aside show").text()).contains("has not rejoined");

            cluster.stopSoftware("node1");
            cluster.require("node1", "cd /var/lib/systole/var; rm -r raft; mv raft.outdated-* raft");
            cluster.startSoftware("node1");
            startAndConfirm(cluster, "node1", "node2");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    @Test
    void twoLastVotersWithABrokenLinkStopFencingEachOther() throws IOException {
        try (TestCluster cluster = TestCluster.start("two-last-voters", ClusterSpec.ofNodes(2))) {
            cluster.cutPower("node2");
            cluster.awaitService("node1");
            cluster.cutPower("node1");
            startAndConfirm(cluster, "node2", "node1");
            write(cluster, "node2", "latest");
            int fencings = cluster.fencings().size();

            cluster.bed().split(List.of(List.of("node2"), List.of("node1")));
            start(cluster, "node1");
            await().atMost(TestCluster.LONG_LIMIT)
                    .until(() -> cluster.fencings().size() == fencings + 2);
            cluster.awaitService("node2");
            awaitStatus(cluster, "node1", "may have fenced node1");
            await().during(Duration.ofSeconds(30))
                    .atMost(TestCluster.LIMIT)
                    .until(() -> cluster.fencings().size() == fencings + 2);

            cluster.bed().heal();
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(stored(cluster, "node1")).contains("mark-latest"));
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    /** Also switches the outlet on, which stays off if its node's peer failed while fencing it. */
    private static void start(TestCluster cluster, String node) {
        cluster.restorePower(node);
        if (cluster.bed().pid1(node).isEmpty()) {
            cluster.startSoftware(node);
        }
    }

    private static void startAndConfirm(TestCluster cluster, String node, String peer) {
        start(cluster, node);
        awaitStatus(cluster, node, "fence confirm " + peer);
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> cluster.require(node, "stonith_admin --confirm " + peer));
        cluster.awaitService(node);
    }

    private static void assertReturnsWithoutInterruption(TestCluster cluster, String returning, String serving) {
        long process = cluster.pid(serving, "java");
        String mounts = mounts(cluster, serving);
        assertThat(mounts).isNotEmpty();

        start(cluster, returning);

        await().atMost(TestCluster.LIMIT).until(() -> {
            assertThat(mounts(cluster, serving)).as("mounts of %s", serving).isEqualTo(mounts);
            return cluster.run(returning, "systole status").text().contains("online 2/");
        });
        cluster.awaitSettled();
        assertThat(cluster.pids(serving, "java")).contains(process);
        assertThat(mounts(cluster, serving)).isEqualTo(mounts);
        assertThat(mounts(cluster, returning)).isEmpty();
        assertThat(cluster.ranTwice()).isFalse();
    }

    /** The kernel's entries for the shared disk. */
    private static String mounts(TestCluster cluster, String node) {
        return cluster.run(node, "grep ' /san/0 ' /proc/1/mountinfo").output();
    }

    private static void write(TestCluster cluster, String node, String name) {
        cluster.require(node, "crm_attribute -N node1 -n mark-" + name + " -v 1");
    }

    private static String stored(TestCluster cluster, String node) {
        return cluster.require(node, "cibadmin -Q -o configuration");
    }

    private static String awaitStatus(TestCluster cluster, String node, String text) {
        return await().atMost(TestCluster.LIMIT)
                .ignoreException(BedException.class) // a fenced node is still off
                .until(() -> cluster.run(node, "systole status").text(), status -> status.contains(text));
    }
}
