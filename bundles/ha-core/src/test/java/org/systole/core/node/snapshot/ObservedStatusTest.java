package org.systole.core.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.monitoring.Views;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.PluginView;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

class ObservedStatusTest {
    private static final NodeId HOST = new NodeId("n1");
    private static final NodeId OTHER = new NodeId("n2");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private ClusterState state = ClusterState.empty();
    private long index;

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    /** The service runs on the coordinator. Fencing is off, so a lost node would otherwise count as clean. */
    @BeforeEach
    void form() throws Xml.Malformed {
        form(false);
    }

    private void form(boolean maintenance) throws Xml.Malformed {
        state = ClusterState.empty();
        Element cib = Xml.parse("test", """
                <cib><configuration><crm_config><cluster_property_set id='o'>
                <nvpair id='m' name='maintenance-mode' value='%s'/>
                <nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config><nodes/>
                <resources><primitive id='web' class='ocf' provider='x' type='Y'/></resources></configuration></cib>
                """.formatted(maintenance));
        ResourceId web = new ResourceId("web");
        apply(new Entry.Barrier(1, HOST, 100));
        apply(new Entry.Seed("id", cib, List.of(HOST, OTHER), 100));
        apply(new Entry.Joined(1, HOST, LIFE, 100));
        apply(new Entry.Joined(1, OTHER, LIFE, 100));
        apply(new Entry.Intents(1, List.of(new Intent("monitor", web, HOST, LIFE, 1000, 7, "", 100)), 100));
        Entry.Result found =
                new Entry.Result(web, "monitor", 0, new IntentId(index, 0), false, Ended.DONE, 0, "", "", 1);
        apply(new Entry.Results(HOST, LIFE, List.of(found), 100));
    }

    private ClusterView seenAloneBy(NodeId self, Incarnation incarnation) {
        NodeSnapshot snapshot = new NodeSnapshot(
                self,
                state,
                new View(2, new TreeMap<>(Map.of(self, incarnation))),
                new Leadership(1, Optional.of(HOST), false),
                false,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 2));
        return Views.of(snapshot.forCommands(List.of(), List.of(), new RenderedCib(), PluginView.NONE), 0);
    }

    @Test
    void anUnreachableNodeIsUncleanItsServiceUnknownAndNobodyCoordinates() {
        ClusterView view = seenAloneBy(OTHER, LIFE);

        assertThat(view.nodes()).extracting(NodeView::state).containsExactly("UNCLEAN (offline)", "online");
        assertThat(view.nodes()).noneMatch(NodeView::coordinator);
        assertThat(view.coordinator()).isEmpty();
        assertThat(view.resources().get(0).role()).isEqualTo("Unknown");
    }

    private NodeSnapshot seenWithQuorum(boolean membersMissing) {
        return new NodeSnapshot(
                OTHER,
                state,
                new View(2, new TreeMap<>(Map.of(OTHER, LIFE))),
                new Leadership(1, Optional.of(OTHER), true),
                true,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1),
                state,
                membersMissing,
                true,
                List.of(),
                Optional.empty());
    }

    @Test
    void withQuorumAMemberIsUncleanOnceItCountsAsMissing() throws Xml.Malformed {
        form(true);
        SnapshotCache cache = new SnapshotCache(source -> List.of(), NodeSnapshot::waits);
        ClusterView before = Views.of(cache.current(seenWithQuorum(false)), 0);
        ClusterView after = Views.of(cache.current(seenWithQuorum(true)), 0);

        assertThat(before.nodes()).extracting(NodeView::state).containsExactly("online", "online");
        assertThat(after.nodes()).extracting(NodeView::state).containsExactly("UNCLEAN (offline)", "online");
        assertThat(after.resources().get(0).role()).isEqualTo("Unknown");
    }

    @Test
    void aServiceOnThisNodeIsShownUntilTheNodeReboots() {
        assertThat(seenAloneBy(HOST, LIFE).resources().get(0).role()).isEqualTo("Started");
        assertThat(seenAloneBy(HOST, new Incarnation("uuid", "next", 2))
                        .resources()
                        .get(0)
                        .role())
                .isEqualTo("Stopped");
    }

    @Test
    void onlyANodeThatLeftInOrderIsDrained() {
        apply(new Entry.SetAttribute(OTHER, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        apply(new Entry.Drained(1, OTHER, LIFE, 100));
        apply(new Entry.Lost(1, HOST, Optional.of(LIFE), "is absent", 100));

        assertThat(seenAloneBy(HOST, LIFE).nodes())
                .extracting(NodeView::drained)
                .containsExactly(false, true);
    }
}
