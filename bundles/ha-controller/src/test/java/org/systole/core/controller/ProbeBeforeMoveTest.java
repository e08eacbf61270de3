package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class ProbeBeforeMoveTest {
    private static final NodeId SOURCE = new NodeId("node1");
    private static final NodeId THIRD = new NodeId("node3");

    @Test
    void aHealthyServiceKeepsRunningWhileAThirdNodeProbesIt() {
        CoordinatedCluster cluster = new CoordinatedCluster(
                "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web") + "</resources>"
                        + "<constraints><rsc_location id='first' rsc='web' node='node1' score='200'/>"
                        + "<rsc_location id='second' rsc='web' node='node2' score='100'/></constraints>");
        cluster.settle();
        cluster.hanging.add(THIRD);
        cluster.attribute(THIRD, "maintenance", "true").attribute(THIRD, "maintenance", "false");

        cluster.attribute(SOURCE, "standby", "true").settle();
        assertThat(cluster.running())
                .filteredOn(place -> place.startsWith("web"))
                .isEqualTo(List.of("web on node1"));

        cluster.hanging.clear();
        assertThat(cluster.after(1).running()).contains("web on node2").doesNotContain("web on node1");
    }
}
