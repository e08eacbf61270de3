package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;
import org.systole.testbed.story.Workspace;

/** A two-node cluster of a released version is upgraded node by node. */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class TwoNodeUpgradeIT {
    @Test
    void theUpgradedClusterIsWarnedAndSwitchesWithOneCommand() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (Lamps lamps = Lamps.create(Workspace.find(), "two-node-upgrade", 2)) {
            Bed bed = lamps.bed();
            bed.nodes().forEach(node -> Released.LOG_FORMAT_3.install(bed, node));
            lamps.prepare();
            bed.nodes().forEach(lamps::start);
            lamps.awaitOnline();
            lamps.create("web", "red");
            lamps.move("web", "node1");
            lamps.awaitLit("node1:web.red");

            for (String node : bed.nodes()) {
                lamps.stop(node);
                Released.replace(bed, node);
                lamps.start(node);
                lamps.awaitOnline();
                lamps.awaitLit("node1:web.red");
            }
            assertThat(bed.nodeProcess("node1").orElseThrow().console())
                    .content()
                    .contains("SY-1140");

            lamps.ask("crm_attribute", "-n", "two-node", "-v", "true");
            lamps.stop("node1");
            lamps.change("web", "blue");
            lamps.awaitLit("node2:web.blue");

            lamps.start("node1");
            lamps.awaitOnline();
            lamps.awaitLit("node1:web.blue");
            lamps.stop("node2");
            assertThat(bed.exec(ClusterUnderTest.SOON, "node1", "sh", "-c", "crm_resource -r web -p colour -v green")
                            .exit())
                    .isZero();
            lamps.awaitLit("node1:web.green");
        }
    }

    /** The new version opens the directory of a node that gave up its vote, and that of the only voter. */
    @Test
    void aReleasedPairInTwoNodeModeIsUpgradedNodeByNode() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (Lamps lamps = Lamps.create(Workspace.find(), "two-node-mode-upgrade", 2)) {
            Bed bed = lamps.bed();
            bed.nodes().forEach(node -> Released.LOG_FORMAT_4.install(bed, node));
            lamps.prepare();
            bed.nodes().forEach(lamps::start);
            lamps.awaitOnline();
            lamps.create("web", "red");
            lamps.move("web", "node1");
            lamps.awaitLit("node1:web.red");

            lamps.stop("node1");
            lamps.change("web", "blue");
            lamps.awaitLit("node2:web.blue");
            Released.replace(bed, "node1");
            lamps.start("node1");
            lamps.awaitOnline();
            lamps.awaitLit("node1:web.blue");

            lamps.stop("node1");
            lamps.change("web", "green");
            lamps.awaitLit("node2:web.green");
            lamps.stop("node2");
            Released.replace(bed, "node2");
            bed.nodes().forEach(lamps::start);
            lamps.awaitOnline();
            lamps.awaitLit("node1:web.green");

            lamps.stop("node1");
            lamps.awaitLit("node2:web.green");
        }
    }
}
