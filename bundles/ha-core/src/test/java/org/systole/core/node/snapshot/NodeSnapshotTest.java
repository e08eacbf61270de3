package org.systole.core.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.core.command.ClusterAccess;
import org.systole.core.console.PluginView;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.machine.Applier;

class NodeSnapshotTest {
    private static final NodeId OURS = new NodeId("node1");
    private static final NodeId GONE = new NodeId("node2");

    private static String coordinator(Optional<NodeId> leader, boolean quorate) {
        ClusterState state = Applier.apply(ClusterState.empty(), new Position(1, 1), new Entry.Barrier(1, GONE, 100))
                .state();
        NodeSnapshot snapshot = new NodeSnapshot(
                OURS,
                state,
                new View(1, new TreeMap<>()),
                new Leadership(1, leader, false),
                quorate,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
        return snapshot.forCommands(List.of(), List.of(), new RenderedCib(), PluginView.NONE)
                .cib()
                .attribute("dc-uuid", "none");
    }

    @Test
    void theLossOfAWorkerNeverEndsQuorum() {
        NodeId worker = new NodeId("worker1");
        ClusterState state = ClusterState.empty();
        for (Entry entry : List.of(
                new Entry.Seed("id", Element.of("cib"), List.of(OURS, GONE, new NodeId("node3")), 100, LogLevel.NEWEST),
                new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(worker), false), "", "", 100))) {
            state = Applier.apply(state, new Position(1, 1), entry).state();
        }
        Incarnation life = new Incarnation("uuid", "boot", 1);
        View view = new View(1, new TreeMap<>(Map.of(OURS, life, new NodeId("node3"), life, worker, life)));
        Votes votes = state.layout().votes(view.members().keySet());

        ClusterAccess.Snapshot snapshot = new NodeSnapshot(
                        OURS, state, view, Leadership.NONE, true, Optional.empty(), List.of(), 100, votes)
                .forCommands(List.of(), List.of(), new RenderedCib(), PluginView.NONE);

        assertThat(snapshot.keepsQuorumWithout("worker1")).isTrue();
        assertThat(snapshot.keepsQuorumWithout("node2")).isTrue();
        assertThat(snapshot.keepsQuorumWithout("node3")).isFalse();
    }

    @Test
    void namesNoCoordinatorOfBeforeAnElection() {
        assertThat(coordinator(Optional.of(GONE), true)).isEqualTo("node2");
        assertThat(coordinator(Optional.of(OURS), true)).isEqualTo("none");
        assertThat(coordinator(Optional.empty(), false)).isEqualTo("none");
    }
}
