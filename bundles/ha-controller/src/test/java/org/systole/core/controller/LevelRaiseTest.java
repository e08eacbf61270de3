package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Answer;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;

/** A coordinator of this version finds a state below the level of release 0.3.0. */
class LevelRaiseTest {
    /** The first releases read only the first set, and so took fencing for disabled. */
    private static final String CONFIGURATION = "<crm_config>"
            + CoordinatedCluster.set("past", CoordinatedCluster.between("00:00", "00:01"), "stonith-enabled=false")
            + "</crm_config><resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web")
            + "</resources>";

    private static Incarnation restarted(NodeId node) {
        return new Incarnation(Members.life(node).uuid(), Members.life(node).boot(), 2);
    }

    private static void publish(CoordinatedCluster cluster, NodeId node, int level) {
        cluster.members.apply(new Entry.Agents(
                node,
                cluster.state().node(node).incarnation().orElseThrow(),
                Members.published("ocf:x:Y", "stonith:z", "systole:node", LogLevel.WORD + level),
                100));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 5})
    void afterARestartOfTheClusterAnAbsentNodeIsFencedByTodaysRules(int level) {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, Members.NODES, level);
        cluster.members.see(List.of(NODE2, SELF));
        cluster.members.see(NODE2, restarted(NODE2));
        publish(cluster, SELF, LogLevel.NEWEST);

        cluster.runFor(30);
        assertThat(cluster.state().node(NODE2).isLiving(restarted(NODE2))).isTrue();
        assertThat(cluster.state().level()).isEqualTo(level);
        assertThat(cluster.state().node(NODE1).online()).isTrue();

        publish(cluster, NODE2, LogLevel.NEWEST);
        cluster.runFor(30);
        assertThat(cluster.state().level()).isEqualTo(LogLevel.NEWEST);
        assertThat(cluster.state().node(NODE1).life()).isEqualTo(Life.UNCLEAN);
        assertThat(cluster.operations).contains("reboot node1");
        assertThat(cluster.running()).isEmpty();
    }

    @Test
    void besideVersion030NothingIsDecidedWhileANodeHasNeverJoined() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, List.of(NODE2, SELF), LogLevel.OLDEST_PEER);

        cluster.offers(SELF, LogLevel.NEWEST).runFor(30);
        assertThat(cluster.state().level()).isEqualTo(LogLevel.FIRST);
        assertThat(cluster.state().node(NODE1).life()).isEqualTo(Life.UNSEEN);
        assertThat(cluster.probes()).isZero();
        assertThat(cluster.problems()).singleElement().asString().contains("until node2 has joined with this version");
        assertThat(cluster.request("<constraints/>")).isInstanceOf(Answer.Refused.class);

        cluster.offers(NODE2, LogLevel.NEWEST).runFor(30).confirmFencings();
        assertThat(cluster.running()).hasSize(1);
    }

    @Test
    void theJoinOfTheMissingNodeLetsVersion030Stay() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, List.of(NODE2, SELF), LogLevel.OLDEST_PEER);

        cluster.offers(SELF, LogLevel.NEWEST).runFor(5).joins(NODE1).runFor(5);

        assertThat(cluster.state().level()).isEqualTo(LogLevel.OLDEST_PEER);
        assertThat(cluster.running()).hasSize(1);
    }

    @Test
    void aNodeThatCannotJoinDelaysNothing() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, Members.NODES, 5);
        cluster.members.apply(new Entry.Lost(1, NODE1, Optional.of(Members.life(NODE1)), "is gone", 100));
        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));
        cluster.members.see(NODE1, restarted(NODE1)); // in the boot that was declared down

        cluster.offers(SELF, LogLevel.NEWEST).offers(NODE2, LogLevel.NEWEST).runFor(30);

        assertThat(cluster.state().level()).isEqualTo(LogLevel.NEWEST);
        assertThat(cluster.running()).hasSize(1);
    }
}
