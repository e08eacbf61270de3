package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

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
import org.systole.testbed.Bed;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;

/**
 * Nodes leave: all at once, one whose services wait for it, and all by command. The judges are what the agents wrote
 * down when they were called, the exit codes of the processes, and the power strip.
 */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class LeavingIT {
    private static final String BOOK = "/var/tmp/book";

    /** Writes down when it is called to change something. */
    private static final String AGENT =
            """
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
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        Workspace workspace = Workspace.find();
        try (Lamps site = Lamps.create(workspace, "leaving");
                PowerUnit strip = PowerUnit.start(site.bed(), workspace)) {
            site.prepare();
            for (String node : site.bed().nodes()) {
                site.install(node, "test/Clerk", AGENT);
                site.start(node);
            }
            site.awaitOnline();
            configure(site);
            awaitRunning(site, "node1:db", "node2:web", "node3:mail");

            int before = book(site).size();
            // as somebody does who goes from one to the next: each has time to move its services
            site.bed().nodes().forEach(node -> site.bed().exec(node, "sh", "-c", "kill $(pidof java); sleep 0.4"));
            awaitEnd(site);
            assertThat(book(site).stream().skip(before))
                    .as("web needs db")
                    .containsExactlyInAnyOrder("stop web", "stop db", "stop mail")
                    .containsSubsequence("stop web", "stop db");

            site.bed().nodes().forEach(site::start);
            site.awaitOnline();
            awaitRunning(site, "node1:db", "node2:web", "node3:mail");

            site.ask("crm_attribute", "-n", "shutdown-lock", "-v", "true");
            before = book(site).size();
            site.stop("node1");
            awaitRunning(site, "node3:mail");
            // what is new starts, so the cluster has looked at what is to be done since
            site.create("lamp", "red");
            await().atMost(SOON).until(() -> site.ask("crm_mon", "-1").contains("lamp\t(ocf:test:Lamp):\t Started"));
            assertThat(site.ask("crm_mon", "-1", "-r")).contains("db\t(ocf:test:Clerk):\t Stopped node1 (LOCKED)");
            assertThat(book(site).stream().skip(before)).containsExactly("stop web", "stop db");
            site.start("node1");
            awaitRunning(site, "node1:db", "node2:web", "node3:mail");

            site.stop("node1");
            awaitRunning(site, "node3:mail");
            site.ask("crm_resource", "--refresh", "-r", "db", "-N", "node1");
            await().atMost(SOON)
                    .until(() -> running(site).containsAll(List.of("node2:web", "node3:mail"))
                            && running(site).stream().anyMatch(r -> r.endsWith(":db")));

            int last = book(site).size();
            site.ask("systole", "drain", "--all");
            awaitEnd(site);
            assertThat(book(site).stream().skip(last))
                    .containsExactlyInAnyOrder("stop web", "stop db", "stop mail")
                    .containsSubsequence("stop web", "stop db");
            assertThat(strip.journal())
                    .extracting(PowerUnit.Entry::text)
                    .noneMatch(text -> text.startsWith("off") || text.startsWith("set"));
        }
    }

    private static void configure(Lamps site) {
        site.ask(
                "cibadmin",
                "-M",
                "-c",
                "-X",
                """
                <configuration><crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
                <resources><primitive id="strip" class="stonith" type="fence_apc_snmp"><instance_attributes id="s">
                <nvpair id="s-ip" name="ip" value="%s"/><nvpair id="s-c" name="community" value="%s"/>
                <nvpair id="s-m" name="pcmk_host_map" value="node1:1;node2:2;node3:3"/>
                </instance_attributes></primitive>
                <primitive id="db" class="ocf" provider="test" type="Clerk"/>
                <primitive id="web" class="ocf" provider="test" type="Clerk"/>
                <primitive id="mail" class="ocf" provider="test" type="Clerk"/></resources>
                <constraints><rsc_location id="home-db" rsc="db" node="node1" score="100"/>
                <rsc_location id="home-web" rsc="web" node="node2" score="100"/>
                <rsc_location id="home-mail" rsc="mail" node="node3" score="100"/>
                <rsc_order id="first" first="db" then="web"/></constraints><rsc_defaults><meta_attributes id="d">
                <nvpair id="d-s" name="resource-stickiness" value="10"/></meta_attributes></rsc_defaults>
                </configuration>
                """
                        .formatted(site.bed().addresses().strip(), PowerUnit.COMMUNITY));
    }

    /** Everything that started or stopped on any node, in order of time. */
    private static List<String> book(Lamps site) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : site.bed().nodes()) {
            Path book = site.bed().inside(node, BOOK);
            if (Files.exists(book)) {
                lines.addAll(Files.readAllLines(book));
            }
        }
        return lines.stream()
                .sorted()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
    }

    private static List<String> running(Lamps site) {
        List<String> all = new ArrayList<>();
        for (String node : site.bed().nodes()) {
            String[] names =
                    site.bed().inside(node, "/var/tmp").toFile().list((directory, name) -> name.startsWith("runs."));
            for (String name : names == null ? new String[0] : names) {
                all.add(node + ":" + name.substring("runs.".length()));
            }
        }
        return all;
    }

    private static void awaitRunning(Lamps site, String... expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(running(site)).containsExactlyInAnyOrder(expected));
    }

    /** All processes end by themselves, soon and in peace. */
    private static void awaitEnd(Lamps site) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(site.bed().nodes()).allSatisfy(node -> assertThat(
                                site.bed().nodeProcess(node).orElseThrow().exitValue())
                        .hasValue(0)));
        assertThat(running(site)).isEmpty();
    }
}
