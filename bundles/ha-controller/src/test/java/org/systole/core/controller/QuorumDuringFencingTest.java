package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;

/** A fencing must not take the cluster's quorum away for good. */
class QuorumDuringFencingTest {
    private static final NodeId NODE4 = new NodeId("node4");
    private static final String WEB_AND_DB_ON = "<constraints><rsc_location id='l' rsc='web' node='%s' score='9'/>"
            + "<rsc_location id='k' rsc='db' node='%s' score='9'/></constraints>";

    private CoordinatedCluster cluster;

    private void create(List<NodeId> nodes, String option) {
        cluster = new CoordinatedCluster(
                options(option) + "<resources>" + DEVICE + service("web") + service("db") + "</resources>"
                        + WEB_AND_DB_ON.formatted(NODE2, NODE1),
                nodes);
        cluster.members.apply(new Entry.Voters(1, new TreeSet<>(Members.NODES), 100));
        cluster.settle();
    }

    private void failStops() {
        cluster.failing.add("stop web");
        cluster.replace(WEB_AND_DB_ON.formatted(SELF, SELF));
    }

    private void shutDownNode1AndFailAStopOnNode2(String action) {
        create(Members.NODES, "stonith-action=" + action);
        cluster.attribute(NODE1, NodeRecord.SHUTDOWN, "100").runFor(3).cutOff(NODE1);
        failStops();
    }

    private boolean maySwitchOn(Fencing attempt, NodeId... view) {
        cluster.members.see(List.of(view));
        return cluster.state()
                .layout()
                .maySwitchOnWithoutQuorum(
                        attempt, cluster.members.known.view.members().keySet());
    }

    @Test
    void aRebootThatEndsTheQuorumMayBeFinished() {
        shutDownNode1AndFailAStopOnNode2("reboot");

        assertThat(maySwitchOn(cluster.fencings().get(0), SELF)).isTrue();
    }

    @Test
    void anExecutorThatIsCutOffFromAPossibleMajorityMustWait() {
        create(List.of(NODE1, NODE2, SELF, NODE4), "auto-tie-breaker=true");
        Fencing attempt = cluster.cutOff(NODE4).fencings().get(0);

        assertThat(maySwitchOn(attempt, SELF)).isFalse();
    }

    @Test
    void aFencingThatWouldEndTheQuorumForGoodWaitsForARelease() {
        shutDownNode1AndFailAStopOnNode2("off");
        assertThat(cluster.runFor(5).fencings()).isEmpty();
        assertThat(cluster.problems()).anyMatch(text -> text.contains("would lose quorum"));

        cluster.members.apply(new Entry.ReleaseBrake("root", "checked", 108));

        assertThat(cluster.settle().fencings()).hasSize(1);
    }

    @Test
    void theBreakerCountsVotersAndNotNodes() {
        create(List.of(NODE1, NODE2, SELF, NODE4), "auto-tie-breaker=true");
        cluster.failing.add("stop db");

        failStops();

        assertThat(cluster.fencings()).hasSize(1);
        assertThat(cluster.problems()).anyMatch(text -> text.contains("the voters ["));
    }
}
