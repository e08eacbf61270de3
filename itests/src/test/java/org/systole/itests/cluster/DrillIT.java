package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Drills that run to their end, judged by a client and by the kernel. The service starts on node2. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DrillIT {
    private static final String BEAN = "org.systole:type=Group,resource=%22service%22/";

    /** Longer than the tolerance, so that a record of no length cannot agree with the client. */
    private static final Duration SLOW_START = Duration.ofSeconds(3);

    private TestCluster cluster;
    private Drills drills;

    private TestCluster start(String name, ClusterSpec spec) throws IOException {
        cluster = TestCluster.start(name, spec);
        drills = new Drills(cluster);
        return cluster;
    }

    @Test
    void aMoveOnVotersThroughEveryInterface() throws IOException {
        try (TestCluster running = start("drill", ClusterSpec.ofNodes(3).withSecondChoice("node1"))) {
            drills.awaitHealthy();
            assertThat(running.require("node3", "systole status")).doesNotContain("LAST-RECOVERY");
            String output = agreesWithTheClient("node3", "");
            assertThat(output).contains("stopped", "starting", "The check succeeded again");
            assertThat(running.fencings()).isEmpty();
            assertThat(running.require("node1", "systole status"))
                    .containsPattern("[0-9.]+ s, \\w+ ago \\(drill, move");
            assertThat(running.require("node3", "cat /var/lib/systole/var/log/audit.log"))
                    .contains("the drill of service has passed")
                    .doesNotContain("/dev/tcp");
            assertThat(running.require("node1", "systole status --output-as json"))
                    .containsPattern("(?s)\"recoveries\".*\"duration_ms\": ?[1-9].*\"age_ms\".*\"drill\": ?true");
            throughJolokiaAndTheConsole();
        }
    }

    @Test
    void aFencingInAPair() throws IOException {
        try (TestCluster running = start("drill-pair", ClusterSpec.of(Layout.PAIR))) {
            drills.awaitHealthy();
            assertThat(running.run("node2", "systole drill service --fence --yes")
                            .errors())
                    .contains("Run it on another node");
            assertThat(agreesWithTheClient("node1", " --fence")).contains("node confirmed down");
            assertThat(running.fencings()).containsExactly("node2");
            await().untilAsserted(() -> assertThat(running.require("node2", "systole why service"))
                    .contains("The drill of service with fencing has passed."));
        }
    }

    @Test
    void aNodeThatRebootsWithinMsgwaitDoesNotTakeTheServiceBackEarly() throws IOException {
        try (TestCluster running =
                start("drill-sbd", ClusterSpec.of(Layout.THREE_VOTERS).withSbd())) {
            drills.awaitHealthy();

            assertThat(running.require("node3", "systole drill service --fence --yes"))
                    .contains("runs on node3", "runs on node2", "The drill has passed.");

            assertThat(running.ranTwice()).isFalse();
            drills.assertClean();
        }
    }

    @Test
    void aPrimaryOnWorkers() throws IOException {
        try (TestCluster running =
                start("drill-workers", ClusterSpec.of(Layout.TWO_WORKERS).withDatabase())) {
            drills.awaitHealthy();
            assertThat(running.run("node3", "systole drill service --dry-run").text())
                    .as("it follows the primary")
                    .contains("promote replica", "also interrupts database");
            for (String call : List.of("node3", "node1", "node3 --fence")) {
                long since = System.nanoTime();
                String node = call.substring(0, "nodeN".length());
                String output = running.require(
                        node, "systole drill database --yes" + drills.check() + call.substring(node.length()));
                System.out.println(output);
                assertThat(output).contains("interrupts service", "primary of database runs on node1", "runs on node2");
                running.awaitService("node2");
                assertThat(running.longestOutage(since)).isPositive();
                drills.assertClean();
            }
            assertThat(running.fencings()).containsExactly("node2");
        }
    }

    private String agreesWithTheClient(String caller, String options) {
        long since = System.nanoTime();
        drills.hold("node1", "start");
        CompletableFuture<Programs.Ended> drill = drills.start(caller, "service --yes" + drills.check() + options);
        drills.awaitHeld("node1", "start");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.longestOutage(since).compareTo(SLOW_START) > 0);
        drills.release("node1", "start");
        Programs.Ended ended = drill.join();
        double client = cluster.longestOutage(since).toMillis() / 1000.0;
        System.out.println(ended.text() + "The client saw an outage of " + client + " s.");

        assertThat(ended.exit()).as(ended.text()).isZero();
        assertThat(longest(ended.output(), "after an outage of")).isCloseTo(client, within(1.0));
        assertThat(longest(ended.output(), "succeeded again after")).isCloseTo(client, within(1.5));
        drills.assertClean();
        assertThat(drills.sourceAndTarget()).startsWith("node2");
        return ended.output();
    }

    private static double longest(String output, String label) {
        return Pattern.compile(label + " ([0-9.]+) s")
                .matcher(output)
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .max()
                .orElseThrow();
    }

    private void throughJolokiaAndTheConsole() {
        cluster.require(
                "node3",
                "echo correct-horse | systole user add ola operator; echo correct-horse | systole user add vic viewer");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(jolokia("vic", "read/" + BEAN))
                        .contains("\"LastRecoveryDrill\":true", "\"LastRecoveryCause\":\"move\"")
                        .containsPattern("\"LastRecoveryMillis\":[1-9]")
                        .containsPattern("\"LastRecoveryAge\":[0-9]"));
        assertThat(jolokia("vic", "exec/" + BEAN + "failoverDrill")).contains("has the viewer role");
        assertThat(jolokia("ola", "exec/" + BEAN + "failoverDrill")).contains("The drill has passed.");
        drills.assertClean();

        assertThat(order("failoverDrill")).contains("add --yes");
        assertThat(order("fenceDrill&yes=yes")).contains("The drill has passed.");
        assertThat(cluster.fencings()).containsExactly("node2");
        drills.assertClean();
        assertThat(cluster.require("node3", "cat /var/lib/systole/var/log/audit.log"))
                .containsPattern("user=vic way=jmx command=.systole drill service.*refused")
                .containsPattern("user=ola way=jmx command=.systole drill service.*has passed")
                .containsPattern("user=ola way=web command=.systole drill service --fence.*has passed");
    }

    private String jolokia(String user, String path) {
        return cluster.require(
                "node3",
                "echo 'user = " + user + ":correct-horse' | curl -sS --noproxy '*' -K - 'http://127.0.0.1:8778/jolokia/"
                        + path + "'");
    }

    private String order(String verb) {
        return cluster.require("node3", """
                C=http://127.0.0.1:7630
                ask() { curl -sS --noproxy '*' -H "Origin: $C" -b /run/cookies -c /run/cookies "$@"; }
                ask -d 'user=ola&password=correct-horse' $C/api/login
                token=$(ask $C/api/session | grep -oP '"token":"\\K[^"]+')
                ask -H "X-Systole-Token: $token" -d 'kind=RESOURCE&object=service&verb=%s' $C/api/command
                """.formatted(verb));
    }
}
