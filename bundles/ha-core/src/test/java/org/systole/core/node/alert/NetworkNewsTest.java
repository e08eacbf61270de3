package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.transport.LostNetwork;

class NetworkNewsTest {
    private static final NodeId SELF = new NodeId("node1");

    private final List<String> told = new ArrayList<>();
    private List<LostNetwork> lost = List.of();
    private NodeSnapshot now = snapshot(true, "node1", "node2", "node3");
    private final NetworkNews news = new NetworkNews(
            () -> lost, () -> now, (event, to) -> told.add(event.kind().key() + " " + event.title()));

    private static NodeSnapshot snapshot(boolean leads, String... members) {
        TreeMap<NodeId, Incarnation> view = new TreeMap<>();
        Arrays.stream(members).forEach(m -> view.put(new NodeId(m), new Incarnation("uuid-" + m, "boot", 1)));
        return new NodeSnapshot(
                SELF,
                ClusterState.empty(),
                new View(1, view),
                new Leadership(1, Optional.of(SELF), leads),
                true,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
    }

    private void look(String... nodes) {
        TreeSet<NodeId> to = new TreeSet<>(Arrays.stream(nodes).map(NodeId::new).toList());
        lost = to.isEmpty() ? List.of() : List.of(new LostNetwork(SELF, "eth1", false, to, true));
        news.look();
    }

    @Test
    void tellsEachLossAndEachReturnOnce() {
        look("node2");
        look("node2", "node3");
        look("node2", "node3");
        look("node3");

        assertThat(told)
                .containsExactly(
                        "network.lost eth1 no longer connects node2 with node1",
                        "network.lost eth1 no longer connects node3 with node1",
                        "network.back eth1 connects node2 with node1 again");
    }

    @Test
    void saysNothingOfTheNetworkOfANodeThatIsGone() {
        look("node2");
        now = snapshot(true, "node1", "node3");
        look();

        assertThat(told).hasSize(1);
    }

    @Test
    void leavesItToTheCoordinator() {
        now = snapshot(false, "node1", "node2", "node3");
        look("node2");
        look();

        assertThat(told).isEmpty();
    }
}
