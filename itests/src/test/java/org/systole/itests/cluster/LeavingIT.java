package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.story.PowerUnit;

/**
 * Nodes leave: all at once, one whose services wait for it, and all by command. The judges are what the agents wrote
 * down when they were called, the exit codes of the processes, and the power strip.
 */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class LeavingIT {
    private static final String BOOK = "/var/tmp/book";

    /** Writes down when it is called to change something. */
    private static final String AGENT = """
            #!/bin/sh
            runs=/var/tmp/runs.$OCF_RESOURCE_INSTANCE
            case $1 in
            meta-data) echo '<resource-agent name="Clerk"><shortdesc>Keeps a book</shortdesc><parameters/><actions>'
              echo '<action name="start" timeout="20"/><action name="stop" timeout="20"/>'
              echo '<action name="monitor" timeout="20"/></actions></resource-agent>';;
            start) echo "$(date +%s%N) start $OCF_RESOURCE_INSTANCE" >> /var/tmp/book; touch $runs;;
            stop) [ -e $runs ] || exit 0
              echo "$(date +%s%N) stop $OCF_RESOURCE_INSTANCE" >> /var/tmp/book; rm -f $runs;;
            monitor) [ -e $runs ] || exit 7;;
            *) exit 3;;
            esac
            """;

    @Test
    void servicesStopInOrderOrWaitForTheirNodeAndNobodyIsFenced() throws IOException {
        ClusterSpec spec = MarkerResources.withAgent(ClusterSpec.empty(3))
                .withAgent("test/Clerk", AGENT)
                .withFencing(Fencing.POWER_STRIP);
        try (TestCluster cluster = TestCluster.start("leaving", spec)) {
            configure(cluster);
            awaitRunning(cluster, "node1:db", "node2:web", "node3:mail");

            int before = book(cluster).size();
            // as somebody does who goes from one to the next: each has time to move its services
            cluster.bed()
                    .nodes()
                    .forEach(node -> cluster.bed().exec(node, "sh", "-c", "kill $(pidof java); sleep 0.4"));
            awaitEnd(cluster);
            assertThat(book(cluster).stream().skip(before))
                    .as("web needs db")
                    .containsExactlyInAnyOrder("stop web", "stop db", "stop mail")
                    .containsSubsequence("stop web", "stop db");

            cluster.bed().nodes().forEach(cluster::startSoftware);
            cluster.status().awaitAllOnline();
            awaitRunning(cluster, "node1:db", "node2:web", "node3:mail");

            cluster.require("node2", "crm_attribute -n shutdown-lock -v true");
            before = book(cluster).size();
            cluster.stopSoftware("node1");
            awaitRunning(cluster, "node3:mail");
            // what is new starts, so the cluster has looked at what is to be done since
            new MarkerResources(cluster, "node2").create("lamp", "red");
            await().atMost(LONG_LIMIT)
                    .until(() -> cluster.require("node2", "crm_mon -1").contains("lamp\t(ocf:test:Marker):\t Started"));
            assertThat(cluster.require("node2", "crm_mon -1 -r"))
                    .contains("db\t(ocf:test:Clerk):\t Stopped node1 (LOCKED)");
            assertThat(book(cluster).stream().skip(before)).containsExactly("stop web", "stop db");
            cluster.startSoftware("node1");
            awaitRunning(cluster, "node1:db", "node2:web", "node3:mail");

            cluster.stopSoftware("node1");
            awaitRunning(cluster, "node3:mail");
            cluster.require("node2", "crm_resource --refresh -r db -N node1");
            await().atMost(LONG_LIMIT)
                    .until(() -> running(cluster).containsAll(List.of("node2:web", "node3:mail"))
                            && running(cluster).stream().anyMatch(r -> r.endsWith(":db")));

            int last = book(cluster).size();
            cluster.require("node2", "systole drain --all");
            awaitEnd(cluster);
            assertThat(book(cluster).stream().skip(last))
                    .containsExactlyInAnyOrder("stop web", "stop db", "stop mail")
                    .containsSubsequence("stop web", "stop db");
            assertThat(cluster.powerStrip().journal())
                    .extracting(PowerUnit.Entry::text)
                    .noneMatch(text -> text.startsWith("off") || text.startsWith("set"));
        }
    }

    private static void configure(TestCluster cluster) {
        cluster.require("node2", """
                cibadmin -M -c -X '<configuration><resources>
                <primitive id="db" class="ocf" provider="test" type="Clerk"/>
                <primitive id="web" class="ocf" provider="test" type="Clerk"/>
                <primitive id="mail" class="ocf" provider="test" type="Clerk"/></resources>
                <constraints><rsc_location id="home-db" rsc="db" node="node1" score="100"/>
                <rsc_location id="home-web" rsc="web" node="node2" score="100"/>
                <rsc_location id="home-mail" rsc="mail" node="node3" score="100"/>
                <rsc_order id="first" first="db" then="web"/></constraints><rsc_defaults><meta_attributes id="d">
                <nvpair id="d-s" name="resource-stickiness" value="10"/></meta_attributes></rsc_defaults>
                </configuration>'
                """);
    }

    /** Everything that started or stopped on any node, in order of time. */
    private static List<String> book(TestCluster cluster) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : cluster.bed().nodes()) {
            Path book = cluster.bed().inside(node, BOOK);
            if (Files.exists(book)) {
                lines.addAll(Files.readAllLines(book));
            }
        }
        return lines.stream()
                .sorted()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
    }

    private static List<String> running(TestCluster cluster) {
        List<String> all = new ArrayList<>();
        for (String node : cluster.bed().nodes()) {
            String[] names =
                    cluster.bed().inside(node, "/var/tmp").toFile().list((directory, name) -> name.startsWith("runs."));
            for (String name : names == null ? new String[0] : names) {
                all.add(node + ":" + name.substring("runs.".length()));
            }
        }
        return all;
    }

    private static void awaitRunning(TestCluster cluster, String... expected) {
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(running(cluster)).containsExactlyInAnyOrder(expected));
    }

    /** All processes end by themselves, soon and in peace. */
    private static void awaitEnd(TestCluster cluster) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.bed().nodes())
                        .allSatisfy(node -> assertThat(cluster.bed()
                                        .nodeProcess(node)
                                        .orElseThrow()
                                        .exitValue())
                                .hasValue(0)));
        assertThat(running(cluster)).isEmpty();
    }
}
