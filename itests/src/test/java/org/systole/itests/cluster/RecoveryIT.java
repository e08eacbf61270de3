package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;

/** One disaster after the other befalls a cluster of three, and docs/how-to/recovery.md has the way back from each. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class RecoveryIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String ARRAY = "/var/array";
    private static final Pattern TOKEN = Pattern.compile("enter this token:\\s+(\\S+)");
    private static final Pattern ERASED = Pattern.compile("(?m)^(\\d+\\.\\d+) .*\\n.*\\z");
    private static final List<String> PAGE = Page.of("how-to/recovery.md").commands();

    private static final String SERVICE =
            "<primitive id='r0' class='ocf' provider='heartbeat' type='Filesystem'><instance_attributes id='r0-a'>"
                    + "<nvpair id='r0-d' name='device' value='" + ARRAY + "'/>"
                    + "<nvpair id='r0-m' name='directory' value='/var/mnt'/>"
                    + "<nvpair id='r0-o' name='options' value='bind'/></instance_attributes></primitive>";

    private TestCluster cluster;

    private static String command(String with) {
        return PAGE.stream().filter(c -> c.contains(with)).findFirst().orElseThrow();
    }

    private String type(String node, String commands) {
        // these machines have no systemd: the test starts the node itself
        return cluster.require(node, "systemctl() { :; }; set -e\n" + commands);
    }

    private void awaitSaid(String node, String what) {
        Path log = cluster.bed().inside(node, "/var/lib/systole/var/log/systole.log");
        await().atMost(SOON).until(() -> Files.readString(log).contains(what));
    }

    private void awaitService(String node) {
        await().atMost(SOON).until(() -> !IdleResources.started(cluster, node).isEmpty());
    }

    @Test
    void thereIsAWayBackFromEachDisaster() throws IOException {
        try (TestCluster started =
                TestCluster.start("recovery", ClusterSpec.empty(3).withSpareMachines(1))) {
            cluster = started;
            assertAll(
                    this::theArrayReturnsLater,
                    this::anotherSiteBegins,
                    this::theConfigurationIsErased,
                    () -> awaitService("node4"),
                    this::aMajorityIsLost);
        }
    }

    private void theArrayReturnsLater() throws IOException {
        type("node1", command("failure-timeout").replace("120s", "4s"));
        cluster.require("node1", "crm_attribute -n cluster-recheck-interval -v 2s");
        for (String node : cluster.bed().nodes()) {
            Files.createDirectory(cluster.bed().inside(node, "/var/mnt"));
        }
        cluster.configure("resources", SERVICE);
        for (String node : List.of("node1", "node2", "node3")) {
            awaitSaid(node, "start r0 ended NOT_INSTALLED");
        }
        for (String node : cluster.bed().nodes()) {
            Files.createDirectory(cluster.bed().inside(node, ARRAY));
        }
        awaitService("node2");
    }

    private void theConfigurationIsErased() {
        cluster.require("node3", "cibadmin --erase --force");
        await().atMost(SOON)
                .until(() -> !cluster.require("node2", "cibadmin -Q").contains("<primitive"));
        String[] back = command("config rollback").split("(?=systole config rollback)");
        Matcher before = ERASED.matcher(type("node2", back[0]).strip());
        assertThat(before.find()).isTrue();
        type("node2", back[1].replace("VERSION", before.group(1)));
        cluster.require("node2", "systole property set stonith-enabled=false"); // a rollback leaves fencing on
        awaitService("node2");
    }

    private void anotherSiteBegins() throws IOException {
        type("node1", command("config xml"));
        Files.copy(
                cluster.bed().inside("node1", "/var/tmp/site.xml"),
                cluster.bed().inside("node4", "/var/tmp/site.xml"));
        type("node4", command("cp /var/tmp/site.xml").replace("configure", "configure --interface eth0"));
        cluster.bed().startNode("node4");
    }

    private void aMajorityIsLost() {
        Bed bed = cluster.bed();
        bed.powerCut("node2");
        bed.powerCut("node3");
        await().atMost(SOON).until(() -> cluster.status().text("node1").contains("WITHOUT quorum"));
        Programs.Ended accident = bed.exec("node1", "systole", "give-up", "node2", "node3");
        assertThat(accident.exit()).isEqualTo(107);
        // Quorum is gone with the coordinator; the other one may be in view a moment longer.
        await().atMost(SOON)
                .until(() -> cluster.require(
                                "node1", "grep 'cluster: view ' /var/lib/systole/var/log/systole.log | tail -1")
                        .contains(": [node1]"));
        Programs.Ended half = bed.exec("node1", "systole", "give-up", "node2", "--confirm");
        assertThat(half.text()).contains("[node3] are also unreachable");
        type("node1", command("give-up"));
        awaitService("node1");

        bed.boot("node2");
        bed.startNode("node2");
        bed.boot("node3");
        type("node3", command("rm -r"));
        Matcher token = TOKEN.matcher(type("node1", command("invite")));
        assertThat(token.find()).isTrue();
        type("node3", "systole join " + token.group(1));
        bed.startNode("node3");
        await().atMost(SOON).until(() -> cluster.status().online("node1").equals(Set.of("node1", "node3")));
        awaitSaid("node2", " reports that the cluster has continued without node2");
        await().atMost(SOON).until(() -> !bed.nodeProcess("node2").orElseThrow().isAlive());
        NodeProcess again = bed.startNode("node2");
        await().atMost(SOON).until(() -> !again.isAlive());
        assertThat(again.exitValue()).hasValue(69);
        assertThat(again.console()).content().contains("the cluster has continued without node2");
        assertThat(IdleResources.started(cluster, "node1")).hasSize(1);
    }
}
