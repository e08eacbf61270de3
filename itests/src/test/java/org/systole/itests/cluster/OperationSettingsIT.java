package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NeedsTestBed;
import org.systole.itests.fixture.TestCluster;

/** Operation settings, judged by an OCF script's own log, and concurrent increments on several nodes. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@NeedsTestBed
class OperationSettingsIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String LOG = "/var/tmp/agent.log";
    private static final String AGENT = """
            #!/bin/sh
            [ "$1" = meta-data ] && { echo '<resource-agent name="Logger"/>'; exit 0; }
            name=$1
            [ "$1 $OCF_RESKEY_CRM_meta_interval" = "monitor 0" ] && name=probe
            echo "$name $(date +%s%3N) $(env | sed -n 's/^OCF_RESKEY_//p' | tr '\\n' ' ')" >> /var/tmp/agent.log
            case $1 in
                start) touch /var/tmp/running ;;
                stop) rm -f /var/tmp/running ;;
                monitor) [ -e /var/tmp/running ] || exit 7 ;;
            esac
            exit 0
            """;
    private static final String RESOURCE = """
            <primitive id="web" class="ocf" provider="test" type="Logger">
              <instance_attributes id="p"><nvpair id="p1" name="word" value="resource"/></instance_attributes>
              <meta_attributes id="a"><nvpair id="a1" name="my-label" value="blue"/></meta_attributes>
              <operations>
                <op id="s" name="start" interval="0" start-delay="2s"/>
                <op id="m" name="monitor" interval="1s" role="Started" start-delay="4s">
                  <instance_attributes id="mp"><nvpair id="mp1" name="word" value="monitor"/></instance_attributes>
                </op>
              </operations>
            </primitive>
            """;

    private static List<String> calls(TestCluster cluster, String operation) throws IOException {
        Path log = cluster.bed().inside("node1", LOG);
        List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
        return lines.stream().filter(line -> line.startsWith(operation + " ")).toList();
    }

    private static long firstMillis(TestCluster cluster, String operation) throws IOException {
        return Long.parseLong(calls(cluster, operation).get(0).split(" ", -1)[1]);
    }

    private static void awaitMonitorWith(TestCluster cluster, String variable) {
        await().atMost(LIMIT)
                .until(() -> calls(cluster, "monitor").stream().anyMatch(call -> call.contains(" " + variable + " ")));
    }

    @Test
    @Tag("slow")
    void anAgentIsCalledAsItsOperationsSay() throws IOException {
        try (TestCluster cluster =
                TestCluster.start("operation-settings", ClusterSpec.empty(1).withAgent("test/Logger", AGENT))) {
            cluster.configure("resources", RESOURCE);
            awaitMonitorWith(cluster, "word=monitor");

            assertThat(calls(cluster, "start").get(0)).contains(" word=resource ", " CRM_meta_my_label=blue ");
            assertThat(calls(cluster, "monitor").get(0))
                    .contains(" CRM_meta_role=Started ", " CRM_meta_start_delay=4000 ");
            assertThat(firstMillis(cluster, "start") - firstMillis(cluster, "probe"))
                    .isGreaterThanOrEqualTo(2000);
            assertThat(firstMillis(cluster, "monitor") - firstMillis(cluster, "start"))
                    .isGreaterThanOrEqualTo(4000);

            cluster.require("node1", "crm_attribute -t op_defaults -n timeout -v 240s && crm_resource --wait -T 30");
            awaitMonitorWith(cluster, "CRM_meta_timeout=240000");
            cluster.require("node1", "cibadmin -M -X '<op id=\"m\" timeout=\"33s\"/>' && crm_resource --wait -T 30");
            awaitMonitorWith(cluster, "CRM_meta_timeout=33000");

            assertThat(calls(cluster, "start")).hasSize(1);
            assertThat(calls(cluster, "stop")).isEmpty();
        }
    }

    @Test
    @Tag("cluster")
    void sixtyIncrementsFromThreeNodesGiveSixty() throws IOException {
        try (TestCluster cluster = TestCluster.start("increments", ClusterSpec.empty(3))) {
            // The level of the log rises when every node has announced its own.
            await().atMost(LIMIT)
                    .until(() -> cluster.bed().nodes().stream()
                            .allMatch(node -> !cluster.require(node, "attrd_updater -n warm -U value++ 2>&1")
                                    .contains("earlier version")));

            repeatOnAllNodes(cluster, "crm_attribute -N node1 -n permanent -v value++");
            repeatOnAllNodes(cluster, "crm_attribute -N node1 -l reboot -n transient -v value++");
            repeatOnAllNodes(cluster, "attrd_updater -N node1 -n updated -U value+=2");
            cluster.require("node2", "cibadmin -M -X '<cib admin_epoch=\"5\"/>'");

            for (String node : cluster.bed().nodes()) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(cluster.require(node, "cibadmin -Q"))
                                .contains(
                                        "admin_epoch=\"5\"",
                                        "name=\"permanent\" value=\"60\"",
                                        "name=\"transient\" value=\"60\"",
                                        "name=\"updated\" value=\"120\""));
            }
        }
    }

    private static void repeatOnAllNodes(TestCluster cluster, String command) {
        Executor ownThread = task -> new Thread(task).start();
        String loop = "for i in $(seq 20); do " + command + " || exit 1; done";
        CompletableFuture.allOf(cluster.bed().nodes().stream()
                        .map(node -> CompletableFuture.runAsync(() -> cluster.require(node, loop), ownThread))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
