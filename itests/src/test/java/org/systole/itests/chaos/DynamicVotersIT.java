package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.itests.cluster.LinkCuts;

/** The options auto-tie-breaker and last-man-standing on real nodes with a power strip. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DynamicVotersIT {
    private ChaosCluster cluster;

    private void start(String option, int nodes) throws IOException {
        cluster = ChaosCluster.start(option, new ChaosSettings(nodes, Fencing.POWER, Network.MCAST));
        cluster.awaitHealthy();
        cluster.succeed("node1", "crm_attribute -n stonith-action -v off");
        cluster.succeed("node1", "crm_attribute -n " + option + " -v true");
    }

    @AfterEach
    void nothingRanTwice() {
        if (cluster != null) {
            cluster.close();
            assertThat(cluster.story().doublings()).isEmpty();
        }
    }

    private void awaitVotes(String node, int votes) {
        ChaosCluster.eventually(() -> assertThat(cluster.succeed(node, "corosync-quorumtool -s"))
                .containsPattern("Expected votes: +" + votes)
                .containsPattern("Total votes: +" + votes));
    }

    private void bootAll() {
        cluster.bed().nodes().forEach(node -> cluster.machine(node).ensureRunning());
        cluster.awaitHealthy();
    }

    @Test
    void oneHalfOfAnEvenSplitFencesTheOther() throws IOException {
        start("auto-tie-breaker", 4);
        awaitVotes("node2", 3);
        cluster.awaitHealthy();
        LinkCuts cuts = new LinkCuts(cluster.bed());
        Set<Integer> half = Set.of(2, 3);
        cuts.only((from, to) -> half.contains(from) != half.contains(to));
        cluster.awaitServedBy("node2", "node3");
        assertThat(cluster.bed().nodes().stream().map(cluster::fencings)).containsExactly(1L, 0L, 0L, 1L);
        cuts.only((from, to) -> false);
        bootAll();
        awaitVotes("node4", 3);
    }

    @Test
    void fiveNodesShrinkToTwoAndThoseThatLeftHaveNoQuorumWithoutThem() throws IOException {
        start("last-man-standing", 5);
        cluster.machine("node1").powerCut();
        awaitVotes("node5", 4);
        cluster.command("node5", "systole drain node2");
        awaitVotes("node5", 3);
        cluster.machine("node3").powerCut();
        cluster.awaitServedBy("node4", "node5");

        LinkCuts cuts = new LinkCuts(cluster.bed());
        cuts.only((from, to) -> (from > 3) != (to > 3));
        List<String> returned = List.of("node1", "node2", "node3");
        returned.forEach(node -> cluster.machine(node).ensureRunning());
        ChaosCluster.eventually(
                () -> assertThat(cluster.succeed("node1", "crm_node -p")).contains(returned));
        await().during(Duration.ofSeconds(15))
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(1))
                .until(() -> returned.stream()
                        .allMatch(node -> cluster.succeed(node, "crm_node -q").startsWith("0")));
        cuts.only((from, to) -> false);
        cluster.awaitHealthy();
        awaitVotes("node1", 5);
        assertThat(cluster.fencings("node4") + cluster.fencings("node5")).isZero();
    }
}
