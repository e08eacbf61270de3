package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.model.Leadership;

/** The first 20 seconds of a cluster, which are its {@code initdead}. */
class ColdStartTest {
    private static final String CONFIGURATION = "<nodes/><resources>" + CoordinatedCluster.DEVICE + "</resources>";

    @Test
    void aNodeThatWasOnlyInAViewBeforeTheElectionIsWaitedFor() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, List.of(NODE1, SELF));
        cluster.members.known.leadership = Leadership.NONE;
        cluster.members.see(Members.NODES);
        cluster.settle().cutOff(NODE2);
        cluster.members.known.leadership = new Leadership(1, Optional.of(SELF), true);

        assertThat(cluster.runFor(19).fencings()).isEmpty();
        assertThat(cluster.runFor(2).operations).contains("reboot node2");
    }

    @Test
    void aMemberThatLeavesIsFencedAtOnce() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION).settle();

        assertThat(cluster.cutOff(NODE2).operations).contains("reboot node2");
    }
}
