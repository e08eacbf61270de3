package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.state.machine.Reprobe;

class ViewHistoryTest {
    private Members cluster;
    private ViewHistory quorum;

    private void runWebOn(NodeId node, String policy) {
        cluster = new Members(CoordinatedCluster.options("no-quorum-policy=" + policy) + "<resources>"
                + CoordinatedCluster.service("web") + "</resources>");
        NODES.forEach(each -> cluster.carriedOut("monitor", each, "", 7));
        cluster.carriedOut("start", node, "", 0);
        quorum = new ViewHistory(cluster.known);
        quorum.update();
    }

    private boolean holdsStarts() {
        return !cluster.waits(quorum::addStartWaits).all().isEmpty();
    }

    private boolean othersMayFollow() {
        return cluster.known.nowMillis < quorum.mergeEnds();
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
        assertThat(List.of(holdsStarts(), othersMayFollow())).containsOnly(false);

        loseAndRegainQuorum();
        assertThat(List.of(holdsStarts(), othersMayFollow())).containsOnly(true);

        cluster.known.nowMillis += ViewHistory.VIEWS_APART_MILLIS;
        quorum.update();
        assertThat(List.of(holdsStarts(), othersMayFollow())).containsOnly(false);
    }

    @Test
    void theReportOfTheNodeEndsTheWait() {
        runWebOn(NODE1, "stop");
        loseAndRegainQuorum();

        cluster.apply(new Reprobe(NODE1, Members.life(NODE1), cluster.known.position.index()).entry(100));
        quorum.update();
        assertThat(holdsStarts()).isFalse();

        cluster.carriedOut("monitor", NODE1, "", 0);
        quorum.update();
        assertThat(holdsStarts()).isFalse();
    }

    @Test
    void frozenResourcesDelayNoStart() {
        runWebOn(NODE1, "freeze");
        loseAndRegainQuorum();

        assertThat(holdsStarts()).isFalse();
    }

    /** Else the takeover of one of two nodes would wait. */
    @Test
    void theCoordinatorsOwnResourcesDelayNoStart() {
        runWebOn(SELF, "stop");
        loseAndRegainQuorum();

        assertThat(holdsStarts()).isFalse();
    }
}
