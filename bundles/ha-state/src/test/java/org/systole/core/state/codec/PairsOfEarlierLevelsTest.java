package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.StateCause;

/** The rules for two nodes that the generated logs of {@code ReplayTest} do not reach. */
class PairsOfEarlierLevelsTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static StateBuilder pair(int level, NodeId... voters) {
        return StateBuilder.ofEarlierVersion("n1", "n2")
                .joined("n1")
                .joined("n2")
                .knowing(level)
                .apply(new Entry.Voters(StateBuilder.TERM, new TreeSet<>(List.of(voters)), 100));
    }

    private static void drain(StateBuilder pair, NodeId node) {
        pair.apply(new Entry.SetAttribute(node, NodeRecord.SHUTDOWN, Optional.of("100"), 100))
                .apply(new Entry.Drained(StateBuilder.TERM, node, StateBuilder.life(node.value(), 1, 1), 100));
    }

    @ParameterizedTest
    @CsvSource({"4, true, OTHER", "5, true, DRAINED", "5, false, OTHER", "6, false, PEER_RESTARTED"})
    void theLastVoterAwaitsItsPeerAfterACleanRestart(int level, boolean peerDrained, StateCause cause) {
        StateBuilder pair = pair(level, N1);
        if (peerDrained) {
            drain(pair, N2);
        } else {
            pair.lost("n2").apply(new Entry.ConfirmDown(N2, "root", 100));
        }
        drain(pair, N1);

        pair.joined("n1", StateBuilder.life("n1", 2, 2));

        assertThat(pair.node("n2").life()).isEqualTo(Life.UNSEEN);
        assertThat(pair.node("n2").cause()).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void aThirdNodeThatHasNotJoinedAllowedWorkersAtLevel5(int level, boolean added) {
        NodeId worker = new NodeId("w1");
        StateBuilder pair = pair(level, N1, N2)
                .apply(new Entry.AddNode(new NodeId("n3"), List.of("10.0.0.3"), false, "root", "test", 100))
                .apply(new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(worker), false), "root", "test", 100));

        assertThat(pair.state().isWorker(worker)).isEqualTo(added);
    }
}
