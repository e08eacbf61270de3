package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;

class RehearsalTest {
    private static final List<NodeId> NODES =
            Stream.of("node1", "node2", "node3").map(NodeId::new).toList();

    private ClusterState state = ClusterState.empty();
    private long index;
    private List<NodeId> coming = List.of();
    private boolean quorate = true;
    private boolean busy;
    private final Rehearsal rehearsal = new Rehearsal(this::snapshot, () -> busy);

    RehearsalTest() throws Xml.Malformed {
        apply(new Entry.Barrier(1, NODES.get(0), 100));
        apply(new Entry.Seed("11111111-2222-3333-4444-555555555555", Xml.parse("test", """
                <cib epoch="4"><configuration><crm_config/><nodes/><resources>
                <primitive id="web" class="ocf" provider="x" type="Y"/>
                </resources><constraints/></configuration><status/></cib>
                """), NODES, 100));
        NODES.forEach(n -> apply(new Entry.Joined(1, n, life(n), 100)));
    }

    private static Incarnation life(NodeId node) {
        return new Incarnation("uuid-" + node, "boot", 1);
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private NodeSnapshot snapshot() {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        NODES.forEach(n -> members.put(n, life(n)));
        coming.forEach(n -> members.put(n, life(n)));
        return new NodeSnapshot(
                NODES.get(1),
                state,
                new View(1, members),
                Leadership.NONE,
                quorate,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
    }

    private void looks(int times) {
        for (int look = 0; look < times; look++) {
            rehearsal.look();
        }
    }

    @Test
    void plansOnlyWhileNothingHappens() {
        looks(3);
        assertThat(rehearsal.plans()).isZero();
        rehearsal.look();
        int first = rehearsal.plans();
        assertThat(first).isPositive();

        apply(new Entry.Agents(
                NODES.get(2),
                life(NODES.get(2)),
                new TreeSet<>(List.of("ocf:x:Y", LogLevel.WORD + LogLevel.NEWEST)),
                101));
        looks(3);
        assertThat(rehearsal.plans()).isEqualTo(first);
        rehearsal.look();
        assertThat(rehearsal.plans()).isGreaterThan(first);
    }

    @Test
    void waitsForAMemberThatIsNotTakenInYet() {
        coming = List.of(new NodeId("node4"));
        looks(10);
        assertThat(rehearsal.plans()).isZero();
        coming = List.of();
        looks(4);
        assertThat(rehearsal.plans()).isPositive();
    }

    @Test
    void waitsForAPendingOperation() {
        NodeId node = NODES.get(0);
        Intent probe = new Intent("monitor", new ResourceId("web"), node, life(node), 1000, 7, "", 100);
        apply(new Entry.Intents(1, List.of(probe), 100));

        looks(10);

        assertThat(snapshot().hasPendingOperations()).isTrue();
        assertThat(rehearsal.plans()).isZero();
    }

    @Test
    void waitsLongerOnABusyMachine() {
        busy = true;
        looks(12);
        assertThat(rehearsal.plans()).isZero();
        looks(1);
        assertThat(rehearsal.plans()).isPositive();
    }

    @Test
    void plansNothingWithoutQuorum() {
        quorate = false;
        looks(10);
        assertThat(rehearsal.plans()).isZero();
    }

    @Test
    void endsWhenItWasDoneOftenEnoughAndChangesNothing() {
        ClusterState before = state;
        looks(100);
        assertThat(rehearsal.plans()).isBetween(8, 10);
        assertThat(state).isSameAs(before);
        assertThat(rehearsal.look()).isFalse();
    }
}
