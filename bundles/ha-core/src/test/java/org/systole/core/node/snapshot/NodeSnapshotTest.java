package org.systole.core.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.console.PluginView;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.Applier;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.RenderedCib;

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
        return snapshot.forCommands(List.of(), new RenderedCib(), PluginView.NONE)
                .cib()
                .attribute("dc-uuid", "none");
    }

    @Test
    void namesNoCoordinatorOfBeforeAnElection() {
        assertThat(coordinator(Optional.of(GONE), true)).isEqualTo("node2");
        assertThat(coordinator(Optional.of(OURS), true)).isEqualTo("none");
        assertThat(coordinator(Optional.empty(), false)).isEqualTo("none");
    }
}
