package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** Starts with a missing network, and ports or multicast that a firewall blocks. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ClusterNetworkIT {
    private TestCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeStartsWithTheSecondNetworkAndLaterReliesOnTheFirst(boolean multicast) throws Exception {
        cluster = TestCluster.start("second-network-" + multicast, spec(multicast, 2), SystoleStack::new);

        restart("node3", () -> cluster.require("node3", "ip link set eth0 down"));
        awaitStatus("has lost the connection");
        cluster.require("node3", "ip link set eth0 up");
        awaitStatus("HEALTHY");
        cluster.require("node3", "ip link set eth1 down");
        cluster.require("node3", "crm_resource -r service --move -N node3");

        cluster.awaitService("node3");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void theServiceStartsWhenItsNetworkComesUpAfterAllNodes() throws Exception {
        cluster = TestCluster.start("late-network", spec(false, 2), SystoleStack::new);
        cluster.onEachNode(cluster.stack()::stop);
        cluster.onEachNode(node -> cluster.require(node, "ip link set eth0 down; ip address flush eth0"));
        cluster.onEachNode(cluster::startSoftware);
        cluster.awaitSettled();

        Bed bed = cluster.bed();
        cluster.onEachNode(node -> cluster.require(
                node,
                "ip address add " + bed.addresses().node(bed.number(node)) + "/24 dev eth0; ip link set eth0 up"));

        cluster.awaitService("node.");
        awaitStatus("HEALTHY");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aClusterPortThatIsBlockedOnOneNetworkIsAProblem() throws Exception {
        cluster = TestCluster.start("blocked-port", spec(false, 2), SystoleStack::new);
        awaitStatus("HEALTHY");
        LinkCuts firewall = new LinkCuts(cluster.bed());

        firewall.matching(LinkCuts.onNetwork(0) + " udp dport " + NetworkLayout.PORT, (from, to) -> to == 3);
        awaitStatus("delivers heartbeats from node1, node2, but nothing to UDP port 3335");

        firewall.matching("", (from, to) -> false);
        awaitStatus("HEALTHY");
    }

    @Test
    void aNodeThatReceivesNoMulticastIsAProblem() throws Exception {
        cluster = TestCluster.start("no-multicast", spec(true, 1), SystoleStack::new);
        awaitStatus("HEALTHY");

        cluster.require(
                "node3",
                "nft add table ip t; nft add chain ip t i '{type filter hook input priority 0;}';"
                        + " nft add rule ip t i ip daddr 224.0.0.0/4 drop");
        awaitStatus("delivers no multicast");

        cluster.require("node3", "nft delete table ip t");
        awaitStatus("HEALTHY");
        assertThat(cluster.fencings()).isEmpty();
    }

    private static ClusterSpec spec(boolean multicast, int networks) {
        return ClusterSpec.ofNodes(3).withNetwork(new NetworkLayout(multicast, networks, false));
    }

    private void restart(String node, Runnable whileStopped) {
        cluster.stack().stop(node);
        whileStopped.run();
        cluster.startSoftware(node);
        cluster.awaitSettled();
    }

    private void awaitStatus(String text) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.run("node1", "systole status").text())
                                .contains(text));
    }
}
