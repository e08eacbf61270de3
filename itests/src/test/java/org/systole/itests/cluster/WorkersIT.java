package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.BedException;

/** The diskless workers node1 and node2 run a service beside the voters node3 to node5. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WorkersIT {
    private static final List<String> VOTERS = List.of("node3", "node4", "node5");
    private static final String BASE = "/var/lib/systole";

    private TestCluster cluster;

    @BeforeEach
    void start(TestInfo test) throws Exception {
        cluster = TestCluster.start(
                "workers-" + test.getTestMethod().orElseThrow().getName(),
                ClusterSpec.ofNodes(5).withWorkers(),
                SystoleStack::new);
        awaitStatus("node1", "HEALTHY");
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreException(BedException.class)
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }

    private void awaitStatus(String node, String text) {
        awaitOutput(node, "systole status", text);
    }

    private String daemon() {
        return cluster.require("node2", "cat /run/daemon.pid");
    }

    @Test
    @Tag("gate")
    void aServiceOutlivesTheVotersAndFailsOverWithThem() throws Exception {
        String before = daemon();
        VOTERS.forEach(cluster::cutPower);
        awaitStatus("node2", "has no session with a voter");
        cluster.awaitService("node2");
        assertThat(daemon()).isEqualTo(before);

        cluster.require("node2", "kill " + before);
        await().atMost(TestCluster.LIMIT)
                .until(() ->
                        !cluster.run("node2", "cat /run/daemon.pid").output().equals(before));
        cluster.awaitService("node2");
        String restarted = daemon();
        VOTERS.forEach(cluster::restorePower);
        awaitStatus("node2", "HEALTHY");
        assertThat(daemon()).isEqualTo(restarted);
        assertThat(cluster.fencings()).isEmpty();

        cluster.bed().pause("node2");
        cluster.awaitService("node1");
        assertThat(cluster.fencings()).containsExactly("node2");
    }

    @Test
    void aFailedManagementNetworkFencesNoWorker() throws Exception {
        String before = daemon();
        LinkCuts cuts = new LinkCuts(cluster.bed());
        cuts.only((from, to) -> (from <= 2) != (to <= 2));
        awaitStatus("node3", "is suspended");
        cuts.only((from, to) -> from == 2 || to == 2);
        awaitStatus("node3", "other nodes are just returning");
        cuts.heal();
        awaitStatus("node2", "HEALTHY");
        assertThat(cluster.fencings()).isEmpty();

        // One voter is enough, whichever is the leader.
        for (int voter : List.of(3, 4)) {
            cuts.only((from, to) -> from == 2 && to != voter);
            awaitStatus("node5", "node2 cannot reach node" + (7 - voter));
            // That report can date from the earlier cuts. Until the worker notices, a request may take a dead link.
            awaitStatus("node2", "node2 cannot reach node5");
            awaitStatus("node2", "node2 cannot reach node" + (7 - voter));
            cluster.require("node2", "crm_attribute -n through -v " + voter);
        }
        assertThat(daemon()).isEqualTo(before);
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aSwitchThatDropsLargePacketsStallsNoWorker() {
        // Otherwise the filter would see several segments as one packet.
        cluster.bed().nodes().forEach(node -> cluster.require(node, "ip link set eth0 gso_max_segs 1"));
        new LinkCuts(cluster.bed()).matching("meta length > 1400", (from, to) -> true);
        cluster.require("node2", "crm_attribute -n large -v $(head -c 9000 /dev/urandom | base64 -w 0)-end");
        awaitOutput("node1", "crm_attribute -n large -G", "-end");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aDisklessWorkerRejoinsAfterItsFencingAndRegainsItsPlugins() throws Exception {
        Files.copy(
                new PlugInBuilder(cluster.bed().directory().resolve("flag")).flag(),
                cluster.bed().inside("node1", "/var/tmp/flag.jar"));
        cluster.require("node1", "systole plugin install /var/tmp/flag.jar");
        cluster.require(
                "node1",
                "systole batch <<END\nresource create flag ocf:demo:Flag\nconstraint location flag prefers node2 resource-discovery=exclusive\nEND");
        awaitOutput("node2", "ls /run", "flag");
        awaitOutput("node3", "systole history audit", "plugin install");

        cluster.device().setReachable(false);
        cluster.cutPower("node2");
        awaitStatus("node3", "UNCLEAN");
        cluster.restorePower("node2");
        awaitOutput("node3", "systole diagnose", "node2 joins only after it has been fenced");
        cluster.device().setReachable(true);
        cluster.awaitService("node[12]");
        awaitOutput("node2", "ls /run", "flag");
    }

    @Test
    void aWorkerIsDrainedRemovedAndJoinsAgain() throws Exception {
        assertThat(cluster.require("node2", "crm_mon -1"))
                .containsPattern("node2\\s+\\(ocf:pacemaker:remote\\):\\s+Started");
        cluster.require("node1", "systole resource disable node2");
        cluster.awaitService("node1");
        cluster.stack().stop("node2");
        awaitOutput("node3", "systole remove node2 --keep", "delete it first");
        cluster.require("node3", "systole resource delete node2; systole remove node2 --keep");
        cluster.startSoftware("node2");
        awaitStatus("node2", "systole worker add node2");
        cluster.stack().stop("node2");

        cluster.require(
                "node2",
                "rm " + BASE + "/{ha.cf,authkeys}; systole join --worker "
                        + cluster.require("node3", "systole invite --quiet"));
        cluster.startSoftware("node2");
        awaitStatus("node2", "HEALTHY");
        assertThat(cluster.require("node2", "corosync-quorumtool -s || :")).containsPattern("Expected votes: +3");
        cluster.require("node3", "systole move service node2");
        cluster.awaitService("node2");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void workersFollowTheLastVoterAfterTheMajorityIsGivenUp() throws Exception {
        String before = daemon();
        VOTERS.subList(1, 3).forEach(cluster::cutPower);
        awaitOutput("node3", "echo $(crm_node -p).", "node3.");
        cluster.require("node3", "systole give-up node4 node5 --confirm");
        cluster.require("node2", "crm_attribute -n after -v 1; crm_resource --wait");
        assertThat(daemon()).isEqualTo(before);
        cluster.cutPower("node2");
        cluster.awaitService("node1");
    }
}
