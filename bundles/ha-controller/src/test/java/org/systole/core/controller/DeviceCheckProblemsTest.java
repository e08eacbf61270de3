package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;

class DeviceCheckProblemsTest {
    private static final String PDU = "<primitive id='pdu' class='stonith' type='strip'/>";
    private static final String TWO_DEVICES =
            "<resources>" + PDU + "<primitive id='spare' class='stonith' type='strip'/></resources>";

    private final DeviceCheckProblems problems = new DeviceCheckProblems();
    private Members cluster = new Members("<resources>" + PDU + "</resources>", "stonith:strip");

    private void checkPdu(NodeId executor, boolean ok, NodeId... readable) {
        String digest = FencingDevices.of(cluster.known.state)
                .device("pdu")
                .orElseThrow()
                .digest();
        DeviceReport report = new DeviceReport("pdu", executor, digest, ok, new TreeSet<>(List.of(readable)), "", 100);
        cluster.apply(new Entry.DevicesProved(executor, Members.life(executor), List.of(report), 100));
    }

    private String status() {
        return String.join("\n", problems.of(cluster.known.state));
    }

    @Test
    void reportsANodeWhileTheCheckFailsOnAllOtherNodes() {
        checkPdu(Members.SELF, true);
        checkPdu(NODE1, false);
        assertThat(status()).as("node2 has not checked yet").isEmpty();

        checkPdu(NODE2, false);
        assertThat(status()).contains("of node3 failed");

        checkPdu(NODE1, true);
        assertThat(status()).isEmpty();
    }

    @Test
    void theCheckOfALostNodeDoesNotCount() {
        checkPdu(NODE1, false);
        checkPdu(NODE2, true);
        assertThat(status()).isEmpty();

        cluster.lost(NODE2);
        assertThat(status()).contains("of node3 failed");
    }

    @Test
    void reportsOnlyNodesWhoseOutletWasNotRead() {
        NODES.forEach(node -> checkPdu(node, false, NODE2));

        assertThat(status()).contains("of node1, node3 failed");
    }

    @Test
    void oneWorkingLevelIsEnoughButNeedsAllItsDevices() {
        cluster = new Members(
                TWO_DEVICES + "<fencing-topology><fencing-level id='l' target='node2' index='1' devices='pdu,spare'/>"
                        + "</fencing-topology>",
                "stonith:strip");
        NODES.forEach(node -> checkPdu(node, false));

        assertThat(status()).contains("of node2 failed");
    }

    @Test
    void reportsNothingIfFencingIsDisabled() {
        cluster = new Members(
                "<crm_config><cluster_property_set id='o'><nvpair id='p' name='stonith-enabled' value='false'/>"
                        + "</cluster_property_set></crm_config><resources>" + PDU + "</resources>",
                "stonith:strip");
        NODES.forEach(node -> checkPdu(node, false));

        assertThat(status()).isEmpty();
    }
}
