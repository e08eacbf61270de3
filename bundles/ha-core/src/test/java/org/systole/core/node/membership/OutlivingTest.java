package org.systole.core.node.membership;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.command.LostMajority;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

class OutlivingTest {
    private static final NodeId OURS = new NodeId("node1");
    private static final NodeId JOINED = new NodeId("node4");

    private static Incarnation life(NodeId node) {
        return new Incarnation(node.value(), "boot", 1);
    }

    /** It runs services, and a human's word that it is off would have them started twice. */
    @Test
    void aNodeThatIsHereAndDoesNotVoteYetIsNotGivenUp() {
        ClusterState state = Applier.apply(
                        ClusterState.empty(), new Position(1, 1), new Entry.Voters(1, new TreeSet<>(Set.of(OURS)), 100))
                .state();
        NodeSnapshot now = new NodeSnapshot(
                OURS,
                state,
                new View(1, new TreeMap<>(Map.of(OURS, life(OURS), JOINED, life(JOINED)))),
                new Leadership(1, Optional.of(OURS), true),
                true,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
        Outliving outliving = new Outliving(OURS, List.of(OURS), () -> now, null, null);

        assertThatThrownBy(() -> outliving.giveUp(new TreeSet<>(Set.of(JOINED)), "root test"))
                .isInstanceOf(LostMajority.Refused.class)
                .hasMessageContaining("node4 is still reachable");
    }
}
