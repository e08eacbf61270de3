package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** A site's own fence agent, whose kind Systole does not know, judged by its call log and the kernel's mount table. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class UndeclaredFenceAgentIT {
    /** Several times the dwell of the device, after which an {@code on} would follow. */
    private static final Duration PAST_DWELL = Duration.ofSeconds(5);

    private static final String AGENT = """
            #!/bin/sh
            input=$(cat)
            printf '%%s\\n' "$input" | sed -En 's/^action=(on|off|reboot)$/\\1/p' >> /var/tmp/site-calls
            printf '%%s\\n' "$input" | %s /usr/local/sbin/fence_relay
            """;

    @Test
    void aNodeThatTheAgentHasBlockedStaysBlockedWhileItsMachineRuns() throws Exception {
        try (TestCluster cluster = TestCluster.start("undeclared-firewall", ClusterSpec.ofNodes(3));
                RelayedFenceDevice firewall = new RelayedFenceDevice(
                        cluster.bed(), "firewall", cluster.bed()::detachPort, cluster.bed()::plug)) {
            Bed bed = cluster.bed();
            // Like fence_aws_vpc_net, it declares reboot and executes it as off.
            useAgent(cluster, "sed s/^action=reboot/action=off/ | RELAY_CHANNEL=firewall");
            long machine = bed.pid1("node2").orElseThrow();

            bed.pause("node2");
            await().atMost(TestCluster.LIMIT).until(() -> hasMount(bed, "node1"));

            await().during(PAST_DWELL)
                    .atMost(PAST_DWELL.multipliedBy(4))
                    .untilAsserted(() -> assertThat(calls(cluster)).containsExactly("reboot"));
            assertThat(firewall.commands("node2")).containsExactly("off");
            assertThat(bed.pid1("node2")).hasValue(machine);
            assertThat(hasMount(bed, "node2")).as("the mount of node2").isTrue();
            assertThat(cluster.run("node1", "stonith_admin --unfence node2").text())
                    .contains("--rebooted");
            assertThat(calls(cluster)).containsExactly("reboot");
        }
    }

    @Test
    void aPairFailsOverByThePowerAgentsOwnReboot() throws Exception {
        try (TestCluster cluster = TestCluster.start("undeclared-power", ClusterSpec.of(Layout.PAIR))) {
            Bed bed = cluster.bed();
            useAgent(cluster, "");
            String remedy = "systole stonith meta site fencing-kind=power";
            assertThat(cluster.run("node1", "crm_verify -LV").text()).contains(remedy);
            assertThat(cluster.run("node1", "systole diagnose").text()).contains(remedy);
            long machine = bed.pid1("node2").orElseThrow();

            bed.pause("node2");
            cluster.awaitService("node1");
            cluster.status().awaitAllOnline();

            assertThat(calls(cluster)).containsExactly("reboot");
            assertThat(bed.pid1("node2").orElseThrow()).isNotEqualTo(machine);
            assertThat(hasMount(bed, "node1")).isTrue();
            assertThat(hasMount(bed, "node2")).isFalse();
            assertThat(cluster.ranTwice()).isFalse();

            cluster.require("node1", remedy);
            assertThat(cluster.run("node1", "systole diagnose").text()).doesNotContain("fencing-kind");
        }
    }

    /** Replaces the fixture's power switch by the agent, which passes its input through the filter. */
    private static void useAgent(TestCluster cluster, String filter) {
        cluster.onEachNode(node -> {
            Files.writeString(cluster.bed().inside(node, "/var/tmp/fence_site"), AGENT.formatted(filter));
            cluster.require(node, "touch /var/tmp/site-calls; install /var/tmp/fence_site /usr/sbin");
            await().atMost(TestCluster.LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> cluster.run(node, "crm_resource --show-metadata stonith:fence_site")
                            .output()
                            .contains("missing_as_off"));
        });
        cluster.require(
                "node1",
                "systole stonith create site fence_site dwell=1 'pcmk_host_map=node1:plug-node1;node2:plug-node2';"
                        + " cibadmin --delete --xml-text '<primitive id=\"power\"/>'");
        cluster.awaitSettled();
    }

    private static List<String> calls(TestCluster cluster) throws IOException {
        List<String> calls = new ArrayList<>();
        for (String node : cluster.members()) {
            calls.addAll(Files.readAllLines(cluster.bed().inside(node, "/var/tmp/site-calls")));
        }
        return calls;
    }

    private static boolean hasMount(Bed bed, String node) throws IOException {
        return Files.readString(Path.of("/proc/" + bed.pid1(node).orElseThrow() + "/mountinfo"))
                .contains(" /san/0 ");
    }
}
