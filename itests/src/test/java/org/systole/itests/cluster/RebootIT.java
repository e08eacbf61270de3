package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.BedException;

/**
 * {@code systole reboot} with a reboot program that only creates a file. The test then restarts the simulated machine.
 * No real reboot program may ever run here, because the nodes share the kernel of the machine that runs the tests.
 */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class RebootIT {
    private static final String PROGRAM = "/usr/bin/touch /run/reboot-requested";
    private static final String REBOOT = "systole reboot --reboot-with '" + PROGRAM + "' ";

    /** A command that ends when the test writes its exit code to a file. */
    private static final String GATED =
            "-- sh -c 'echo run >>/var/tmp/runs; until [ -s /run/code ]; do sleep 0.1; done; exit $(cat /run/code)'";

    private TestCluster cluster;

    @Test
    void aPairIsPatchedThroughInterruptionsAndFailures() throws IOException {
        try (TestCluster started = TestCluster.start("reboot-pair", ClusterSpec.of(Layout.PAIR))) {
            cluster = started;
            awaitHealthy("node1");
            refusals();
            interruptions();
            aFailedCommandHaltsTheOtherNode();

            // The retry restarts Systole, as an upgrade does, and loses its terminal.
            start("node2", GATED);
            awaitLog("node2", "Running the command");
            signal("node2", "HUP");
            cluster.stopSoftware("node2");
            cluster.require("node2", "echo 0 >/run/code");
            awaitLog("node2", "Systole does not respond");
            cluster.startSoftware("node2");
            awaitRequest(List.of("node2"));
            cluster.awaitService("node1");

            shutDown("node2");
            awaitLog("node1", "node2 is rebooting");
            cluster.restorePower("node2");
            awaitRequest(List.of("node1"));
            cluster.awaitService("node2");

            shutDown("node1");
            awaitOutput("node2", "systole status", "node1 has not returned from its reboot in time");
            cluster.restorePower("node1");
            awaitHealthy("node2");
            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    /** The nodes reach each other over a second network, which the client does not have. */
    @Test
    void theOnlyNodeThatClientsCanReachReturnsToService() throws IOException {
        ClusterSpec spec = ClusterSpec.of(Layout.PAIR).withNetwork(new NetworkLayout(false, 2, false));
        try (TestCluster started = TestCluster.start("reboot-carrier", spec)) {
            cluster = started;
            awaitHealthy("node2");
            start("node2", GATED);
            awaitLog("node2", "Running the command");
            cluster.awaitService("node1");

            long unplugged = System.nanoTime();
            cluster.bed().unplug("node1");
            awaitOutput("node2", "systole status", "device eth0 of node1 has no carrier");
            everyInterfaceSaysThatTheServiceIsDown();
            cluster.require("node2", "echo 0 >/run/code");
            awaitLog("node2", "returns to service, and waits for another turn: clients cannot reach");
            cluster.awaitService("node2");
            assertThat(requests()).isEmpty();

            awaitOutput("node2", "systole wait; systole availability service", "running on node2");
            Matcher recorded = Pattern.compile("service was down for ([0-9.]+) s, unplanned: .* has no carrier")
                    .matcher(cluster.require("node2", "systole availability service"));
            assertThat(recorded.find()).isTrue();
            double seen = cluster.longestOutage(unplugged).toMillis() / 1000.0;
            System.out.println("The client saw " + seen + " s: " + recorded.group());
            assertThat(Double.parseDouble(recorded.group(1))).isCloseTo(seen, within(3.0));
            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void everyInterfaceSaysThatTheServiceIsDown() {
        String jolokia = "sed 's/^/user=admin:/' /var/lib/systole/var/admin.password"
                + " | curl -s -m 10 -K - 127.0.0.1:8778/jolokia/";
        awaitOutput("node2", "systole status", "[critical resource-unreachable:");
        assertThat(cluster.run("node2", "systole status").text()).containsPattern("service +UNREACHABLE +node1");
        awaitOutput("node2", "systole availability service", "service has been down for");
        awaitOutput("node2", "curl -s 127.0.0.1:9664/metrics", "systole_group_running{group=\"service\"} 0.0");
        awaitOutput("node1", "curl -s -w ' %{http_code}' 127.0.0.1:9664/health/group/service", " 503");
        awaitOutput("node2", jolokia + "'read/org.systole:type=Group,*/Running'", "\"Running\":false");
        awaitOutput("node2", jolokia + "exec/org.systole:type=Events/eventsSince/0", "to CRITICAL: clients cannot");
    }

    private void refusals() {
        verifyProgram("node1");
        for (String wrong : List.of("node2", "-- no-such-program", "--", "--json", "--timeout soon")) {
            assertThat(cluster.run("node1", REBOOT + wrong).exit()).as(wrong).isEqualTo(64);
        }
        cluster.require("node1", "systole standby node2 --wait");
        cluster.require("node1", "mkdir /run/bin; echo 'echo disabled' >/run/bin/systemctl; chmod +x /run/bin/*");
        assertThat(cluster.run("node1", "PATH=/run/bin:$PATH " + REBOOT + "--timeout 2 -- true --help")
                        .text())
                .contains("does not start at boot", "[node-standby:node2]", "Timed out");
        cluster.require("node1", "systole online node2 --wait; systole move service node2");
    }

    private void interruptions() {
        cluster.require(
                "node1",
                "systole resource create slow ocf:heartbeat:Delay startdelay=0 stopdelay=4 mondelay=0 --disabled;"
                        + " systole constraint location slow prefers node2; systole resource enable slow --wait");
        for (String signal : List.of("INT", "KILL")) {
            start("node2", GATED);
            awaitLog("node2", "has the turn");
            signal("node2", signal);
            awaitHealthy("node1");
        }
        cluster.require("node2", "test ! -e /var/tmp/runs; systole resource delete slow --force --wait");

        start("node2", GATED);
        awaitLog("node2", "Running the command");
        assertThat(cluster.run("node2", REBOOT).exit()).isEqualTo(108);
        signal("node2", "KILL");
        awaitOutput("node1", "systole status", "ended before the result of the command was known");
        cluster.require("node1", "systole reboot release node2");

        start("node2", GATED);
        awaitLog("node2", "Running the command");
        signal("node2", "INT");
        awaitOutput("node1", "systole status", "the command was ended by signal 2");
        cluster.require("node1", "systole reboot release node2");
    }

    private void aFailedCommandHaltsTheOtherNode() throws IOException {
        start("node2", GATED);
        awaitLog("node2", "Running the command");
        start("node1", "--return-timeout 5");
        cluster.require("node2", "echo 3 >/run/code");
        awaitLog("node1", "the reboot of node2 has failed: the command exited with 3");
        cluster.require(
                "node2",
                "rm /run/code; systole config export >/run/c.yaml; systole apply --prune -f /run/c.yaml;"
                        + " systole backup /run/backup; systole backup-state >/run/state");
        assertThat(cluster.require("node2", "cat /run/c.yaml /run/state"))
                .contains("backup-state")
                .doesNotContain("systole-reboot");
        assertThat(cluster.run("node1", "systole status").text()).contains("reboot-halted:node2");
        assertThat(requests()).isEmpty();
    }

    /** node1 and node2 share the service, node3 is a domain of its own, and node4 to node6 are the voters. */
    @Test
    void votersGoOneAtATimeAndDomainsOfWorkersTogether() throws IOException {
        try (TestCluster started = TestCluster.start("reboot-workers", ClusterSpec.of(Layout.ofWorkers(3)))) {
            cluster = started;
            List<String> workers = List.of("node1", "node2", "node3");
            List<String> voters = List.of("node4", "node5", "node6");
            for (String worker : workers) {
                Files.writeString(
                        cluster.bed().inside(worker, "/var/lib/systole/authkeys"),
                        cluster.require("node4", "systole worker key"));
                awaitOutput(worker, "crm_attribute -l reboot -N node4 -n key -v full 2>&1", "permission denied");
            }
            awaitHealthy("node1");

            workers.forEach(worker -> start(worker, "-- true"));
            await().atMost(TestCluster.LIMIT).until(() -> requests().size() == 2);
            String first = requests().get(0);
            String second = first.equals("node1") ? "node2" : "node1";
            assertThat(requests()).containsExactly(first, "node3");
            awaitLog(second, first + " is rebooting");
            assertThat(cluster.run(second, "systole reboot release --force " + first)
                            .text())
                    .contains("permission denied");

            aVoterReturnsToServiceWhenAnotherFails();
            voters.stream().skip(1).forEach(voter -> start(voter, "-- true"));
            List<String> rebooted = new ArrayList<>();
            while (rebooted.size() < cluster.members().size()) {
                await().atMost(TestCluster.LIMIT).until(() -> !requests().isEmpty());
                List<String> due = requests();
                assertThat(due.stream().filter(voters::contains)).hasSizeLessThan(2);
                assertThat(due.containsAll(List.of("node1", "node2"))).isFalse();
                cluster.awaitService(due.contains("node1") ? "node2" : due.contains("node2") ? "node1" : "node.");
                due.forEach(this::shutDown);
                due.forEach(cluster::restorePower);
                rebooted.addAll(due);
            }

            awaitHealthy("node4");
            assertThat(rebooted).containsExactlyInAnyOrderElementsOf(cluster.members());
            assertThat(cluster.require("node4", "cat /var/tmp/runs")).isEqualTo("run\n");
            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    @Test
    void aWitnessTakesItsTurnLikeAnyVoter() throws IOException {
        try (TestCluster started = TestCluster.start("reboot-witness", ClusterSpec.of(Layout.PAIR_WITH_WITNESS))) {
            cluster = started;
            start("node3", "");
            awaitRequest(List.of("node3"));
            start("node2", "");
            shutDown("node3");
            awaitLog("node2", "node3 is rebooting");

            cluster.restorePower("node3");
            awaitRequest(List.of("node2"));
            cluster.awaitService("node1");
            assertThat(cluster.fencings()).isEmpty();
        }
    }

    private void aVoterReturnsToServiceWhenAnotherFails() {
        start("node4", GATED);
        awaitLog("node4", "Running the command");
        cluster.stopSoftware("node5");
        cluster.require("node4", "echo 0 >/run/code");
        awaitLog("node4", "returns to service, and waits for another turn");
        assertThat(requests()).doesNotContain("node4");
        cluster.startSoftware("node5");
        awaitOutput("node5", "crm_node -q", "1");
    }

    /** Fails unless the command would use the harmless program, and no init system could be reached anyway. */
    private void verifyProgram(String node) {
        assertThat(cluster.require(node, REBOOT + "--dry-run").lines()).contains("It would reboot with: " + PROGRAM);
        cluster.require(node, "test ! -e /run/systemd -a ! -e /run/dbus -a ! -e /run/initctl");
        assertThat(cluster.require(node, "readlink /proc/self/ns/pid").strip()).isNotEqualTo(ownPidNamespace());
    }

    private static String ownPidNamespace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Starts it as a shell starts a job: in a process group of its own, which handles SIGINT. */
    private void start(String node, String arguments) {
        verifyProgram(node);
        cluster.require(
                node,
                ": >/run/reboot.log; env --default-signal setsid " + REBOOT + arguments
                        + " </dev/null >>/run/reboot.log 2>&1 & echo $! >/run/reboot.pid");
    }

    private void signal(String node, String name) {
        cluster.require(node, "kill -" + name + " -- -$(cat /run/reboot.pid)");
    }

    /** The running nodes whose reboot program has been called. */
    private List<String> requests() {
        return cluster.members().stream()
                .filter(node -> cluster.bed().pid1(node).stream()
                        .anyMatch(pid -> Files.exists(Path.of("/proc/" + pid + "/root/run/reboot-requested"))))
                .toList();
    }

    private void awaitRequest(List<String> nodes) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(requests())
                        .as(() ->
                                cluster.run(nodes.get(0), "cat /run/reboot.log").text())
                        .isEqualTo(nodes));
    }

    private void shutDown(String node) {
        System.out.println(node + ":\n" + cluster.require(node, "cat /run/reboot.log"));
        cluster.stopSoftware(node);
        cluster.cutPower(node);
    }

    private void awaitHealthy(String node) {
        awaitOutput(node, "systole wait; systole status", "HEALTHY");
    }

    private void awaitLog(String node, String text) {
        awaitOutput(node, "cat /run/reboot.log", text);
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreException(BedException.class)
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }
}
