package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/**
 * Three nodes on two networks. Whichever of the two is lost to a node, nothing moves and it is said; a node that loses
 * its power is given up long before {@code deadtime}, which is long here so that one is not taken for the other.
 */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class NetworksIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    static final Duration DEADTIME = Duration.ofSeconds(12);
    private static final String TOLD = "/var/tmp/told";
    private static final String PROGRAM = "/etc/systole/tell";

    private TestCluster cluster;

    @ParameterizedTest
    @ValueSource(strings = {"mcast", "ucast"})
    void eitherNetworkMayBeLostAndADeadNodeIsNoticedSoon(String medium) throws IOException {
        try (TestCluster started = TestCluster.start("networks-" + medium, twoNetworks(3, medium.equals("mcast")))) {
            cluster = started;
            tellInAFile();
            IdleResources.load(cluster, 3);
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(IdleResources.started(cluster, "node1")).hasSize(3));
            List<String> before = cluster.status().views();

            Bed bed = cluster.bed();
            bed.detachSecondPort("node3");
            String second = "the network of " + bed.addresses().management(1);
            assertLostAndFound(medium.equals("mcast") ? "eth1" : second, "another network still connects them");
            bed.detachPort("node3");
            String first = "the network of " + bed.addresses().node(1);
            assertLostAndFound(medium.equals("mcast") ? "eth0" : first, "messages use another network");

            assertThat(cluster.status().views()).as("nobody left the view").isEqualTo(before);
            assertThat(IdleResources.started(cluster, "node3")).hasSize(3);
            loseANode();
        }
    }

    static ClusterSpec twoNetworks(int nodes, boolean multicast) {
        return (multicast ? Medium.TWO_MCAST : Medium.TWO_UCAST)
                .spec(nodes)
                .withSettings("deadtime " + DEADTIME.toSeconds());
    }

    private void tellInAFile() throws IOException {
        for (String node : cluster.bed().nodes()) {
            cluster.require(
                    node,
                    "printf '#!/bin/sh\\necho \"$SYSTOLE_EVENT_KIND $SYSTOLE_EVENT_TITLE\" >> " + TOLD + "\\n' > "
                            + PROGRAM + "; chmod 700 " + PROGRAM);
        }
        cluster.configure(
                "alerts",
                "<alert id='tell' path='command'><instance_attributes id='t'><nvpair id='t-p' name='program' value='"
                        + PROGRAM + "'/></instance_attributes></alert>");
    }

    /** Both ends show it, people are told, and the node takes part for longer than it would be waited for. */
    private void assertLostAndFound(String network, String consequence) {
        long lost = System.nanoTime();
        for (String node : cluster.bed().nodes()) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(status(node))
                            .contains(network + " has lost the connection between " + node, consequence));
        }
        await().atMost(SOON).untilAsserted(() -> assertThat(told()).contains("network.lost " + network));
        while (System.nanoTime() - lost < DEADTIME.plusSeconds(3).toNanos()) {
            cluster.require("node3", "crm_attribute -n seen -v " + System.nanoTime());
        }
        cluster.bed().plug("node3");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(status("node1")).doesNotContain("has lost the connection between"));
        await().atMost(SOON).untilAsserted(() -> assertThat(told()).contains("network.back " + network));
    }

    /** It ends with 1 as long as there is something to look at. */
    private String status(String node) {
        return cluster.bed().exec(node, "systole", "status").output();
    }

    private String told() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String node : cluster.bed().nodes()) {
            if (Files.exists(cluster.bed().inside(node, TOLD))) {
                all.append(Files.readString(cluster.bed().inside(node, TOLD)));
            }
        }
        return all.toString();
    }

    private void loseANode() {
        await("all networks are trusted again").pollDelay(Duration.ofSeconds(6)).until(() -> true);
        long cut = System.nanoTime();
        cluster.bed().powerCut("node3");
        await().atMost(SOON).until(() -> !cluster.status().online("node1").contains("node3"));
        Duration took = Duration.ofNanos(System.nanoTime() - cut);
        System.out.println("a node without power was given up after " + took.toMillis() + " ms");
        assertThat(took).isLessThan(DEADTIME.dividedBy(2));
    }
}
