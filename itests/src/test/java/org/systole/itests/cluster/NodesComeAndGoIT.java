package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;

/** Machines join a running cluster and replace, one after the other, all that began it. */
@Tag("cluster")
@Tag("extended")
class NodesComeAndGoIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Pattern STARTS = Pattern.compile("operation=\"start\"");
    private static final Pattern TOKEN = Pattern.compile("enter this token:\\s+(\\S+)");
    /**
     * What the reader of docs/how-to/operations.md types: invite, join, remove, replace, join again, witness, timings.
     */
    private static final List<String> PAGE = Page.of("how-to/operations.md").commands();

    private TestCluster cluster;

    private String invitation(String node) {
        Matcher token = TOKEN.matcher(cluster.require(node, PAGE.get(0)));
        assertThat(token.find()).isTrue();
        return token.group(1);
    }

    /** As on the page; the node is started by the test, as these machines have no systemd. */
    private static String join(String token) {
        return withToken(PAGE.get(1), token);
    }

    private static String withToken(String commands, String token) {
        return "systemctl() { :; }; set -e\n"
                + commands.replace("systole join -", "echo " + token + " | systole join -");
    }

    private void joins(String node, String by) {
        cluster.require(node, join(invitation(by)));
        cluster.bed().startNode(node);
        await().atMost(SOON).until(() -> cluster.status().online(by).contains(node));
        awaitVoters(by, cluster.status().online(by).size());
    }

    /** As the log of the node says. */
    private void awaitVoters(String node, int count) {
        Pattern voters = Pattern.compile("now uses the voter set \\[([^]]*)]");
        await().atMost(SOON)
                .until(() -> voters.matcher(Files.readString(cluster.bed()
                                        .nodeProcess(node)
                                        .orElseThrow()
                                        .console()))
                                .results()
                                .reduce((earlier, later) -> later)
                                .map(last -> last.group(1).split(", ").length)
                                .orElse(0)
                        == count);
    }

    /** Power goes, the cluster gets on, and the machine is taken out of it for good. */
    private void goes(String node, String by) {
        cluster.bed().powerCut(node);
        await().atMost(SOON).until(() -> !cluster.status().online(by).contains(node));
        await().atMost(SOON)
                .until(() -> cluster.bed()
                                .exec(by, "bash", "-c", PAGE.get(2).replace("node1", node))
                                .exit()
                        == 0);
        awaitVoters(by, cluster.status().online(by).size());
    }

    private long starts() {
        return STARTS.matcher(cluster.require("node5", "cibadmin -Q -o status"))
                .results()
                .count();
    }

    @Test
    @Timeout(600)
    void newMachinesReplaceAllThatBeganTheCluster() throws IOException {
        try (TestCluster started =
                TestCluster.start("nodes", ClusterSpec.empty(3).withSpareMachines(2))) {
            cluster = started;
            cluster.configure(
                    "rsc_defaults",
                    "<meta_attributes id='d'><nvpair id='d-s' name='resource-stickiness' value='100'/></meta_attributes>");
            IdleResources.load(cluster, 1);
            await().atMost(SOON)
                    .until(() -> IdleResources.started(cluster, "node3").size() == 1);
            String where = cluster.require("node3", "crm_resource --locate -r r0 --quiet");

            String used = invitation("node2");
            cluster.require("node4", join(used));
            assertThat(cluster.bed().exec("node5", "bash", "-c", join(used)).exit())
                    .as("a token is good for one machine")
                    .isEqualTo(69);
            cluster.bed().startNode("node4");
            await().atMost(SOON).until(() -> cluster.status().online("node2").contains("node4"));
            awaitVoters("node2", 4);
            joins("node5", "node4");
            assertThat(cluster.require("node3", "crm_resource --locate -r r0 --quiet"))
                    .as("nothing moves for a new node")
                    .isEqualTo(where);
            assertThat(starts()).isEqualTo(1);
            for (String node : cluster.bed().nodes()) {
                await(node)
                        .atMost(SOON)
                        .until(() -> cluster.require(node, "grep '^node' /var/lib/systole/ha.cf")
                                        .lines()
                                        .count()
                                == 5);
            }

            for (String old : List.of("node1", "node2", "node3")) {
                goes(old, "node4");
            }
            Set<String> left = new TreeSet<>(Set.of("node4", "node5"));
            await().atMost(SOON).until(() -> cluster.status().online("node5").equals(left));
            await().atMost(SOON)
                    .until(() -> IdleResources.started(cluster, "node5").size() == 1);

            cluster.bed().startNode("node1");
            String said = "node1: this cluster's nodes are [node4, node5]";
            await().atMost(SOON)
                    .until(() -> Files.readString(cluster.bed()
                                    .nodeProcess("node1")
                                    .orElseThrow()
                                    .console())
                            .contains(said));
            assertThat(cluster.status().online("node5")).isEqualTo(left);
            cluster.bed().killAll("node1");
            cluster.bed().boot("node1");
            Programs.Ended again = cluster.bed().exec("node1", "bash", "-c", join(invitation("node5")));
            assertThat(again.exit()).isEqualTo(73);
            assertThat(again.text()).contains("ha.cf already exists");
            cluster.require("node1", "mv /var/lib/systole/ha.cf /var/lib/systole/ha.cf.old");
            joins("node1", "node5");

            timesChange();
            anotherTakesThePlaceOfNode4();
            node2OnlyVotes();
        }
    }

    private void timesChange() {
        String[] typed = PAGE.get(6).split("\n");
        cluster.require("node5", typed[1]);
        String said = "keepalive=400ms deadtime=4";
        await().atMost(SOON)
                .until(() -> cluster.require("node1", typed[2])
                                .lines()
                                .filter(line -> line.endsWith(said))
                                .count()
                        == 3);
        for (String node : List.of("node1", "node4", "node5")) {
            assertThat(cluster.require(node, "grep -E '^(keepalive|deadtime)' /var/lib/systole/ha.cf"))
                    .contains("keepalive 400ms", "deadtime 4");
        }
        assertThat(cluster.status().online("node1")).as("nobody was lost by it").hasSize(3);
    }

    private void anotherTakesThePlaceOfNode4() throws IOException {
        cluster.configure("constraints", "<rsc_location id='l' rsc='r0' node='node4' score='5'/>");
        assertThat(cluster.bed().exec("node5", "bash", "-c", PAGE.get(3)).text())
                .as("it is no machine to replace while it runs")
                .contains("drain it first");
        cluster.bed().powerCut("node4");
        await().atMost(SOON).until(() -> !cluster.status().online("node5").contains("node4"));
        AtomicReference<String> printed = new AtomicReference<>("");
        await().atMost(SOON).until(() -> {
            Programs.Ended ended = cluster.bed().exec("node5", "bash", "-c", PAGE.get(3));
            printed.set(ended.output());
            return ended.exit() == 0;
        });
        assertThat(printed.get()).contains("constraint l of r0");
        Matcher token = TOKEN.matcher(printed.get());
        assertThat(token.find()).isTrue();
        cluster.bed().boot("node2");
        cluster.require("node2", withToken(PAGE.get(4), token.group(1)));
        assertThat(cluster.require("node5", "cibadmin -Q -o constraints")).contains("node=\"node2\"");
        cluster.bed().startNode("node2");
        await().atMost(SOON).until(() -> cluster.status().online("node5").equals(Set.of("node1", "node2", "node5")));
        awaitVoters("node5", 3);
        await().atMost(SOON)
                .until(() -> cluster.require("node5", "crm_resource --locate -r r0 --quiet")
                        .strip()
                        .matches("node[125]"));
    }

    private void node2OnlyVotes() {
        cluster.require("node5", "systole drain node2");
        await().atMost(SOON)
                .until(() -> cluster.bed()
                        .nodeProcess("node2")
                        .filter(NodeProcess::isAlive)
                        .isEmpty());
        cluster.require("node5", PAGE.get(5));
        cluster.bed().startNode("node2");
        await().atMost(SOON).until(() -> cluster.status().online("node5").contains("node2"));
        await().atMost(SOON)
                .until(() -> cluster.require("node5", "cibadmin -Q -o status").contains("witness=\"true\""));
    }
}
