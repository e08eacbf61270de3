package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;

import org.junit.jupiter.api.Test;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;

/** What may start while the fencing of a node does not end, and what the status says about the rest. */
class UncleanNodeTest {
    private final CoordinatedCluster cluster = new CoordinatedCluster("<resources>" + DEVICE + "<group id='g'>"
                    + service("ip") + service("web") + "</group></resources>"
                    + "<constraints><rsc_location id='l' rsc='g' node='node1' score='9'/></constraints>")
            .settle();

    private void failIp() {
        cluster.operations.clear();
        cluster.members.monitor("ip", NODE1, 1);
        cluster.settle();
    }

    @Test
    void aGroupRestartsInPlace() {
        cluster.cutOff(NODE2).runFor(100);

        failIp();

        assertThat(cluster.operations)
                .containsExactly("stop web on node1", "stop ip on node1", "start ip on node1", "start web on node1");
    }

    @Test
    void aGroupDoesNotMove() {
        cluster.cutOff(NODE2).attribute(NODE1, "standby", "on").runFor(10);

        assertThat(cluster.running()).isEmpty();
    }

    @Test
    void aStartThatAdmissionRefusesIsShownWithItsCause() {
        Fencing attempt = cluster.cutOff(NODE1).fencings().get(0);
        cluster.replace(options("stonith-enabled=false"));
        cluster.members.apply(
                new Entry.FenceResult(NODE1, attempt.id(), attempt.executor(), Fencing.Outcome.FAILED, "", 100));
        cluster.settle();

        assertThat(cluster.runFor(3).problems())
                .anyMatch(text -> text.matches("start of ip on node. refused: .*node1.*fence confirm node1"));
    }
}
