package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.story.StoryCluster;

/** Two-node mode on real nodes with a power strip, judged by the kernel and a client. */
@Tag("cluster")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class TwoNodesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int LINK_BREAKS = Integer.getInteger("two.link.breaks", 2);

    /** Longer than the delay of a takeover. */
    private static final Duration NO_FENCING = Duration.ofSeconds(14);

    private ChaosCluster cluster;
    private StoryCluster story;
    private Bed bed;

    @BeforeEach
    void start(TestInfo test) throws IOException {
        cluster = ChaosCluster.start(
                test.getTestMethod().orElseThrow().getName(), new ChaosSettings(2, Fencing.POWER, Network.MCAST));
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

    private static String peerOf(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    private void write(String node, String value) {
        cluster.succeed(node, "crm_attribute -N node1 -n mark -v " + value);
    }

    private void assertRead(String node, String value) {
        assertThat(cluster.succeed(node, "crm_attribute -N node1 -n mark -G -q"))
                .isEqualToIgnoringWhitespace(value);
    }

    /** Counts changes from off to on, because a command is repeated if the outlet is slow. */
    private long reboots(String node) {
        List<Boolean> states = bed.powerEvents().stream()
                .filter(event -> event.node().equals(node))
                .map(event -> event.on())
                .toList();
        return IntStream.range(0, states.size())
                .filter(i -> states.get(i) && (i == 0 || !states.get(i - 1)))
                .count();
    }

    private void terminate(String node) {
        bed.processesOf(node).stream()
                .filter(one -> one.info().command().orElse("").endsWith("/java"))
                .forEach(ProcessHandle::destroy);
    }

    private void shutDown(String node) {
        NodeProcess process = bed.nodeProcess(node).orElseThrow();
        terminate(node);
        await().atMost(LIMIT).until(() -> !process.isAlive());
    }

    private void assertWaits(String node) {
        cluster.awaitStatus(node, "systole fence confirm " + peerOf(node));
        int orders = story.power().journal().size();
        await().during(NO_FENCING).atMost(LIMIT).until(() -> !story.served().containsValue(node));
        assertThat(story.power().journal().stream().skip(orders))
                .noneMatch(entry -> entry.text().startsWith("set "));
    }

    @Test
    void eachNodeShutsDownAndReturnsWithoutFencing() {
        assertThat(cluster.status("node1")).doesNotContain("no quorum");
        assertThat(cluster.succeed("node1", "systole drain node2 --dry-run")).doesNotContain("no quorum");
        for (String node : List.of("node2", "node1", "node1")) {
            shutDown(node);
            cluster.awaitServedBy(peerOf(node));
            write(peerOf(node), "without-" + node);

            cluster.machine(node).ensureRunning();
            cluster.awaitHealthy();
            assertRead(node, "without-" + node);
        }
        assertThat(bed.powerEvents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "node2, stopped on node2",
        "node2, is down: drained",
        "node2, uses the voter set",
        "node1, is down: drained",
        "node1, uses the voter set"
    })
    void powerFailsWhileNode2HandsOver(String victim, String step) {
        write("node2", "before");
        NodeProcess leaving = bed.nodeProcess("node2").orElseThrow();
        Path log = bed.nodeProcess(story.coordinator("node1").orElseThrow())
                .orElseThrow()
                .console();
        terminate("node2");
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> Files.readString(log).contains(step));
        cluster.machine(victim).powerCut();

        await().atMost(LIMIT).until(() -> !leaving.isAlive());
        if (victim.equals("node2")) {
            cluster.awaitServedBy("node1");
        }
        bed.nodes().forEach(node -> cluster.machine(node).ensureRunning());
        cluster.awaitHealthy();
        assertRead("node1", "before");
    }

    @Test
    void theManualEnablesTheModeAndPriorityChoosesTheSurvivor() {
        cluster.succeed("node1", "crm_attribute -n two-node -D");
        cluster.awaitStatus("node1", "is not survived");
        assertThat(cluster.command("node1", "crm_verify -LV").text()).contains("two nodes lose quorum");
        Page.of("how-to/two-nodes.md").commands().get(0).lines().forEach(line -> cluster.succeed("node1", line));
        cluster.succeed("node1", "crm_attribute -n priority-fencing-delay -v 20s");
        cluster.succeed("node1", "crm_resource -r server1 --meta -p priority -v 10");
        cluster.awaitHealthy();

        new NetworkFaults(cluster).add(new Fault(FaultKind.LINK, 1, 2, Optional.empty()));

        cluster.awaitServedBy("node2");
        assertThat(cluster.fencings("node2")).isZero();
    }

    @Test
    @Tag("gate")
    void eachNodeLosesPower() {
        for (String node : bed.nodes()) {
            write(node, "through-" + node);
            cluster.machine(node).powerCut();

            cluster.awaitServedBy(peerOf(node));
            assertRead(peerOf(node), "through-" + node);
            cluster.awaitHealthy();
        }
        assertThat(bed.nodes()).allMatch(node -> reboots(node) == 1);
    }

    @Test
    void aBrokenLinkLeavesOneSurvivorAndNoFenceLoop() {
        NetworkFaults network = new NetworkFaults(cluster);
        Fault link = new Fault(FaultKind.LINK, 1, 2, Optional.empty());
        for (int round = 1; round <= LINK_BREAKS; round++) {
            network.add(link);
            cluster.awaitServedBy("node1");
            cluster.awaitStatus("node2", "waits and fences nothing");
            if (round == 1) {
                assertWaits("node2");
            }
            network.remove(link);
            cluster.awaitHealthy();
            assertThat(reboots("node1")).isZero();
            assertThat(reboots("node2")).isEqualTo(round);
        }
    }

    @Test
    void afterBothLosePowerTheFirstToBootWaitsForTheOther() {
        for (String first : bed.nodes()) {
            write(first, "before-" + first);
            bed.nodes().forEach(node -> cluster.machine(node).powerCut());

            cluster.machine(first).ensureRunning();
            assertWaits(first);
            cluster.machine(peerOf(first)).ensureRunning();

            cluster.awaitHealthy();
            assertRead(first, "before-" + first);
        }
    }

    @Test
    void anOperatorConfirmsWhatAnUnreachableDeviceCannot() {
        List<Integer> own = story.served().keySet().stream()
                .filter(group -> story.serving(group).equals(Optional.of("node2")))
                .toList();
        story.power().order("dead");
        cluster.machine("node1").powerCut();
        cluster.awaitStatus("node2", "cannot switch it off");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(story.served()).isNotEmpty().containsOnlyKeys(own));

        assertThat(cluster.succeed(
                        "node2",
                        Page.of("how-to/two-nodes.md").commands().get(1).strip()))
                .doesNotContain("var/raft");

        cluster.awaitServedBy("node2");
        story.power().order("alive");
        cluster.machine("node1").ensureRunning();
        cluster.awaitStatus("node1", "online 2/");
    }

    @Test
    void anOperatorFencesOneOfTheTwo() {
        cluster.succeed("node2", "stonith_admin --reboot node1");

        cluster.awaitServedBy("node2");
        cluster.awaitHealthy();
        assertThat(reboots("node1")).isOne();
        assertThat(reboots("node2")).isZero();
    }

    @Test
    void anOutdatedNodeContinuesOnAnOperatorsWordAndTheLastVoterDoesNotRunBesideIt() {
        shutDown("node2");
        cluster.awaitServedBy("node1");
        write("node1", "lost");
        cluster.machine("node1").powerCut();
        cluster.machine("node2").ensureRunning();
        assertWaits("node2");

        assertThat(cluster.succeed("node2", "stonith_admin --confirm node1")).contains("made alone is lost");
        cluster.awaitServedBy("node2");
        write("node2", "kept");

        NetworkFaults network = new NetworkFaults(cluster);
        Fault link = new Fault(FaultKind.LINK, 1, 2, Optional.empty());
        story.power().order("dead");
        network.add(link);
        cluster.machine("node1").ensureRunning();
        cluster.awaitStatus("node1", "node1 was the last voter");
        network.remove(link);
        await().atMost(LIMIT)
                .until(() -> !bed.nodeProcess("node1").orElseThrow().isAlive());
        story.power().order("alive");

        // Here the log is a mount point, which the node cannot rename.
        assertThat(bed.exec("node1", "sh", "-c", "rm -r /var/lib/systole/var/raft/*")
                        .exit())
                .isZero();
        cluster.machine("node1").ensureRunning();
        cluster.awaitStatus("node1", "online 2/");
        await().atMost(LIMIT).untilAsserted(() -> assertRead("node1", "kept"));
    }
}
