package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import org.junit.jupiter.api.Test;

class PendingCloneStopTest {
    @Test
    void anInstanceWaitsForTheStopOfItsInterleavedDependent() {
        SteppedCluster cluster =
                new SteppedCluster(clone("a") + clone("b"), "<rsc_order id='o' first='ca' then='cb'/>");
        cluster.settle();
        cluster.set(Members.NODE2, "standby", "on");

        assertThat(cluster.step()).containsExactly("stop b node2");
        assertThat(cluster.step()).isEmpty();
        assertThat(cluster.settle()).containsExactly("stop a node2");
    }

    private static String clone(String id) {
        return "<clone id='c" + id + "'>" + meta("m" + id, "interleave", "true") + primitive(id, "") + "</clone>";
    }
}
