package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.FullDisk;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** Nodes start, catch up and take over while their disks stay full. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FullDiskRestartIT {
    private static final String BASE = "/var/lib/systole";

    @Test
    void aNodeWithoutBlocksOrInodesRestartsAndCatchesUpItsFilesLater() throws IOException {
        try (TestCluster cluster = TestCluster.start(
                "full-disk-restart", ClusterSpec.of(Layout.ONE_NODE).withSmallDisks())) {
            FullDisk disk = new FullDisk(cluster);
            String node = cluster.members().get(0);
            cluster.stopSoftware(node);
            // The test bed's small disk holds only var.
            cluster.require(node, "cd " + BASE + "; cp -a run var/run; mount --bind var/run run");
            disk.fillWithInodes(node);

            cluster.startSoftware(node);
            cluster.awaitService(node);
            awaitOutput(cluster, node, "systole status", "var is full");
            disk.makeLargeChanges(node, 30);
            cluster.require(node, "crm_attribute -N " + node + " -n note -v while-full");
            assertThat(cluster.require(node, "ls /run/systole-overflow" + BASE + "/run/active"))
                    .contains(".xml");
            cluster.stopSoftware(node);
            cluster.startSoftware(node);
            cluster.awaitService(node);
            cluster.require(node, "crm_attribute -N " + node + " -n second -v while-full");

            disk.clean(node);
            awaitOutput(cluster, node, "grep -c while-full " + BASE + "/var/cib.xml", "2");
            awaitOutput(cluster, node, "cat " + BASE + "/var/log/systole.log", "so the bundle cache is in");
            awaitOutput(cluster, node, "systole status | grep -c 'is full\\|inodes\\|reserve'", "0");
        }
    }

    @Test
    void aPairWithFullDisksFailsOverAndReunitesAfterAPowerCut() throws IOException {
        try (TestCluster cluster =
                TestCluster.start("full-disk-pair", ClusterSpec.of(Layout.PAIR).withSmallDisks())) {
            FullDisk disk = new FullDisk(cluster);
            cluster.awaitSettled();
            cluster.onEachNode(disk::fill);

            cluster.cutPower("node2");
            cluster.awaitService("node1");
            // More than the leader keeps, so that node2 needs a snapshot.
            disk.makeLargeChanges("node1", 200);
            cluster.require("node1", "crm_attribute -N node1 -n note -v alone");
            cluster.restorePower("node2");
            cluster.startSoftware("node2");
            cluster.awaitSettled();

            awaitOutput(cluster, "node2", "crm_attribute -N node1 -n note -G", "alone");
            assertThat(cluster.require("node2", "df --output=avail " + BASE + "/var | tail -1")
                            .strip())
                    .isEqualTo("0");
            assertThat(cluster.fencings()).containsOnly("node2");
            cluster.stopSoftware("node1");
            cluster.awaitService("node2");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private static void awaitOutput(TestCluster cluster, String node, String script, String expected) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(cluster.run(node, script).output()).contains(expected));
    }
}
