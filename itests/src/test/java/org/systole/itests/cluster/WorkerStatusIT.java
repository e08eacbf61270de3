package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.chaos.NodeClocks;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.FullDisk;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;

/**
 * Provokes on the worker node2 the problems that a voter reports about itself. The voter node3 must show each, and so
 * must every interface of the worker node1.
 */
@Tag("cluster")
@Timeout(1200)
class WorkerStatusIT {
    private static final String IN_BASE = "cd /var/lib/systole; ";
    private static final String ADD_KEY = IN_BASE + "echo 2 sha1 89abcdef0123456789abcdef01234567 >> authkeys; ";
    private static final String REMOVE_OLD_KEY = "sed -i 's/^auth .*/auth 2/; /^1 /d' authkeys";

    private TestCluster cluster;

    @Test
    void theStatusReportsAWorkerAsItReportsAVoter(@TempDir Path directory) throws Exception {
        ClusterSpec spec = ClusterSpec.of(new Layout(1, 2, false))
                .withNetwork(new NetworkLayout(false, 2, false))
                .withSettings("keepalive 1500ms", "deadtime 9")
                .withSmallDisks();
        try (TestCluster started = TestCluster.start("worker-status", spec)) {
            cluster = started;
            Files.copy(
                    new PlugInBuilder(directory).fromResource("demo.status", "demo/StatusWriter.java"),
                    cluster.bed().inside("node1", "/var/tmp/status.jar"));
            cluster.require("node1", "systole plugin install /var/tmp/status.jar");
            expectRepaired();

            secondNetworkFails();
            localFaults();
            keyRotation();
            connectionResourceIsDeleted();
            wrongClock();

            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void secondNetworkFails() throws IOException {
        cluster.require(
                "node3",
                "printf '#!/bin/sh\\necho \"$SYSTOLE_EVENT_KIND $SYSTOLE_EVENT_NODE\" >> /var/tmp/events\\n'"
                        + " > /etc/systole/record; chmod 700 /etc/systole/record");
        cluster.configure(
                "alerts",
                "<alert id='record' path='command'><instance_attributes id='r'>"
                        + "<nvpair id='r-p' name='program' value='/etc/systole/record'/></instance_attributes></alert>");
        LinkCuts links = new LinkCuts(cluster.bed());
        links.matching(LinkCuts.onNetwork(1), (from, to) -> from == 2 || to == 2);
        expect("network", "has lost the connection between node3 and node2; another network still connects them");
        awaitLog("node2", "SY-1104");
        awaitOutput("node2", "corosync-cfgtool -s | sed -n '/LINK ID 1/,$p'", "disconnected");
        awaitOutput("node2", "curl -s 127.0.0.1:9664/metrics", "systole_networks_lost{node=\"node3\"} 1");
        awaitOutput("node3", "cat /var/tmp/events", "network.lost node2");
        links.matching("", (from, to) -> false);
        awaitOutput("node3", "cat /var/tmp/events", "network.back node2");
        cluster.configure("alerts", "");
        expectRepaired();
    }

    private void localFaults() {
        FullDisk disk = new FullDisk(cluster);
        disk.fill("node2");
        cluster.require("node2", IN_BASE + "chmod 644 authkeys; echo text > deploy/broken.jar");
        expect("disk", "reported by node2: the disk of /var/lib/systole/var is full");
        expect("settings", "chmod 600");
        expect("plugin", "broken.jar");
        cluster.require("node2", IN_BASE + "chmod 600 authkeys; rm deploy/broken.jar");
        disk.clean("node2");
        expectRepaired();
    }

    /** The operator finishes the rotation on node1 before the voter has begun, and forgets node2. */
    private void keyRotation() throws IOException {
        cluster.require("node1", ADD_KEY + REMOVE_OLD_KEY);
        expect("settings", "authkeys of node1 has no key that all voters accept");
        reconnect("node1");

        cluster.require("node3", ADD_KEY + REMOVE_OLD_KEY);
        expect("settings", "these workers have reported no other: node2.");
        reconnect("node2");

        cluster.stopSoftware("node2");
        awaitLog("node3", "uses keys [2], sending with 2");
        cluster.startSoftware("node2");
        awaitLog("node3", "SY-1134");
        cluster.require("node2", ADD_KEY + REMOVE_OLD_KEY);
        expectRepaired();
    }

    /** Stalls the connections in the second network permanently, so that only a new handshake repairs it. */
    private void reconnect(String worker) {
        int number = cluster.bed().number(worker);
        BiPredicate<Integer, Integer> itsLinks = (from, to) -> from == number || to == number;
        String loss = "lost the connection between node3 and " + worker;
        String ports = cluster.require(
                worker,
                "ss -tnH state established dport = :3635 | awk '{print $3}' | sed 's/.*://' | sort -u | paste -sd,");
        LinkCuts links = new LinkCuts(cluster.bed());
        links.matching(LinkCuts.onNetwork(1), itsLinks);
        awaitOutput("node3", "systole status", loss);
        links.matching(LinkCuts.onNetwork(1) + " tcp sport { " + ports.strip() + " }", itsLinks);
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run("node3", "systole status").text())
                                .doesNotContain(loss));
        links.matching("", (from, to) -> false);
    }

    private void connectionResourceIsDeleted() {
        cluster.require("node1", "systole constraint location service prefers node2=500");
        cluster.awaitService("node2");
        cluster.require("node1", "systole resource disable node2");
        cluster.awaitService("node1");
        expect("node-standby", "node node2 is standby");
        awaitOutput("node3", "systole diagnose", "systole resource enable node2");

        cluster.require("node1", "systole resource delete node2; crm_resource --wait");
        awaitOutput("node3", "systole diagnose", "systole online node2");
        cluster.awaitService("node1");

        cluster.require("node1", "systole online node2");
        cluster.awaitService("node2");
        expectRepaired();
    }

    private void wrongClock() throws IOException {
        cluster.stopSoftware("node2");
        NodeClocks.disableSharedMemory(cluster.bed().pid1("node2").orElseThrow());
        NodeClocks.setOffset(cluster.bed(), "node2", 600);
        cluster.bed().startNode("node2", NodeClocks.ENVIRONMENT);
        expect("clock", "node2");
    }

    private void expect(String code, String text) {
        awaitOutput("node3", "systole status | grep 'warning " + code + "'", text);
        await().atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(new StatusInterfaces(cluster).agreedProblems())
                        .contains("warning " + code));
    }

    /** The loss of the only voter is never survived, so the status is not HEALTHY. */
    private void expectRepaired() {
        await().atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run("node3", "systole status").text())
                                .contains("online 3/3")
                                .doesNotContainPattern("\\[(warning|critical) (?!failover-)"));
    }

    private void awaitLog(String node, String text) {
        await(node + " logs " + text)
                .atMost(TestCluster.LIMIT)
                .until(() -> cluster.console(node).stream().anyMatch(line -> line.contains(text)));
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }
}
