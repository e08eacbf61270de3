package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NodeMachine;
import org.systole.itests.fixture.TestCluster;

/** Observes when the nodes feed their watchdogs. A plain file replaces each device, so no machine is reset. */
record WatchdogFiles(TestCluster cluster) {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final Duration DEADTIME = Duration.ofSeconds(3);

    /** How long the other nodes wait in addition to the watchdog's timeout, according to the manual. */
    static final Duration MARGIN = DEADTIME.multipliedBy(2).plusSeconds(5);

    static ClusterSpec spec(int nodes, Medium medium) {
        return medium.spec(nodes)
                .withSettings("deadtime " + DEADTIME.toSeconds(), "watchdog " + NodeMachine.WATCHDOG + " 10")
                .withFile("watchdog", "")
                .startingInOrder();
    }

    void enableFencing() {
        cluster.require("node1", "crm_attribute -n stonith-watchdog-timeout -v -1");
    }

    void assertFeedingStopsInTime(String node, Instant cut) throws IOException {
        await(node + " stops feeding its watchdog")
                .atMost(LIMIT)
                .until(() -> fedAt(node).plus(DEADTIME).isBefore(Instant.now()));
        assertThat(Duration.between(cut, fedAt(node)))
                .as("how long %s kept feeding its watchdog", node)
                .isLessThan(MARGIN);
    }

    void awaitAllFed() {
        awaitOnlineAndFed(cluster.members());
    }

    /** Waits until these nodes show exactly each other as online, and each feeds its watchdog. */
    void awaitOnlineAndFed(Collection<String> nodes) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node ->
                                assertThat(cluster.status().online(node)).hasSameElementsAs(nodes)));
        nodes.forEach(this::awaitFed);
    }

    void awaitFed(String node) {
        Instant start = Instant.now();
        await(node + " feeds its watchdog")
                .atMost(LIMIT)
                .until(() -> fedAt(node).isAfter(start));
    }

    private Instant fedAt(String node) throws IOException {
        return Files.getLastModifiedTime(cluster.bed().inside(node, NodeMachine.WATCHDOG))
                .toInstant();
    }
}
