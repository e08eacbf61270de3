package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.Shared;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** A node is scraped all the time while the cluster loses quorum and regains it. */
@Tag("cluster")
@Tag("gate")
class MetricsIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration EVERY = Duration.ofMillis(500);
    private static final int LOOKS_WITHOUT_QUORUM = 6;

    private static final String RESOURCES = """
            <group id="server0">%s%s</group><group id="server1">%s%s</group>
            <primitive id="power" class="stonith" type="fence_relay"><instance_attributes id="power-a">
              <nvpair id="power-map" name="pcmk_host_map" value="node1:plug-node1;node2:plug-node2;node3:plug-node3"/>
            </instance_attributes></primitive>""".formatted(
            marker("server0_address"), marker("server0_daemon"), marker("server1_address"), marker("server1_daemon"));

    /** Every series that was there once. */
    private final Set<String> seen = new TreeSet<>();

    private static String marker(String id) {
        return "<primitive id='" + id + "' class='ocf' provider='test' type='Marker'><operations><op id='" + id
                + "-m' name='monitor' interval='5s'/></operations></primitive>";
    }

    private static Programs.Ended ask(Bed bed, String path) {
        return bed.exec(LIMIT, "node1", "curl", "-sS", "-m", "10", "http://127.0.0.1:9664" + path);
    }

    private static int status(Bed bed, String path) {
        return Integer.parseInt(bed.exec(
                        LIMIT,
                        "node1",
                        "curl",
                        "-s",
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "http://127.0.0.1:9664" + path)
                .output());
    }

    /** Scrapes once: everything that was there before is there again. */
    private boolean says(Bed bed, String line) {
        Programs.Ended scraped = ask(bed, "/metrics");
        assertThat(scraped.exit()).as(scraped.text()).isZero();
        Set<String> series = scraped.output()
                .lines()
                .filter(l -> !l.startsWith("#"))
                .map(MetricsIT::lasting)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(series).containsAll(seen);
        seen.addAll(series);
        return scraped.output().contains("\n" + line + "\n");
    }

    /** Without the value, and without what the exporter's labels say of the moment. */
    private static String lasting(String line) {
        String series = line.substring(0, line.lastIndexOf(' '));
        if (series.startsWith("ha_cluster_pacemaker_resources")) {
            return series.replaceAll("(node|role)=\"[^\"]*\",", "");
        }
        return series.startsWith("ha_cluster_pacemaker_node_attributes") ? "" : series;
    }

    private void awaitSaid(Bed bed, String line) throws InterruptedException {
        assertThat(StoryCluster.await(TestCluster.LONG_LIMIT, EVERY, () -> says(bed, line)))
                .as(line)
                .isTrue();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void noSeriesDisappearsAndNoScrapeFails(@Shared TestCluster cluster) throws InterruptedException, IOException {
        Bed bed = cluster.bed();
        RelayedFenceDevice device = new RelayedFenceDevice(bed, bed::powerCut, bed::boot);
        try (device) {
            cluster.require("node1", "crm_attribute -n no-quorum-policy -v freeze");
            cluster.configure("resources", RESOURCES);
            cluster.require("node1", "crm_resource --wait");
            assertThat(StoryCluster.await(
                            TestCluster.LONG_LIMIT,
                            EVERY,
                            () -> ask(bed, "/health/ready").exit() == 0))
                    .as("the port is opened")
                    .isTrue();
            awaitSaid(bed, "ha_cluster_corosync_quorate 1.0");

            // Nobody has a majority, so nobody is fenced.
            bed.split(List.of(List.of("node1"), List.of("node2"), List.of("node3")));
            awaitSaid(bed, "ha_cluster_corosync_quorate 0.0");
            for (int look = 0; look < LOOKS_WITHOUT_QUORUM; look++) {
                assertThat(says(bed, "systole_quorum_margin -1.0")).isTrue();
            }
            assertThat(status(bed, "/health/live")).isEqualTo(200);
            assertThat(status(bed, "/health/ready")).isEqualTo(503);

            bed.heal();
            awaitSaid(bed, "ha_cluster_corosync_quorate 1.0");
            assertThat(StoryCluster.await(
                            TestCluster.LONG_LIMIT,
                            EVERY,
                            () -> says(bed, "systole_resource_running{resource=\"server1_address\"} 1.0")))
                    .isTrue();
            cluster.status().awaitAllOnline();
            cluster.configure("resources", "");
        }
    }
}
