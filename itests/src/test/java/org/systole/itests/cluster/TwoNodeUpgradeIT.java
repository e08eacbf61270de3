package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** A two-node cluster of a released version is upgraded. */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class TwoNodeUpgradeIT {
    private static TestCluster start(String name, Released released) throws IOException {
        return TestCluster.start(name, MarkerResources.withAgent(ClusterSpec.empty(2)), bed -> {
            bed.nodes().forEach(node -> released.install(bed, node));
            return new SystoleStack(bed);
        });
    }

    @Test
    void theUpgradedClusterIsWarnedAndSwitchesWithOneCommand() throws IOException {
        try (TestCluster cluster = start("two-node-upgrade", Released.LOG_FORMAT_3)) {
            Bed bed = cluster.bed();
            MarkerResources lamps = new MarkerResources(cluster, "node2");
            lamps.create("web", "red");
            lamps.move("web", "node1");
            lamps.awaitActive("node1:web.red");

            cluster.require("node1", "crm_attribute -n maintenance-mode -v true");
            Released.upgradeAllAtOnce(cluster);
            cluster.require("node1", "systole maintenance off");
            lamps.awaitActive("node1:web.red");
            assertThat(bed.nodeProcess("node1").orElseThrow().console())
                    .content()
                    .contains("SY-1140");

            cluster.require("node2", "crm_attribute -n two-node -v true");
            cluster.stopSoftware("node1");
            lamps.change("web", "blue");
            lamps.awaitActive("node2:web.blue");

            cluster.startSoftware("node1");
            cluster.status().awaitAllOnline();
            lamps.awaitActive("node1:web.blue");
            cluster.stopSoftware("node2");
            assertThat(bed.exec(TestCluster.LONG_LIMIT, "node1", "sh", "-c", "crm_resource -r web -p color -v green")
                            .exit())
                    .isZero();
            lamps.awaitActive("node1:web.green");
        }
    }

    /** The new version opens the directory of a node that gave up its vote, and that of the only voter. */
    @Test
    void aReleasedPairInTwoNodeModeIsUpgradedNodeByNode() throws IOException {
        try (TestCluster cluster = start("two-node-mode-upgrade", Released.LAST)) {
            Bed bed = cluster.bed();
            MarkerResources lamps = new MarkerResources(cluster, "node2");
            lamps.create("web", "red");
            lamps.move("web", "node1");
            lamps.awaitActive("node1:web.red");

            cluster.stopSoftware("node1");
            lamps.change("web", "blue");
            lamps.awaitActive("node2:web.blue");
            Released.replace(bed, "node1");
            cluster.startSoftware("node1");
            cluster.status().awaitAllOnline();
            lamps.awaitActive("node1:web.blue");

            cluster.stopSoftware("node1");
            lamps.change("web", "green");
            lamps.awaitActive("node2:web.green");
            cluster.stopSoftware("node2");
            Released.replace(bed, "node2");
            bed.nodes().forEach(cluster::startSoftware);
            cluster.status().awaitAllOnline();
            lamps.awaitActive("node1:web.green");

            cluster.stopSoftware("node1");
            lamps.awaitActive("node2:web.green");
        }
    }
}
