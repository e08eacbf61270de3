package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** node5 must be fenced itself, and disappears while it fences node4. */
class AbandonedFencingsTest {
    private static final String POWER = "power";
    private static final NodeId TARGET = new NodeId("node4");
    private static final NodeId EXECUTOR = new NodeId("node5");
    private static final List<NodeId> NODES = List.of(TARGET, NODE1, NODE2, SELF, EXECUTOR);

    private static CoordinatedCluster fencedByUncleanNode(String device) {
        String resources = "<resources>" + service("web")
                + (device.equals(POWER) ? "<primitive id='power' class='stonith' type='z'/>" : "")
                + "</resources><constraints><rsc_location id='home' rsc='web' node='node4' score='100'/></constraints>";
        CoordinatedCluster cluster = new CoordinatedCluster(options("stonith-watchdog-timeout=-1") + resources, NODES);
        NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, Capabilities.WATCHDOG + "12000"));
        Members members = cluster.settle().members;
        members.see(NODES.subList(1, NODES.size()));
        for (NodeId node : List.of(EXECUTOR, TARGET)) {
            members.apply(new Entry.Lost(1, node, Optional.of(Members.life(node)), "must be fenced", 100));
        }
        FencingOrder order = new FencingOrder(
                TARGET,
                Optional.of(Members.life(TARGET)),
                "reboot",
                List.of(device),
                EXECUTOR,
                Members.life(EXECUTOR),
                12_000,
                "must be fenced",
                "",
                100);
        members.apply(new Entry.FenceIntent(1, order));
        return cluster.settle();
    }

    private static void assertBothAreFencedByOthers(CoordinatedCluster cluster) {
        assertThat(cluster.fencings()).extracting(Fencing::target).containsExactly(TARGET, EXECUTOR);
        assertThat(cluster.fencings()).extracting(Fencing::executor).doesNotContain(EXECUTOR);
    }

    @ParameterizedTest
    @ValueSource(strings = {POWER, NodeRecord.WATCHDOG_DEVICE})
    void otherNodesFenceBoth(String device) {
        CoordinatedCluster cluster =
                fencedByUncleanNode(device).cutOff(EXECUTOR).runFor(2);

        assertBothAreFencedByOthers(cluster);
        assertThat(cluster.state().fencingHistory())
                .extracting(Fencing::outcome, Fencing::said)
                .containsExactly(tuple(Fencing.Outcome.UNKNOWN, "its executor node5 is gone"));
        assertThat(cluster.state().node(TARGET).life()).isEqualTo(Life.UNCLEAN);
        assertThat(cluster.running()).containsExactly("web on node4");
    }

    @Test
    void anExecutorInTheViewKeepsItsAttemptUntilItIsOverdue() {
        CoordinatedCluster cluster = fencedByUncleanNode(POWER).runFor(80);

        assertThat(cluster.state().fencings().get(TARGET).executor()).isEqualTo(EXECUTOR);
        assertThat(cluster.state().fencingHistory()).isEmpty();

        assertBothAreFencedByOthers(cluster.runFor(10));
    }

    @Test
    void theStatusNamesAFencingThatWaitsForItsDevice() {
        CoordinatedCluster cluster = fencedByUncleanNode(POWER).runFor(2);

        assertThat(cluster.problems())
                .contains("node5 is waiting to be fenced: other nodes are using power, up to pcmk_action_limit");
        assertThat(cluster.confirmFencings().problems()).noneMatch(problem -> problem.contains("pcmk_action_limit"));
    }
}
