package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.testbed.NodeProcess;

/** One chosen fault, under the load and the checks of a chaos run. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class SingleFaultIT {
    private static ChaosCluster start(String name, Fencing fencing) throws Exception {
        return ChaosCluster.start(name, new ChaosSettings(3, fencing, Network.MCAST));
    }

    @ParameterizedTest
    @EnumSource(names = {"ESCAPE_SEQUENCE", "MISSING_AGENT"})
    void aFailedResourceIsRestarted(FaultKind kind) throws Exception {
        try (ChaosCluster cluster = start(kind.name(), Fencing.POWER);
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            run.play(List.of(new Fault(kind, 1, 2, Optional.empty())));
            run.finish();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatDoesNotFollowTheLogIsFenced(Fencing fencing) throws Exception {
        try (ChaosCluster cluster = start("lagging-member", fencing);
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            int follower = cluster.story().coordinator("node1").equals(Optional.of("node3")) ? 2 : 3;

            run.play(List.of(new Fault(FaultKind.LARGE_PACKET_LOSS, follower, 1, Optional.empty())));

            run.finish();
            assertThat(cluster.fencings("node" + follower)).isPositive();
            if (fencing == Fencing.POWER) {
                assertThat(cluster.bed().nodes())
                        .anySatisfy(node -> assertThat(cluster.bed()
                                        .nodeProcess(node)
                                        .orElseThrow()
                                        .console())
                                .content()
                                .contains("node" + follower + " is unclean: it does not keep up"));
            }
        }
    }

    @Test
    void aCoordinatorWhoseControllerDiesExitsAndIsFenced() throws Exception {
        try (ChaosCluster cluster = start("dead-controller", Fencing.POWER);
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            String leader = cluster.story().coordinator("node1").orElseThrow();
            NodeProcess process = cluster.bed().nodeProcess(leader).orElseThrow();
            run.play(List.of(new Fault(FaultKind.THREAD_DEATH, cluster.bed().number(leader), 1, Optional.empty())));
            run.finish();

            assertThat(process.console()).content().contains("exits with 71", "systole-controller has died");
        }
    }

    @Test
    void aLeaderThatCannotCommitIsReplaced() throws Exception {
        try (ChaosCluster cluster = start("blocked-leader", Fencing.POWER);
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            int leader =
                    cluster.bed().number(cluster.story().coordinator("node1").orElseThrow());
            run.play(List.of(new Fault(FaultKind.LARGE_PACKET_LOSS, leader, 1, Optional.empty())));
            run.finish();
        }
    }

    @Test
    void aRingOfFiveOverUnicastCostsNoNode() throws Exception {
        try (ChaosCluster cluster = ChaosCluster.start("ring", new ChaosSettings(5, Fencing.WATCHDOG, Network.UCAST));
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            run.play(List.of(new Fault(FaultKind.BRIDGE, 1, 2, Optional.empty())));
            run.play(List.of(new Fault(FaultKind.RING, 1, 2, Optional.empty())));
            run.finish();
        }
    }

    @Test
    void oneOfTwoNodesTakesOverFromAHalfDeadPeer() throws Exception {
        try (ChaosCluster cluster = ChaosCluster.start("pair", new ChaosSettings(2, Fencing.POWER, Network.UCAST));
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            run.play(List.of(new Fault(FaultKind.PAUSE, 1, 2, Optional.empty())));
            run.play(List.of(new Fault(FaultKind.DISK_HANG, 2, 1, Optional.empty())));
            run.play(List.of(new Fault(FaultKind.RESTORE, 1, 2, Optional.of(Duration.ofSeconds(1)))));
            run.finish();
        }
    }

    @Test
    void thePreferredNodeDoesNotFenceItsPeerWhenItsOwnDiskHangs() throws Exception {
        try (ChaosCluster cluster = ChaosCluster.start("hung-pair", new ChaosSettings(2, Fencing.SBD, Network.MCAST));
                ChaosRun run = new ChaosRun(cluster, 1)) {
            run.begin();
            run.play(List.of(new Fault(FaultKind.DISK_HANG, 1, 2, Optional.empty())));
            run.finish();
            assertThat(cluster.fencings("node2")).isZero();
        }
    }
}
