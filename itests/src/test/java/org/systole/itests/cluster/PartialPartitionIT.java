package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.watch.Watcher;

/** Links between single nodes break in the switch, while every node can still be reached through others. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class PartialPartitionIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Without a relay, a node is lost within this time. */
    private static final Duration OBSERVED = WatchdogFiles.DEADTIME.multipliedBy(2);

    private static String status(Bed bed, String node) {
        return bed.exec(node, "systole", "status").output();
    }

    private static void awaitStatus(Bed bed, String node, String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(status(bed, node)).contains(text));
    }

    private static void viewsStay(TestCluster cluster, List<String> views, Duration time) {
        await().during(time).atMost(LIMIT).until(() -> cluster.status().views().equals(views));
    }

    private static void allWriteAndFeed(TestCluster cluster) {
        cluster.bed().nodes().forEach(node -> cluster.require(node, "crm_attribute -n writer -v " + node));
        new WatchdogFiles(cluster).awaitAllFed();
    }

    @Test
    @Tag("gate")
    void aBrokenLinkCostsNoNodeWithWatchdogFencing() throws IOException {
        try (TestCluster cluster = TestCluster.start("broken-link", WatchdogFiles.spec(3, Medium.MCAST))) {
            WatchdogFiles watchdogs = new WatchdogFiles(cluster);
            watchdogs.enableFencing();
            List<String> views = cluster.status().views();

            new LinkCuts(cluster.bed()).between("node1", "node2");

            viewsStay(cluster, views, OBSERVED);
            allWriteAndFeed(cluster);
            awaitStatus(
                    cluster.bed(),
                    "node3",
                    "between node1 and node2 is broken; their messages are relayed through node3");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MCAST", "UCAST"})
    void aLinkCarriesOneWayFlapsAndHeals(Medium medium) throws IOException {
        try (TestCluster cluster = TestCluster.start("flapping-link-" + medium, WatchdogFiles.spec(3, medium))) {
            WatchdogFiles watchdogs = new WatchdogFiles(cluster);
            watchdogs.enableFencing();
            List<String> views = cluster.status().views();
            LinkCuts cuts = new LinkCuts(cluster.bed());

            cuts.only((from, to) -> from == 1 && to == 3);
            viewsStay(cluster, views, OBSERVED);
            allWriteAndFeed(cluster);
            for (int millis : List.of(300, 1200, 2500, 4000)) {
                cuts.heal();
                viewsStay(cluster, views, Duration.ofMillis(millis));
                cuts.between("node1", "node3");
                viewsStay(cluster, views, Duration.ofMillis(millis));
            }
            awaitStatus(cluster.bed(), "node2", "between node1 and node3 is broken");
            allWriteAndFeed(cluster);
            cuts.heal();

            await().atMost(LIMIT).until(() -> !status(cluster.bed(), "node2").contains("is broken"));
            assertThat(cluster.status().views()).isEqualTo(views);
            assertThat(cluster.bed().nodes())
                    .allSatisfy(node -> assertThat(cluster.console(node)).noneMatch(line -> line.contains("replay")));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MCAST", "UCAST"})
    void aNodeStartsAndJoinsWhileItsLinkToTheCoordinatorIsBroken(Medium medium) throws IOException {
        try (TestCluster cluster = TestCluster.start("join-by-relay-" + medium, WatchdogFiles.spec(3, medium))) {
            WatchdogFiles watchdogs = new WatchdogFiles(cluster);
            cluster.bed().killJvm("node3");
            watchdogs.awaitOnlineAndFed(List.of("node1", "node2"));
            new LinkCuts(cluster.bed()).between("node1", "node3");

            cluster.bed().startNode("node3");

            watchdogs.awaitAllFed();
            allWriteAndFeed(cluster);
        }
    }

    @Test
    void aBridgeAndARingInterruptNoServiceAndAFailureIsStillRecovered() throws IOException {
        ClusterSpec spec = ClusterSpec.ofExample(5)
                .withNetwork(new NetworkLayout(true, 2, false))
                .withSettings("physical");
        try (TestCluster started = TestCluster.start("ring", spec)) {
            StoryCluster cluster = started.example();
            Bed bed = cluster.bed();
            LinkCuts cuts = new LinkCuts(bed);

            awaitStatus(bed, "node1", "HEALTHY   online 5/5");
            Map<Integer, String> served = await().atMost(LIMIT).until(cluster::served, all -> all.size() == 4);
            await().atMost(LIMIT)
                    .until(() -> served.keySet().stream()
                            .allMatch(group -> cluster.watcher()
                                    .holder(cluster.daemon(group))
                                    .isPresent()));
            List<Watcher.Change> changes = cluster.watcher().changes();

            cuts.only((from, to) -> (from == 1 || to == 1) && from != 2 && to != 2);
            awaitStatus(bed, "node3", "between node1 and node5 is broken; their messages are relayed through node2");
            cuts.only((from, to) -> List.of(2, 3).contains(Math.abs(from - to)));
            awaitStatus(bed, "node1", "between node2 and node4 is broken");
            await().during(OBSERVED)
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(cluster.watcher().changes()).isEqualTo(changes));
            assertThat(status(bed, "node1")).doesNotContain("another network");
            assertThat(cluster.power().journal())
                    .noneMatch(entry -> entry.text().startsWith("off"));

            String victim = served.get(1);
            bed.powerCut(victim);

            await().atMost(LIMIT)
                    .until(() -> cluster.serving(1).filter(node -> !node.equals(victim)), Optional::isPresent);
            assertThat(cluster.power().journal())
                    .filteredOn(entry -> entry.text().startsWith("off"))
                    .hasSize(1);
            await().atMost(LIMIT).until(() -> cluster.served().size() == 4);
            assertThat(cluster.doublings()).isEmpty();
        }
    }
}
