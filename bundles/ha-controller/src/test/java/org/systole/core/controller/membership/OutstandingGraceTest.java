package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Leadership;
import org.systole.core.state.ClusterState;

class OutstandingGraceTest {
    private static final String GRACE = "no-quorum-grace=30s";
    private static final String START = "start web on node";

    private final CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options(GRACE)
                    + "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web") + "</resources>"
                    + "<constraints><rsc_location id='l' rsc='web' node='node2' score='9'/></constraints>")
            .settle();

    private long starts() {
        return cluster.operations.stream()
                .filter(operation -> operation.startsWith(START))
                .count();
    }

    @Test
    void aNodeThatMayNotKnowOfDisabledFencingGetsItsGracePeriod() {
        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));

        cluster.cutOff(Members.NODE2).runFor(30);
        assertThat(starts()).isEqualTo(1);

        cluster.runFor(10);
        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void anOlderChangeDelaysNothing() {
        cluster.replace(CoordinatedCluster.options(GRACE, "stonith-enabled=false"));
        cluster.runFor(40).cutOff(Members.NODE2);

        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void aConfirmedPowerCutEndsTheGracePeriod() {
        cluster.replace(CoordinatedCluster.options(GRACE, "startup-fencing=false"));
        cluster.cutOff(Members.NODE2).confirmFencings();

        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void theGracePeriodSurvivesARestartOfTheCoordinator() {
        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));

        cluster.restartCoordinator().cutOff(Members.NODE2).runFor(30);
        assertThat(starts()).isEqualTo(1);

        cluster.runFor(10);
        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void aRestartLongAfterTheChangeDelaysNothing() {
        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));
        cluster.runFor(40).clearFencingHistory().restartCoordinator().cutOff(Members.NODE2);

        assertThat(starts()).isEqualTo(2);
    }

    @Test
    void aChangeThatIsReplayedLongAfterwardsDelaysNothing() {
        ClusterState first = cluster.state();
        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));
        ClusterState changed = cluster.state();
        cluster.runFor(40).cutOff(Members.NODE2);
        Knowledge known = cluster.members.known;
        ClusterState latest = cluster.state();
        known.leadership = Leadership.NONE;
        OutstandingGrace restarted = new OutstandingGrace(known);

        for (ClusterState replayed : List.of(first, changed, latest)) {
            known.state = replayed;
            restarted.update();
        }

        assertThat(cluster.members.waits(restarted::addStartWaits).all()).isEmpty();
    }
}
