package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;
import org.systole.core.state.Life;

class ReturnAfterFailedFencingTest {
    private final CoordinatedCluster cluster = new CoordinatedCluster("<resources>" + CoordinatedCluster.DEVICE
                    + CoordinatedCluster.service("web") + "</resources>"
                    + "<constraints><rsc_location id='l' rsc='web' node='node1' score='100'/></constraints>")
            .settle();

    private void attemptsEnd(Outcome... outcomes) {
        for (Outcome outcome : outcomes) {
            for (int second = 0; second < 120 && cluster.fencings().isEmpty(); second++) {
                cluster.after(1);
            }
            Fencing attempt = cluster.fencings().get(0);
            cluster.members.apply(new Entry.FenceResult(
                    NODE1, attempt.id(), attempt.executor(), outcome, "", cluster.members.known.wallSeconds));
        }
    }

    private Life afterReturn() {
        cluster.members.see(Members.NODES);
        return cluster.settle().state().node(NODE1).life();
    }

    @Test
    void aNodeIsTakenBackIfNoAttemptReachedTheDevice() {
        cluster.cutOff(NODE1);
        attemptsEnd(Outcome.FAILED, Outcome.FAILED);

        assertThat(afterReturn()).isEqualTo(Life.ONLINE);
        assertThat(cluster.runFor(120).fencings()).isEmpty();
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void aNodeThatActedAloneIsProbedAfterTheAttemptInProgressHasFailed() {
        cluster.cutOff(NODE1);
        Incarnation next =
                new Incarnation(Members.life(NODE1).uuid(), Members.life(NODE1).boot(), 2);
        cluster.hanging.add(NODE1);
        cluster.members.see(NODE1, next);
        assertThat(cluster.settle().state().node(NODE1).life()).isEqualTo(Life.UNCLEAN);

        attemptsEnd(Outcome.FAILED);
        cluster.settle();
        cluster.members.apply(
                new Entry.Agents(NODE1, next, cluster.state().node(Members.SELF).agents(), 100));

        assertThat(cluster.settle().state().node(NODE1).life()).isEqualTo(Life.ONLINE);
        assertThat(cluster.state().node(NODE1).resources().values())
                .isNotEmpty()
                .allMatch(resource ->
                        resource.pending().orElseThrow().intent().operation().equals("monitor"));
        assertThat(cluster.operations).doesNotContain("start web on node2", "start web on node3");
    }

    @Test
    void oneUncertainAttemptKeepsTheNodeUnclean() {
        cluster.cutOff(NODE1);
        attemptsEnd(Outcome.UNKNOWN, Outcome.FAILED);

        assertThat(afterReturn()).isEqualTo(Life.UNCLEAN);
    }

    @Test
    void anAttemptThatWasRemovedFromTheHistoryCountsAsUncertain() {
        cluster.cutOff(NODE1);
        attemptsEnd(Outcome.UNKNOWN);
        cluster.members.apply(new Entry.ForgetFencings(Optional.empty(), cluster.members.known.wallSeconds));
        attemptsEnd(Outcome.FAILED);

        assertThat(afterReturn()).isEqualTo(Life.UNCLEAN);
    }
}
