package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.FullDisk;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** An idle cluster does not call a loss survived when a disk, a fence device or fencing itself is missing. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class FailoverEvidenceIT {
    private static final Duration ABOUT_A_MINUTE = Duration.ofSeconds(80);

    private static ClusterSpec pair() {
        return ClusterSpec.of(Layout.PAIR).withSettings("deadtime 6");
    }

    private static void expect(TestCluster cluster, String... texts) {
        await().atMost(ABOUT_A_MINUTE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            for (String node : cluster.members()) {
                assertThat(cluster.run(node, "systole status").text()).contains(texts);
            }
        });
    }

    @Test
    void aNodeThatCannotWriteIsNamedAndLeavesItsPeerOn() throws Exception {
        try (TestCluster cluster = TestCluster.start("failed-disk", pair().withSmallDisks())) {
            cluster.awaitService("node2");
            expect(cluster, "HEALTHY");

            String state = cluster.stack().stateDirectory();
            FrozenDirectory frozen = FrozenDirectory.freeze(cluster.bed(), "node1", state);
            try (frozen) {
                await().atMost(ABOUT_A_MINUTE)
                        .pollInterval(Duration.ofSeconds(2))
                        .untilAsserted(() -> assertThat(
                                        cluster.run("node2", "systole status").text())
                                .contains("disk-failed:node1", "has not finished"));
            }
            expect(cluster, "HEALTHY");

            cluster.require("node1", "mount -o remount,abort " + state);
            expect(cluster, "DEGRADED", "disk-failed:node1", "of node2 is not survived", "of node1 is survived");

            cluster.bed().split(List.of(List.of("node2"), List.of("node1")));
            await().atMost(TestCluster.LIMIT)
                    .until(() -> cluster.device().commands("node1").stream().anyMatch(c -> c.contains("off")));
            assertThat(cluster.device().commands("node2")).isEmpty();
            cluster.awaitService("node2");
        }
    }

    @Test
    void aFullDiskHasNotFailed() throws IOException {
        try (TestCluster cluster = TestCluster.start("full-not-failed", pair().withSmallDisks())) {
            cluster.awaitService("node2");
            expect(cluster, "HEALTHY");
            new FullDisk(cluster).fill("node1");

            cluster.cutPower("node2");

            cluster.awaitService("node1");
            assertThat(cluster.run("node1", "systole status").text()).doesNotContain("disk-failed");
        }
    }

    @Test
    void aDeviceWithoutAMonitorIsNamedWhenItFailsOrReadsARunningNodeAsOff() throws IOException {
        try (TestCluster cluster = TestCluster.start("dead-device", pair())) {
            cluster.awaitService("node2");
            expect(cluster, "HEALTHY");

            cluster.device().setReachable(false);
            expect(cluster, "of node1 is not survived", "of node2 is not survived", "power failed its device check");

            cluster.device().markOff("node2");
            cluster.device().setReachable(true);
            expect(cluster, "of node1 is survived", "node2 is running, but its outlet reads as off at power");

            cluster.device().markOn("node2");
            expect(cluster, "HEALTHY");
        }
    }

    @Test
    void aLocalFileSystemWithoutFencingIsAProblemThatCanBeAcknowledged() throws IOException {
        ClusterSpec spec = ClusterSpec.ofNodes(3).withFencing(Fencing.NONE).withSettings("deadtime 6");
        try (TestCluster cluster = TestCluster.start("unfenced-mount", spec)) {
            cluster.awaitService("node2");
            String risk = "of node2 is at risk: fencing is disabled, so disk would be mounted twice";
            expect(cluster, "DEGRADED (1 problem)", "unfenced-mount:disk", risk);

            cluster.require("node1", "systole acknowledge unfenced-mount:disk");
            expect(cluster, "HEALTHY", risk);
        }
    }
}
