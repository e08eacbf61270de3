package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Nodes that send heartbeats but do not work, and the status that the others show. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class HalfDeadNodesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String RAFT = "/var/lib/systole/var/raft";

    private static String status(Bed bed, String node) {
        return bed.exec(node, "systole", "status").output();
    }

    private static void run(Bed bed, String node, String command) {
        Programs.Ended ended = bed.exec(node, "bash", "-c", command);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    private static void awaitAllServed(StoryCluster cluster) {
        await().atMost(LIMIT).until(() -> cluster.served().size() == cluster.groups());
    }

    @Test
    @SuppressWarnings("try") // the resource is the fault
    void theCoordinatorsDiskHangs() throws IOException {
        try (TestCluster prepared = TestCluster.prepare("hanging-disk", ClusterSpec.ofExample(5))) {
            StoryCluster cluster = prepared.example();
            Bed bed = cluster.bed();
            for (String node : bed.nodes()) {
                FrozenDirectory.prepare(bed, node, RAFT);
            }
            prepared.startNodes();
            awaitAllServed(cluster);
            String victim = await().atMost(LIMIT)
                    .until(() -> cluster.coordinator("node1"), Optional::isPresent)
                    .orElseThrow();
            Map.Entry<Integer, String> other = cluster.served().entrySet().stream()
                    .filter(group -> !group.getValue().equals(victim))
                    .findFirst()
                    .orElseThrow();
            List<ProcessHandle> processes = bed.processesOf(victim);

            try (FrozenDirectory frozen = FrozenDirectory.freeze(bed, victim, RAFT)) {
                run(bed, other.getValue(), "ip address flush to " + cluster.address(other.getKey()) + "/32");
                await().atMost(LIMIT)
                        .until(() -> cluster.serving(other.getKey()).isEmpty());
                await("the lost address is recovered")
                        .atMost(LIMIT)
                        .until(() -> cluster.serving(other.getKey()).isPresent());
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(status(bed, other.getValue()))
                                .contains("a write to the Raft log on " + victim + " has not finished")
                                .doesNotContain("HEALTHY", "coordinator " + victim + " "));
                await().atMost(LIMIT)
                        .until(() -> status(bed, other.getValue()).contains("node " + victim + " is UNCLEAN"));
            }

            await().atMost(LIMIT).until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
            awaitAllServed(cluster);
            assertThat(cluster.doublings()).isEmpty();
        }
    }

    @Test
    void aNodeIsRestoredFromASnapshot() throws IOException {
        try (TestCluster prepared = TestCluster.prepare("restored-node", ClusterSpec.ofExample(5))) {
            StoryCluster cluster = prepared.example();
            Bed bed = cluster.bed();
            prepared.startNodes();
            awaitAllServed(cluster);
            String victim = await().atMost(LIMIT)
                    .until(() -> cluster.serving(0), Optional::isPresent)
                    .orElseThrow();
            String other = victim.equals("node1") ? "node2" : "node1";
            run(bed, other, "crm_attribute -n maintenance-mode -v true");
            bed.killJvm(victim);
            run(bed, victim, "cp -a /var/lib/systole/var /var/tmp/snapshot");
            startAndAwaitQuorum(bed, victim);
            run(bed, victim, "crm_attribute -n written-after-the-join -v yes");

            bed.powerCut(victim);
            bed.boot(victim);
            run(bed, victim, "rm -r /var/lib/systole/var && cp -a /var/tmp/snapshot /var/lib/systole/var");
            startAndAwaitQuorum(bed, victim);
            run(bed, other, "crm_attribute -n maintenance-mode -v false");

            awaitAllServed(cluster);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(status(bed, other)).contains("HEALTHY   online 5/5"));
            assertThat(cluster.doublings()).isEmpty();
            assertThat(bed.nodeProcess(victim).orElseThrow().console())
                    .content()
                    .contains("SY-1018");
            assertThat(cluster.power().journal())
                    .noneMatch(entry -> entry.text().startsWith("off"));
        }
    }

    private static void startAndAwaitQuorum(Bed bed, String node) {
        bed.startNode(node);
        await().atMost(LIMIT)
                .until(() -> bed.exec(node, "crm_node", "-q").output().strip().equals("1"));
    }

    @Test
    @SuppressWarnings("try") // the resource is the fault
    void noThreadCanBeStarted() throws IOException {
        try (TestCluster cluster = TestCluster.start("no-threads", ClusterSpec.empty(3))) {
            String victim = cluster.status().text("node1").contains("Current DC: node3") ? "node2" : "node3";
            NodeProcess process = cluster.bed().nodeProcess(victim).orElseThrow();

            try (ThreadLimit limit = new ThreadLimit(cluster.pid(victim, "java"))) {
                IdleResources.load(cluster, 3);
                await().atMost(LIMIT).until(() -> !process.isAlive());
            }

            assertThat(process.exitValue()).hasValue(71);
            assertThat(cluster.console(victim)).anyMatch(line -> line.contains("SY-1913"));
            await().atMost(LIMIT)
                    .until(() -> IdleResources.started(cluster, "node1").size() == 3);
        }
    }

    @Test
    void aNodeLosesPowerDuringMaintenance() throws IOException {
        try (TestCluster cluster = TestCluster.start("absent-in-maintenance", ClusterSpec.empty(3))) {
            Bed bed = cluster.bed();
            IdleResources.load(cluster, 3);
            await().atMost(LIMIT)
                    .until(() -> IdleResources.started(cluster, "node1").size() == 3);
            run(bed, "node1", "crm_attribute -n maintenance-mode -v true");

            bed.powerCut("node3");

            for (String node : List.of("node1", "node2")) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(cluster.status().text(node))
                                .contains(
                                        "partition with quorum",
                                        "node3: UNCLEAN (offline)",
                                        "node3 (UNCLEAN, unmanaged)"));
                assertThat(status(bed, node)).contains("online 2/3").containsPattern("r\\d +unknown.* +node3");
            }

            bed.boot("node3");
            bed.startNode("node3");
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.status().text("node1")).contains("Online: [ node1 node2 node3 ]"));
        }
    }

    @Test
    void quorumIsLost() throws IOException {
        try (TestCluster cluster = TestCluster.start("lost-quorum", ClusterSpec.empty(3))) {
            Bed bed = cluster.bed();
            IdleResources.load(cluster, 3);
            await().atMost(LIMIT)
                    .until(() -> IdleResources.started(cluster, "node1").size() == 3);
            assertThat(status(bed, "node1")).doesNotContain("no quorum");

            bed.powerCut("node2");
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(cluster.status().text("node1"))
                            .contains("OFFLINE: [ node2 ]", "Started node1", "Started node3")
                            .doesNotContain("Stopped", "Starting"));
            String nextIfLost = status(bed, "node1");
            String dryRun = cluster.require("node1", "systole drain node3 --dry-run");
            bed.powerCut("node3");

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(cluster.status().text("node1"))
                            .contains("Current DC: NONE - partition WITHOUT quorum", "node3: UNCLEAN (offline)")
                            .contains("Online: [ node1 ]")
                            .doesNotContain("Started node1"));
            assertThat(status(bed, "node1"))
                    .contains("NO QUORUM   online 1/3", "coordinator none")
                    .containsPattern("r\\d +unknown +node3")
                    .doesNotContain("running");
            assertThat(nextIfLost).contains("nowhere", "votes that quorum needs");
            assertThat(dryRun).contains("would have no quorum");
        }
    }
}
