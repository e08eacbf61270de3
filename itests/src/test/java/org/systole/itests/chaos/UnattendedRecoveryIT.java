package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;

/** Ordinary incidents on real nodes with unicast and default timings. A client judges, and no operator helps. */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class UnattendedRecoveryIT {
    private ChaosCluster cluster;
    private StoryCluster story;
    private Bed bed;

    private void start(String name, int nodes, Fencing fencing) throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        cluster = ChaosCluster.start(name, new ChaosSettings(nodes, fencing, Network.UCAST));
        story = cluster.story();
        bed = cluster.bed();
        cluster.awaitHealthy();
    }

    @AfterEach
    void nothingRanTwice() {
        if (cluster != null) {
            cluster.close();
            assertThat(story.doublings()).isEmpty();
        }
    }

    @Test
    void aPairFailsOverAfterEachNodeWasFencedAsATest() throws IOException {
        start("tested-pair", 2, Fencing.POWER);
        cluster.succeed("node1", "stonith_admin --reboot node2");
        cluster.awaitHealthy();
        cluster.succeed("node2", "stonith_admin --reboot node1");
        cluster.awaitHealthy();
        int commands = story.power().journal().size();

        cluster.machine("node2").powerCut(false);

        cluster.awaitServedBy("node1");
        assertThat(story.power().journal().stream().skip(commands))
                .filteredOn(entry -> entry.text().startsWith("set 2 OFF"))
                .hasSize(1);
    }

    @Test
    void anUnpluggedNodeDoesNotSwitchOffTheOneThatCanServe() throws IOException {
        start("unplugged", 2, Fencing.POWER);
        cluster.succeed("node1", "crm_resource -r power_strip -p pcmk_delay_base -v node1:10s");
        cluster.awaitHealthy();

        bed.unplug("node1");

        cluster.awaitServedBy("node2");
        assertThat(cluster.fencings("node2")).isZero();
    }

    @Test
    void aWaitingNodeRestartsItsOwnDaemon() throws IOException {
        start("waiting", 2, Fencing.POWER);
        int group = story.served().entrySet().stream()
                .filter(entry -> entry.getValue().equals("node2"))
                .findFirst()
                .orElseThrow()
                .getKey();
        story.power().order("dead");
        cluster.machine("node1").powerCut(false);
        cluster.awaitStatus("node2", "node1 is unreachable");

        assertThat(bed.exec("node2", "pkill", "-KILL", "-f", "pvfs2-server").exit())
                .isZero();
        long killed = System.nanoTime();

        ChaosCluster.eventually(
                () -> assertThat(story.client().firstAnswer(story.address(group), killed, answer -> true))
                        .isPresent());
        story.power().order("alive");
        cluster.awaitServedBy("node2");
    }

    @Test
    void theSurvivorOfAPairIsNotResetByItsWatchdog() throws IOException {
        start("watchdog-pair", 2, Fencing.SBD);
        cluster.succeed("node1", "crm_attribute -n stonith-watchdog-timeout -v 30s");
        cluster.awaitHealthy();

        cluster.machine("node2").powerCut(false);

        cluster.awaitServedBy("node1");
        assertThat(cluster.fencings("node1")).isZero();
    }

    @Test
    void aLossOfQuorumLeavesNoFailCountsAndNoNodeLeavesAgain() throws IOException {
        start("switch-outage", 3, Fencing.POWER);
        cluster.succeed("node1", "crm_attribute -n no-quorum-policy -v stop");
        cluster.succeed("node1", "crm_attribute -t rsc_defaults -n migration-threshold -v 1");
        cluster.awaitHealthy();

        bed.nodes().forEach(bed::detachPort);
        await().atMost(Duration.ofMinutes(1)).during(Duration.ofSeconds(5)).until(() -> IntStream.range(
                        0, story.groups())
                .allMatch(group -> story.watcher().holder(story.address(group)).isEmpty()));
        bed.heal();

        cluster.awaitHealthy();
        assertThat(cluster.succeed("node1", "cibadmin -Q")).doesNotContain("fail-count-");
        assertThat(bed.powerEvents()).isEmpty();
        for (String node : bed.nodes()) {
            assertThat(bed.exec(node, "cat", "/var/lib/systole/var/incarnation").text())
                    .isEqualTo("1");
        }
    }
}
