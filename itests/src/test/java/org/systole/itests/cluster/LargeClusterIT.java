package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** So many nodes that most of them do not hear each other's keepalives. */
@Tag("cluster")
@Tag("exclusive")
@Tag("soak")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LargeClusterIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration MANY_DEADTIMES = Duration.ofSeconds(15);

    private TestCluster cluster;

    @Test
    void everyPartKnowsItsMembersAndAllFindEachOtherAgain() throws IOException {
        try (TestCluster started = TestCluster.start("large", ClusterSpec.empty(9))) {
            cluster = started;
            List<String> all = cluster.bed().nodes();
            await().atMost(SOON)
                    .until(() -> all.stream()
                            .allMatch(node -> !said(node, "The console is at").isEmpty()));
            allAreOnlineAndStay(all);

            // Of four parts one at least has none of the three lookouts.
            List<List<String>> parts =
                    List.of(all.subList(0, 2), all.subList(2, 4), all.subList(4, 6), all.subList(6, 9));
            cluster.bed().split(parts);
            parts.forEach(this::see);
            cluster.bed().heal();
            allAreOnlineAndStay(all);

            cluster.bed().pause("node5");
            see(all.stream().filter(node -> !node.equals("node5")).toList());
            cluster.bed().resume("node5");
            allAreOnlineAndStay(all);

            cluster.bed().powerCut("node1");
            allAreOnlineAndStay(all.subList(1, 9));
        }
    }

    @Test
    void heartbeatsOfTwoNetworksGoToTheLookoutsUntilSomethingIsAmiss() throws IOException {
        try (TestCluster started = TestCluster.start("lookouts", NetworksIT.twoNetworks(9, false))) {
            cluster = started;
            List<String> all = cluster.bed().nodes();
            allAreOnlineAndStay(all);
            List<String> before = cluster.status().views();
            String victim = await().atMost(SOON)
                    .until(this::resting, nodes -> nodes.size() == 6)
                    .get(0);

            cluster.bed().detachPort(victim);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(all)
                            .allSatisfy(node -> assertThat(status(node)).contains("messages use another network")));
            cluster.require(victim, "crm_attribute -n seen -v yes");
            // An outage shorter than deadtime counts as a pause, which delays the early detection checked below.
            await().during(NetworksIT.DEADTIME.plusSeconds(2))
                    .atMost(SOON)
                    .untilAsserted(() -> assertThat(cluster.status().views()).isEqualTo(before));
            cluster.bed().plug(victim);
            await().atMost(SOON).until(this::resting, nodes -> nodes.size() == 6);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(all)
                            .allSatisfy(node -> assertThat(status(node))
                                    .doesNotContain("has lost the connection between", "large")));
            assertThat(cluster.status().views()).as("nobody left the view").isEqualTo(before);

            cluster.bed().powerCut(victim);
            List<String> others =
                    all.stream().filter(node -> !node.equals(victim)).toList();
            see(others);
            assertThat(others)
                    .anySatisfy(node -> assertThat(said(node, "SY-1101")).contains("considers " + victim + " lost"));
        }
    }

    /** Nodes that send less than half as many datagrams as the most talkative one, within two seconds. */
    private List<String> resting() {
        Map<String, Long> before = datagrams();
        await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
        Map<String, Long> sent = datagrams();
        sent.replaceAll((node, count) -> count - before.get(node));
        long most = Collections.max(sent.values());
        return sent.keySet().stream().filter(node -> 2 * sent.get(node) < most).toList();
    }

    private Map<String, Long> datagrams() {
        Map<String, Long> sent = new TreeMap<>();
        for (String node : cluster.bed().nodes()) {
            String count = cluster.require(node, "awk '/^Udp: [0-9]/ {print $5}' /proc/net/snmp");
            sent.put(node, Long.valueOf(count.strip()));
        }
        return sent;
    }

    /** It ends with 1 as long as there is something to look at. */
    private String status(String node) {
        return cluster.bed().exec(node, "systole", "status").output();
    }

    private void allAreOnlineAndStay(List<String> nodes) throws IOException {
        see(nodes);
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.status().online(nodes.get(0))).hasSameElementsAs(nodes));
        List<String> before = cluster.status().views();
        await().during(MANY_DEADTIMES)
                .atMost(MANY_DEADTIMES.multipliedBy(2))
                .untilAsserted(() -> assertThat(cluster.status().views()).isEqualTo(before));
    }

    private void see(List<String> part) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(part)
                        .allSatisfy(node -> assertThat(said(node, " sees [")).contains(" sees " + part)));
    }

    /** The last line with this in it; empty if there is none. */
    private String said(String node, String words) {
        return cluster.console(node).stream()
                .filter(line -> line.contains(words))
                .reduce("", (earlier, later) -> later);
    }
}
