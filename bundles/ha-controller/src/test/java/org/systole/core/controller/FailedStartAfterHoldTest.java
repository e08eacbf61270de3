package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class FailedStartAfterHoldTest {
    private static final NodeId FIRST = new NodeId("node1");

    private static String resources(String port) {
        return "<resources>" + CoordinatedCluster.DEVICE
                + "<primitive id='web' class='ocf' provider='x' type='Y'><instance_attributes id='a'>"
                + "<nvpair id='a-p' name='port' value='" + port + "'/></instance_attributes></primitive></resources>";
    }

    @Test
    void theBanOutlastsTheProbeUntilTheParametersChange() {
        CoordinatedCluster cluster = new CoordinatedCluster(resources("80")
                + "<constraints><rsc_location id='first' rsc='web' node='node1' score='200'/></constraints>");
        cluster.failOnce.add("start web on node1");
        cluster.settle();

        cluster.attribute(FIRST, "maintenance", "true").settle();
        int probes = cluster.probes();
        cluster.attribute(FIRST, "maintenance", "false").settle();
        assertThat(cluster.probes()).isGreaterThan(probes);
        assertThat(cluster.running()).doesNotContain("web on node1");

        cluster.replace(resources("8080"));
        assertThat(cluster.settle().running()).contains("web on node1");
    }
}
