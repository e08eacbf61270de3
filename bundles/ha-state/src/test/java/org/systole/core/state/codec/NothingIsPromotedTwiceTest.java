package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;
import static org.systole.core.state.StateBuilder.life;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.state.Fencing;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.Known;

/** One copy of {@code db} may be promoted; both run. */
class NothingIsPromotedTwiceTest {
    private final StateBuilder cluster = cluster("n1", "n2").joined("n1").joined("n2");

    @BeforeEach
    void bothRun() {
        cluster.absent("db", "n1", "n2").started("db", "n1").started("db", "n2");
    }

    private void promoted(String node) {
        done("promote", node, 0);
        assertThat(cluster.known("db", node)).isEqualTo(Known.PROMOTED);
    }

    private void done(String operation, String node, int rc) {
        cluster.intent(operation, "db", node);
        assertThat(cluster.last().accepted()).as(cluster.last().text()).isTrue();
        cluster.result("db", node, rc);
    }

    private void refused(String node, String because) {
        cluster.intent("promote", "db", node);
        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.last().text()).contains("promote of db on " + node + " refused", because);
    }

    @Test
    void noOtherCopyIsPromotedBesideIt() {
        promoted("n1");
        refused("n2", "may still be promoted on n1");

        done("demote", "n1", 0);
        promoted("n2");
    }

    @Test
    void norWhileAPromotionIsUnderWay() {
        cluster.intent("promote", "db", "n1");
        refused("n2", "n1");
    }

    @Test
    void norAfterAPromotionOrADemotionThatFailed() {
        done("promote", "n1", 1);
        assertThat(cluster.known("db", "n1")).isEqualTo(Known.FAILED_PROMOTED);
        refused("n2", "n1");

        done("demote", "n1", 1);
        refused("n2", "n1");

        done("demote", "n1", 0);
        promoted("n2");
    }

    @Test
    void norWhileItIsFencedOrMayBePromotedSinceAnEarlierLife() {
        promoted("n1");
        cluster.lost("n1");
        refused("n2", "n1");

        cluster.fencing("n1", "n2").fenced("n1", Fencing.Outcome.CONFIRMED);
        promoted("n2");

        cluster.joined("n2", life("n2", 1, 2)).joined("n1", life("n1", 2, 2)).absent("db", "n1");
        cluster.started("db", "n1");
        refused("n1", "n2");

        done("monitor", "n2", 8);
        refused("n1", "n2");
        done("demote", "n2", 0);
        promoted("n1");
    }

    @Test
    void aCopyThatNeverWasPromotedHindersNobodyHoweverItFails() {
        done("stop", "n1", 1);
        assertThat(cluster.known("db", "n1")).isEqualTo(Known.FAILED);
        promoted("n2");
    }

    @Test
    void whatStopsIsNotPromoted() {
        promoted("n1");
        done("stop", "n1", 0);
        promoted("n2");
    }
}
