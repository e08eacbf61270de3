package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.story.Story;
import org.systole.testbed.NodeProcess;

/** Chosen faults, under the load and the checks of the search on real nodes. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class SingleFaultIT {
    private RealRun run;
    private ChaosCluster cluster;

    private void start(String name, int voters, Fencing fencing, String network) throws IOException {
        Setup setup = Story.parse(List.of(
                        "setup voters " + voters,
                        "setup real " + fencing.name().toLowerCase(Locale.ROOT),
                        "setup network " + network))
                .setup();
        run = RealRun.start(name, setup, List.of(), System.out::println);
        cluster = run.cluster;
    }

    private void play(String... faults) throws IOException, InterruptedException {
        Stream<String> steps = Stream.of(faults).map(fault -> "idle: " + fault);
        Story story =
                Story.parse(Stream.concat(run.story().toString().lines(), steps).toList());
        assertThat(run.play(story.script(), () -> true)).isEmpty();
    }

    private String leader() {
        return cluster.story().coordinator("node1").orElseThrow();
    }

    @AfterEach
    void close() {
        if (run != null) {
            run.close();
        }
    }

    @Test
    void aFailedResourceIsRestarted() throws Exception {
        start("failed-resource", 3, Fencing.POWER, "mcast");
        String holder = cluster.flag().holders().get(0);
        play(
                "escape-sequence " + holder + " flag",
                "missing-agent " + (holder.equals("node1") ? "node2" : "node1") + " flag");
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatDoesNotFollowTheLogIsFenced(Fencing fencing) throws Exception {
        start("lagging-member", 3, fencing, "mcast");
        String follower = leader().equals("node3") ? "node2" : "node3";
        play("large-packet-loss " + follower);
        assertThat(cluster.fencings(follower)).isPositive();
        if (fencing == Fencing.POWER) {
            assertThat(cluster.bed().nodes())
                    .anySatisfy(node -> assertThat(cluster.bed()
                                    .nodeProcess(node)
                                    .orElseThrow()
                                    .console())
                            .content()
                            .contains(follower + " is unclean: it does not keep up"));
        }
    }

    @Test
    void aCoordinatorWhoseControllerDiesExitsAndIsFenced() throws Exception {
        start("dead-controller", 3, Fencing.POWER, "mcast");
        String leader = leader();
        NodeProcess process = cluster.bed().nodeProcess(leader).orElseThrow();
        play("thread-death " + leader);
        assertThat(process.console()).content().contains("exits with 71", "systole-controller has died");
    }

    @Test
    void aLeaderThatCannotCommitIsReplaced() throws Exception {
        start("blocked-leader", 3, Fencing.POWER, "mcast");
        play("large-packet-loss " + leader());
    }

    @Test
    void aRingOfFiveOverUnicastCostsNoNode() throws Exception {
        start("ring", 5, Fencing.WATCHDOG, "ucast");
        play("bridge node1 node2", "repair node1", "ring node1");
    }

    @Test
    void oneOfTwoNodesTakesOverFromAHalfDeadPeer() throws Exception {
        start("pair", 2, Fencing.POWER, "ucast");
        play("pause node1 20000", "disk-hang node2", "repair node2", "restore node1 1000");
        assertThat(cluster.fencings("node1")).isPositive();
    }

    @Test
    void thePreferredNodeDoesNotFenceItsPeerWhenItsOwnDiskHangs() throws Exception {
        start("hung-pair", 2, Fencing.SBD, "mcast");
        play("disk-hang node1");
        assertThat(cluster.fencings("node2")).isZero();
    }
}
