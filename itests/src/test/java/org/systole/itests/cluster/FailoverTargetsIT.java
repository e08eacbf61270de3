package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.BedException;

/**
 * Debian's nginx agent in a group with an address and a shared disk. The group runs on the worker node2. Its failover
 * target is the worker node1, which has only the workers' key.
 */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FailoverTargetsIT {
    private static final String PROBLEM = "[warning failover-check-failed:service]";
    private static final String CHECK = "systole failover check service 2>&1; echo exit $?";

    private TestCluster cluster;

    @Test
    void aMissingFileIsAProblemUnlessItIsOnTheSharedDisk() throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/sbin/nginx"))
                        && Files.isExecutable(Path.of("/usr/lib/ocf/resource.d/heartbeat/nginx")),
                "skipped: nginx or its agent is missing; apt-get install nginx-light resource-agents");
        try (TestCluster started =
                TestCluster.start("failover-targets", ClusterSpec.ofNodes(5).withWorkers())) {
            cluster = started;
            Files.writeString(
                    cluster.bed().inside("node1", "/var/lib/systole/authkeys"),
                    cluster.require("node3", "systole worker key"));
            awaitOutput("node1", "systole failover check 2>&1", "only the workers' key");
            filesOnTheSharedDiskAreNoProblem();
            aFileThatWasNeverThereIsFoundWithoutARequest();
            operatorsCanRequestTheCheckThroughJolokia();
            theProblemEndsWithItsCause();
            theServiceIsStillTriedOnANodeThatFails();
        }
    }

    private void filesOnTheSharedDiskAreNoProblem() {
        writeConfiguration("node2", "/san/0/shared.conf", "");
        cluster.require("node2", "touch /san/0/part.conf");
        for (String node : new String[] {"node1", "node2"}) {
            writeConfiguration(node, "/etc/nginx/including.conf", "include /san/0/part.conf;");
        }
        create("shared", "/san/0/shared.conf");
        create("including", "/etc/nginx/including.conf");
        assertThat(check("node4"))
                .contains("inconclusive  shared on node1: it may need disk", "inconclusive  including on node1")
                .contains("No check has failed.", "exit 0");
        awaitOutput("node4", "systole status", "HEALTHY");
    }

    private void aFileThatWasNeverThereIsFoundWithoutARequest() {
        writeConfiguration("node2", "/etc/nginx/local.conf", "");
        create("local", "/etc/nginx/local.conf");
        String server = cluster.require("node2", "cat /run/local.pid");
        awaitOutput("node5", "systole status", PROBLEM);
        assertThat(cluster.run("node1", "systole status").text())
                .contains("DEGRADED (1 problem)", "local fails its check on its failover target node1")
                .contains("/etc/nginx/local.conf", "LOSS   of node2 is at risk");
        assertThat(cluster.run("node3", "systole diagnose").text()).contains("systole failover check service");
        assertThat(check("node5")).contains("FAILED        local on node1", "exit 1");
        assertThat(cluster.require("node2", "cat /run/local.pid")).isEqualTo(server);
    }

    private void operatorsCanRequestTheCheckThroughJolokia() {
        cluster.require(
                "node3",
                "echo correct horse | systole user add ola operator; echo correct horse | systole user add vic viewer");
        awaitOutput("node4", jolokia("vic", "read/org.systole:type=Cluster/ProblemDetails"), "failover-check-failed");
        String operation = "exec/org.systole:type=Cluster/checkFailover";
        assertThat(cluster.require("node4", jolokia("vic", operation))).contains("viewer role");
        assertThat(cluster.require("node4", jolokia("ola", operation))).contains("FAILED        local on node1");
        assertThat(cluster.require("node4", "systole history audit").lines())
                .anyMatch(line -> line.contains("ola") && line.contains("systole failover check"));
    }

    private void theProblemEndsWithItsCause() {
        writeConfiguration("node1", "/etc/nginx/local.conf", "");
        assertThat(check("node3")).doesNotContain("local on").contains("exit 0");
        assertThat(cluster.require("node3", "systole status")).contains("HEALTHY");
    }

    /** The file returns only after the check, so the move happens while the finding stands. */
    private void theServiceIsStillTriedOnANodeThatFails() {
        cluster.require("node1", "mv /etc/nginx/local.conf /etc/nginx/local.away");
        assertThat(check("node3")).contains("FAILED        local on node1");
        cluster.require("node1", "mv /etc/nginx/local.away /etc/nginx/local.conf");
        cluster.require("node3", "systole standby node2 --wait");
        cluster.awaitService("node1");
        cluster.require("node1", "test -s /run/shared.pid; test -s /run/including.pid; test -s /run/local.pid");
        cluster.require("node3", "systole online node2 --wait");
        awaitOutput("node3", "systole status", "HEALTHY");
        assertThat(cluster.fencings()).isEmpty();
    }

    private void writeConfiguration(String node, String file, String extra) {
        String name = Path.of(file).getFileName().toString().replace(".conf", "");
        String text = "pid /run/" + name + ".pid;\nerror_log /dev/null;\nevents {}\n" + extra;
        cluster.require(node, "echo '" + text + "' > " + file);
    }

    /** The agent's validation needs a status URL. Behind the daemon, a site's agent, no failure would count. */
    private void create(String id, String file) {
        cluster.require(
                "node3",
                "systole resource create " + id + " ocf:heartbeat:nginx configfile=" + file
                        + " status10url=http://localhost/status --group service --before daemon --wait");
        awaitOutput("node2", "test -s /run/" + id + ".pid && echo running", "running");
    }

    private String check(String node) {
        return cluster.require(node, "set +e; " + CHECK);
    }

    private static String jolokia(String user, String path) {
        return "printf 'user = \"" + user + ":correct horse\"' | curl -s -K - 'http://127.0.0.1:8778/jolokia/" + path
                + "'";
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(BedException.class)
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }
}
