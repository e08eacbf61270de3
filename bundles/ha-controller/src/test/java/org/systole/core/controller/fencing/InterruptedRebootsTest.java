package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.SELF;

import org.junit.jupiter.api.Test;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;

class InterruptedRebootsTest {
    private final CoordinatedCluster cluster =
            new CoordinatedCluster("<resources>" + DEVICE + service("web") + "</resources>").settle();

    InterruptedRebootsTest() {
        cluster.cutOff(NODE1).confirmFencings();
        assertThat(cluster.state().fencingHistory().get(0).executor()).isEqualTo(SELF);
        cluster.operations.clear();
    }

    private void restartExecutor() {
        Incarnation restarted = new Incarnation("uuid-node3", "boot", 2);
        cluster.members.known.incarnation = restarted;
        cluster.members.see(SELF, restarted);
        cluster.members.apply(new Entry.Joined(1, SELF, restarted, 100));
        cluster.settle();
    }

    @Test
    void theTargetIsSwitchedOnOnceIfTheExecutorFailsSoonAfterTheConfirmation() {
        cluster.runFor(2);

        restartExecutor();

        assertThat(cluster.confirmFencings().runFor(5).operations).containsOnlyOnce("on node1");
    }

    @Test
    void aLaterFailureSwitchesNothingOn() {
        cluster.runFor(70);

        restartExecutor();

        assertThat(cluster.operations).doesNotContain("on node1");
    }

    @Test
    void theRequestEndsWhenTheTargetIsBack() {
        restartExecutor();

        cluster.members.apply(new Entry.Joined(1, NODE1, new Incarnation("uuid-node1", "next", 2), 100));

        assertThat(cluster.state().fencing().demands()).isEmpty();
    }
}
