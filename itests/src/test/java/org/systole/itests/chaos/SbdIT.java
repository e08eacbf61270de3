package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.itests.fixture.SbdDisks;
import org.systole.testkit.NeedsRoot;

/** Fencing through shared disks on real nodes. A fenced machine stays off, so that only a confirmation can recover. */
@Tag("cluster")
@NeedsRoot(programs = "sbd")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SbdIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private ChaosCluster cluster;

    private void start(String name, int nodes) throws IOException {
        cluster = ChaosCluster.start(name, new ChaosSettings(nodes, Fencing.SBD, Network.MCAST));
        cluster.bed().nodes().forEach(node -> cluster.machine(node).stayOffAfterReset());
        cluster.awaitHealthy();
    }

    @AfterEach
    void nothingRanTwice() {
        if (cluster != null) {
            cluster.close();
            assertThat(cluster.story().doublings()).isEmpty();
        }
    }

    private boolean isConfirmed(String node) {
        return cluster.command("node1", "crm_mon -1").text().contains("OFFLINE: [ " + node + " ]");
    }

    private void awaitFenced(String node) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(200)).until(() -> isConfirmed(node));
        assertThat(cluster.bed().pid1(node))
                .as("the machine when its fencing is confirmed")
                .isEmpty();
        await().atMost(LIMIT)
                .until(() -> cluster.story().served().size() == cluster.story().groups());
    }

    private void boot(String node) {
        cluster.machine(node).ensureRunning();
        cluster.awaitHealthy();
    }

    @Test
    void aDeadWatcherAndAFrozenNodeEndInAReset() throws IOException {
        start("sbd-dead", 3);
        cluster.bed().killJvm("node2");
        awaitFenced("node2");
        boot("node2");
        cluster.bed().pause("node2");
        awaitFenced("node2");
        assertThat(cluster.fencings("node1") + cluster.fencings("node3")).isZero();
    }

    @Test
    void aNodeWithoutDisksRunsUntilItIsFencedByNodesThatHaveTwoOfThree() throws IOException {
        start("sbd-lost", 3);
        for (int disk = 1; disk <= 3; disk++) {
            cluster.sbd().disconnect("node2", disk);
        }
        cluster.sbd().disconnect("node1", 1);
        cluster.sbd().disconnect("node3", 3);
        cluster.awaitStatus("node1", "cannot watch /var/lib/sbd2 of fence device sbd: it does not exist");
        await().during(SbdDisks.MESSAGE_WAIT.plusSeconds(3)).atMost(LIMIT).until(() -> cluster.fencings("node2") == 0);
        cluster.succeed("node1", "stonith_admin --reboot node2 --no-wait");
        awaitFenced("node2");
        assertThat(cluster.fencings("node1") + cluster.fencings("node3")).isZero();
    }

    @Test
    void messageWaitCountsFromWhenASlowDiskHasTheMessage() throws IOException {
        start("sbd-slow", 3);
        cluster.sbd().stall(true);
        try {
            cluster.bed().unplug("node2");
            await().during(SbdDisks.MESSAGE_WAIT.plusSeconds(8))
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT)
                    .until(() -> !isConfirmed("node2"));
            assertThat(cluster.bed().nodes()).allMatch(node -> cluster.fencings(node) == 0);
        } finally {
            cluster.sbd().stall(false);
        }
        awaitFenced("node2");
    }

    @Test
    void ofTwoNodesOneSurvivesABrokenLinkAndItIsTheOneThatHasTheDisks() throws IOException {
        start("sbd-pair", 2);
        NetworkFaults network = new NetworkFaults(cluster);
        Fault link = new Fault(FaultKind.LINK, 1, 2, Optional.empty());
        network.add(link);
        awaitFenced("node2");
        network.remove(link);
        boot("node2");
        assertThat(cluster.fencings("node1")).isZero();

        cluster.sbd().disconnect("node1", 1);
        cluster.sbd().disconnect("node1", 2);
        cluster.awaitStatus("node2", "node2 cannot be fenced: sbd failed its device check on node1");
        network.add(link);
        cluster.awaitServedBy("node2");
        assertThat(cluster.bed().pid1("node1")).isEmpty();
    }
}
