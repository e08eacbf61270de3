package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import org.systole.testbed.Bed;

/** Nodes that feed a watchdog each. A file stands in for the device, and resets nothing. */
record FedCluster(PlainCluster cluster, Bed bed) implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);
    static final Duration DEADTIME = Duration.ofSeconds(3);

    /** What the manual has the others wait beside the watchdog's own timeout. */
    static final Duration COUNTED_ON = DEADTIME.multipliedBy(2).plusSeconds(5);

    private static final String WATCHDOG = "/var/lib/systole/watchdog";

    /** How the nodes talk. */
    enum Medium {
        MCAST,
        UCAST,
        TWO_MCAST,
        TWO_UCAST;

        int networks() {
            return this == MCAST || this == UCAST ? 1 : 2;
        }

        private String settings(Bed bed, String haCf) {
            if (this != UCAST) {
                return this == MCAST ? haCf : NetworksIT.twoNetworks(bed, haCf, this == TWO_MCAST);
            }
            StringBuilder lines = new StringBuilder(haCf.replaceAll("(?m)^mcast .*\n", ""));
            bed.nodes()
                    .forEach(
                            node -> lines.append("ucast eth0 " + bed.addresses().node(bed.number(node)) + "\n"));
            return lines.toString();
        }
    }

    /** The view has them in the order of their names. */
    static FedCluster start(String name, int nodes, Medium medium) throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        String own = "deadtime " + DEADTIME.toSeconds() + "\nwatchdog " + WATCHDOG + " 10\n";
        PlainCluster cluster = PlainCluster.startInTurn(
                name,
                nodes,
                (bed, haCf) -> medium.settings(bed, haCf).replaceAll("(?m)^deadtime .*\n", "") + own,
                base -> Files.createFile(base.resolve("watchdog")));
        return new FedCluster(cluster, cluster.bed());
    }

    void countOnWatchdogs() {
        cluster.ask("node1", "crm_attribute -n stonith-watchdog-timeout -v -1");
    }

    void starvesInTime(String node, Instant cut) throws IOException {
        await(node + " is not fed")
                .atMost(SOON)
                .until(() -> fedAt(node).plus(DEADTIME).isBefore(Instant.now()));
        assertThat(Duration.between(cut, fedAt(node))).as("%s fed on", node).isLessThan(COUNTED_ON);
    }

    void allFeed() {
        feedTogether(bed.nodes());
    }

    /** These hold each other for online and nobody else, and each is fed. */
    void feedTogether(Collection<String> nodes) {
        await().atMost(SOON).untilAsserted(() -> assertThat(nodes)
                .allSatisfy(node -> assertThat(cluster.online(node)).hasSameElementsAs(nodes)));
        nodes.forEach(this::feeds);
    }

    void feeds(String node) {
        Instant asked = Instant.now();
        await(node + " is fed").atMost(SOON).until(() -> fedAt(node).isAfter(asked));
    }

    private Instant fedAt(String node) throws IOException {
        return Files.getLastModifiedTime(bed.inside(node, WATCHDOG)).toInstant();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
