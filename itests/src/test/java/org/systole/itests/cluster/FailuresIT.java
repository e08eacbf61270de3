package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.story.StoryCluster;

/**
 * Real processes, real failures. After each: no address, disk or daemon was on two nodes at any sample, every
 * acknowledged configuration change is there, all servers answer.
 */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class FailuresIT {
    private static final java.time.Duration DEAF = java.time.Duration.ofSeconds(60);

    @Test
    void theCoordinatorLosesItsPower() throws InterruptedException, IOException {
        try (TestCluster cluster = TestCluster.start("coordinator-cut", ClusterSpec.ofExample(5))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            losePower(cluster, writer, cluster.status().awaitCoordinator());
        }
    }

    @Test
    void anotherNodeLosesItsPower() throws InterruptedException, IOException {
        try (TestCluster cluster = TestCluster.start("follower-cut", ClusterSpec.ofExample(5))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            String coordinator = cluster.status().awaitCoordinator();
            NightReport night = new NightReport(cluster.bed(), coordinator);
            losePower(cluster, writer, victim);
            night.assertToldInAFewLines(victim);
            night.assertTells(victim, "fencing  " + victim, " was down for ", "SY-1005 " + victim, "CURRENT STATUS");
            night.assertPlansCanBeMadeAgain();

            List<String> others = cluster.bed().nodes().stream()
                    .filter(node -> !node.equals(coordinator) && !node.equals(victim))
                    .limit(2)
                    .toList();
            night.loseQuorum(others);
            night.assertTells(others.get(0), "NO QUORUM", "No resources are started until 3 of 5 nodes");
        }
    }

    private static void losePower(TestCluster cluster, ConfigurationWriter writer, String victim)
            throws InterruptedException {
        writer.awaitChanges(5);
        cluster.bed().powerCut(victim);
        writer.avoid(victim);
        awaitFenced(cluster, victim);
        writer.assertUnharmed(other(victim));
        assertThat(cluster.example().served()).doesNotContainValue(victim);
    }

    @Test
    void aCableIsPulledOut() throws InterruptedException, IOException {
        try (TestCluster cluster =
                TestCluster.start("unplugged", ClusterSpec.ofExample(5).withSettings("keepalive 1", "deadtime 4"))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            writer.awaitChanges(5);
            cluster.bed().unplug(victim);
            writer.avoid(victim);
            awaitFenced(cluster, victim);
            writer.assertUnharmed(other(victim));
            assertThat(cluster.example().served()).doesNotContainValue(victim);
        }
    }

    @Test
    void aFrozenNodeIsFenced() throws InterruptedException, IOException {
        try (TestCluster cluster =
                TestCluster.start("frozen", ClusterSpec.ofExample(5).withSettings("keepalive 1", "deadtime 3"))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            writer.awaitChanges(5);
            writer.avoid(victim);
            cluster.bed().pause(victim);
            awaitFenced(cluster, victim);
            writer.assertUnharmed(other(victim));
        }
    }

    @Test
    @Tag("soak")
    void aFrozenNodeThatCannotBeFencedWakesAfterThreeDeadtimes() throws InterruptedException, IOException {
        try (TestCluster cluster =
                TestCluster.start("woken", ClusterSpec.ofExample(5).withSettings("keepalive 1", "deadtime 3"))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            int group = cluster.bed().number(victim) - 1;
            writer.awaitChanges(5);
            writer.avoid(victim);
            cluster.example().power().order("dead");
            cluster.bed().pause(victim);
            boolean moved = StoryCluster.await(
                    java.time.Duration.ofSeconds(9),
                    () -> !cluster.example()
                            .watcher()
                            .holder(cluster.example().address(group))
                            .equals(Optional.of(victim)));
            assertThat(moved)
                    .as("nothing of a node that may still run starts elsewhere")
                    .isFalse();
            cluster.bed().resume(victim);
            writer.awaitChanges(2);
            cluster.example().power().order("alive");
            writer.assertUnharmed(other(victim));
        }
    }

    /** The strip is deaf for a minute while a node is really dead: nothing moves on a guess, and then it does. */
    @Test
    void nothingMovesWhileTheFencingDeviceIsDeadAndThenItDoes() throws InterruptedException, IOException {
        try (TestCluster cluster = TestCluster.start("deaf-strip", ClusterSpec.ofExample(5))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            int group = cluster.bed().number(victim) - 1;
            writer.awaitChanges(5);
            writer.avoid(victim);
            cluster.example().power().order("dead");
            long deaf = System.nanoTime();
            cluster.bed().powerCut(victim);

            boolean moved = StoryCluster.await(DEAF, () -> startsElsewhere(cluster, group, victim, deaf));
            assertThat(moved)
                    .as("nothing starts elsewhere while nobody can say that %s is off", victim)
                    .isFalse();

            cluster.example().power().order("alive");
            long back = System.nanoTime();
            awaitFenced(cluster, victim);
            assertThat(StoryCluster.await(LONG_LIMIT, () -> startsElsewhere(cluster, group, victim, deaf)))
                    .as(
                            "then the group of %s is taken over; %s",
                            victim, cluster.example().status(other(victim)))
                    .isTrue();
            System.out.printf(
                    "the strip answered again: fenced after %.1f s, the address elsewhere after %.1f s%n",
                    seconds(back, fenced(cluster, victim)), seconds(back, taken(cluster, group, victim)));
            writer.assertUnharmed(other(victim));
        }
    }

    private static double seconds(long from, long to) {
        return (to - from) / 1e9;
    }

    private static long fenced(TestCluster cluster, String victim) {
        return cluster.bed().powerEvents().stream()
                .filter(event -> event.node().equals(victim) && !event.on())
                .findFirst()
                .orElseThrow()
                .nanos();
    }

    private static boolean startsElsewhere(TestCluster cluster, int group, String victim, long since) {
        return cluster.example().watcher().changes().stream()
                .filter(change -> change.nanos() >= since)
                .filter(change -> change.thing().contains(cluster.example().address(group)))
                .anyMatch(change -> change.to().stream().anyMatch(node -> !node.equals(victim)));
    }

    private static long taken(TestCluster cluster, int group, String victim) {
        return cluster.example().watcher().changes().stream()
                .filter(change -> change.thing().contains(cluster.example().address(group)))
                .filter(change -> change.to().stream().anyMatch(node -> !node.equals(victim)))
                .reduce((a, b) -> b)
                .orElseThrow()
                .nanos();
    }

    @Test
    void aJvmIsKilledUnderItsServices() throws InterruptedException, IOException {
        try (TestCluster cluster = TestCluster.start("jvm-killed", ClusterSpec.ofExample(5))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            String victim = follower(cluster);
            writer.awaitChanges(5);
            writer.avoid(victim);
            cluster.bed().killJvm(victim);
            awaitFenced(cluster, victim);
            writer.assertUnharmed(other(victim));
        }
    }

    /** A node that runs a server and is not the coordinator. */
    private static String follower(TestCluster cluster) {
        return cluster.status().awaitCoordinator().equals("node2") ? "node3" : "node2";
    }

    private static String other(String victim) {
        return victim.equals("node1") ? "node4" : "node1";
    }

    private static void awaitFenced(TestCluster cluster, String victim) throws InterruptedException {
        boolean fenced = StoryCluster.await(
                LONG_LIMIT,
                () -> cluster.bed().powerEvents().stream()
                        .anyMatch(event -> event.node().equals(victim) && !event.on()));
        assertThat(fenced)
                .as("%s is fenced; %s", victim, cluster.example().status(other(victim)))
                .isTrue();
    }
}
