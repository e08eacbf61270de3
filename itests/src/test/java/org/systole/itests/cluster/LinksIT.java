package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * Three nodes with IPv6 alone on one network and IPv4 on the other. While services run, a network is lost to a node,
 * then loses large packets alone, and the cluster gets another key, node by node, as the manual says.
 */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class LinksIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String FILE = "/var/lib/systole/authkeys";
    private static final String ONLY_IPV6 =
            "echo 0 > /proc/sys/net/ipv6/conf/eth0/disable_ipv6; ip -4 addr flush dev eth0";
    private static final String NEW = "fedcba9876543210fedcba9876543210fedcba98";
    private static final String DIFFERENCE = "authkeys differs between the nodes";

    private TestCluster cluster;

    @Test
    void nothingMovesWhateverIsDoneToTheLinks() throws IOException {
        try (TestCluster started =
                TestCluster.start("links", ClusterSpec.empty(3).prepare(LinksIT::twoKindsOfAddresses))) {
            cluster = started;
            IdleResources.load(cluster, 3);
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(IdleResources.started(cluster, "node1")).hasSize(3));
            List<String> before = cluster.status().views();
            aNetworkIsLostForAWhile();
            packetsOnTheFirstNetwork(1400); // a switch passes less than the devices say
            String old = Files.readString(file("node3"));

            theKeyIsChangedAsTheManualSays();
            aLargeMessageArrives();
            packetsOnTheFirstNetwork(1500);
            for (String node : cluster.bed().nodes()) {
                await().atMost(SOON)
                        .untilAsserted(
                                () -> assertThat(console(node)).contains(node + " uses keys [2], sending with 2"));
            }
            await().atMost(SOON).untilAsserted(() -> assertThat(status("node3")).doesNotContain("drops packets"));

            assertThat(cluster.status().views()).as("nobody left the view").isEqualTo(before);
            assertThat(IdleResources.started(cluster, "node3")).hasSize(3);
            aNodeWithTheOldKeyStaysOutUntilItHasTheNewOne(old);
            assertThat(console("node1") + console("node3")).doesNotContain(NEW);
        }
    }

    private void theKeyIsChangedAsTheManualSays() {
        List<String> lines = Page.of("reference/security.md").commands().stream()
                .filter(block -> block.contains("new-key"))
                .findFirst()
                .orElseThrow()
                .replace("/root/", "/var/tmp/")
                .replace("$(openssl rand -hex 20)", NEW)
                .lines()
                .toList();
        cluster.bed().nodes().forEach(node -> cluster.require(node, lines.get(1)));
        lines.stream().skip(2).forEach(step -> onEveryNode(lines.get(0) + " && " + step));
    }

    private static void twoKindsOfAddresses(Bed bed, String node) throws IOException {
        bed.exec(node, "sh", "-c", ONLY_IPV6);
        ClusterSpec.editSettings(
                bed,
                node,
                haCf -> haCf.replaceAll(
                        "(?m)^mcast .*$",
                        "mcast eth0 FF12:0::0077 3335 1 0\nmcast eth1 "
                                + bed.addresses().multicast() + " 3335 1 0"));
    }

    private void aNetworkIsLostForAWhile() {
        cluster.bed().detachPort("node3");
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(status("node3")).contains("eth0 has lost the connection between node3"));
        cluster.require("node3", "crm_attribute -n seen -v yes");
        cluster.bed().plug("node3");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(status("node3")).doesNotContain("has lost the connection between"));
    }

    /** What is larger than a packet has to reach a majority, or the change is never acknowledged. */
    private void aLargeMessageArrives() throws IOException {
        String large = "<cluster_property_set id='large'><nvpair id='large-1' name='large' value='"
                + "x".repeat(100_000) + "'/></cluster_property_set>";
        for (String node : cluster.bed().nodes()) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(status(node)).contains("eth0 drops packets of 1500 bytes"));
        }
        Files.writeString(cluster.bed().inside("node1", "/var/tmp/large.xml"), large);
        cluster.require("node1", "cibadmin -C -o crm_config -x /var/tmp/large.xml");
        cluster.require("node1", "cibadmin -D -o crm_config -X \"<cluster_property_set id='large'/>\"");
    }

    private void packetsOnTheFirstNetwork(int size) {
        for (int port = 1; port <= 3; port++) {
            Programs.require(
                    cluster.bed().onSwitch(List.of("ip", "link", "set", "p" + port, "mtu", String.valueOf(size))), "");
        }
    }

    /** While the first node has it and the others do not, all of them say so. */
    private void onEveryNode(String command) {
        cluster.require("node1", command);
        for (String node : cluster.bed().nodes()) {
            await().atMost(SOON).untilAsserted(() -> assertThat(status(node)).contains(DIFFERENCE));
        }
        cluster.require("node2", command);
        cluster.require("node3", command);
        for (String node : cluster.bed().nodes()) {
            await().atMost(SOON).untilAsserted(() -> assertThat(status(node)).doesNotContain(DIFFERENCE));
        }
    }

    private void aNodeWithTheOldKeyStaysOutUntilItHasTheNewOne(String old) throws IOException {
        String current = Files.readString(file("node3"));
        cluster.bed().killJvm("node3");
        await().atMost(SOON).until(() -> !cluster.status().online("node1").contains("node3"));
        Files.writeString(file("node3"), old);
        cluster.bed().startNode("node3");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(console("node3"))
                        .contains("are encrypted with key number 2, which this node does not have (it has [1]"));
        assertThat(cluster.status().online("node1")).doesNotContain("node3");

        Files.writeString(file("node3"), current);
        await().atMost(SOON).until(() -> cluster.status().online("node1").contains("node3"));
    }

    private Path file(String node) {
        return cluster.bed().inside(node, FILE);
    }

    private String status(String node) {
        return cluster.bed().exec(node, "systole", "status").output();
    }

    private String console(String node) throws IOException {
        return Files.readString(cluster.bed().nodeProcess(node).orElseThrow().console());
    }
}
