package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Reprobe;

class QuorumReturnTest {
    private Members cluster;
    private QuorumReturn quorum;

    private void runWebOn(NodeId node, String policy) {
        cluster = new Members(CoordinatedCluster.options("no-quorum-policy=" + policy) + "<resources>"
                + CoordinatedCluster.service("web") + "</resources>");
        NODES.forEach(each -> cluster.carriedOut("monitor", each, "", 7));
        cluster.carriedOut("start", node, "", 0);
        quorum = new QuorumReturn(cluster.known);
        quorum.update();
    }

    private void loseAndRegainQuorum() {
        cluster.see(List.of(SELF));
        quorum.update();
        cluster.see(NODES);
        quorum.update();
    }

    @Test
    void startsAndFencingsWaitOnlyBrieflyAfterALossOfQuorum() {
        runWebOn(NODE1, "stop");
        assertThat(List.of(quorum.holdsStarts(), quorum.othersMayFollow())).containsOnly(false);

        loseAndRegainQuorum();
        assertThat(List.of(quorum.holdsStarts(), quorum.othersMayFollow())).containsOnly(true);

        cluster.known.nowMillis += QuorumReturn.VIEWS_APART_MILLIS;
        assertThat(quorum.update()).as("released").isTrue();
        assertThat(List.of(quorum.holdsStarts(), quorum.othersMayFollow())).containsOnly(false);
    }

    @Test
    void theReportOfTheNodeEndsTheWait() {
        runWebOn(NODE1, "stop");
        loseAndRegainQuorum();

        cluster.apply(new Reprobe(NODE1, Members.life(NODE1), cluster.known.position.index()).entry(100));
        assertThat(quorum.update()).as("released").isTrue();

        cluster.carriedOut("monitor", NODE1, "", 0);
        quorum.update();
        assertThat(quorum.holdsStarts()).isFalse();
    }

    @Test
    void frozenResourcesDelayNoStart() {
        runWebOn(NODE1, "freeze");
        loseAndRegainQuorum();

        assertThat(quorum.holdsStarts()).isFalse();
    }

    /** Else the takeover of one of two nodes would wait. */
    @Test
    void theCoordinatorsOwnResourcesDelayNoStart() {
        runWebOn(SELF, "stop");
        loseAndRegainQuorum();

        assertThat(quorum.holdsStarts()).isFalse();
    }
}
