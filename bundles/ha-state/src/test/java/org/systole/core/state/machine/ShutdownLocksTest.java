package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.TERM;
import static org.systole.core.state.StateBuilder.life;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.ResourceRecord;

/** What is kept of a node that was shut down while {@code shutdown-lock} is on. */
class ShutdownLocksTest {
    private static final ResourceId WEB = new ResourceId("web");
    private static final NodeId N1 = new NodeId("n1");

    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2").joined("n1").joined("n2");

    private void level(int known) {
        List.of("n1", "n2").forEach(node -> cluster.apply(says(node, life(node, 1, 1), known)));
    }

    private static Entry says(String node, Incarnation life, int known) {
        return new Entry.Agents(new NodeId(node), life, new TreeSet<>(List.of(LogLevel.WORD + known)), 100);
    }

    private void locks(boolean on) {
        Element base = cluster.state().configurationDocument();
        Element option = Element.of("nvpair", "id", "l", "name", "shutdown-lock", "value", String.valueOf(on));
        Element options = Element.of("crm_config")
                .and(Element.of("cluster_property_set", "id", "o").and(option));
        Element changed = base.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(base.childOrEmpty("configuration").replacing(options));
        cluster.apply(new Entry.Configure(CibPatch.between(base, changed), "ana", "cibadmin", "test", 100));
    }

    /** It runs web, and a copy of what runs everywhere; all stops, and it leaves. */
    private void leaves() {
        cluster.absent("web", "n1", "n2").absent("every", "n1", "n2");
        cluster.started("web", "n1").started("every", "n1");
        cluster.apply(new Entry.SetAttribute(N1, NodeRecord.SHUTDOWN, Optional.of("90"), 90));
        for (String resource : List.of("web", "every")) {
            cluster.intent("stop", resource, "n1").result(resource, "n1", 0);
        }
        cluster.apply(new Entry.Drained(TERM, N1, life("n1", 1, 1), 100));
        assertThat(cluster.state().node(N1).life()).isEqualTo(Life.DOWN);
    }

    private Optional<Long> lock() {
        return Optional.ofNullable(cluster.state().node(N1).resources().get(WEB))
                .map(ResourceRecord::lockedSince)
                .filter(since -> since > 0);
    }

    private Element written() {
        return CibRendering.cib(cluster.state(), true)
                .descendants()
                .filter(e -> e.name().equals("node_state")
                        && e.attribute("uname", "").equals("n1"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whatRanThereIsLockedToItSinceItAskedToLeave() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();

        assertThat(lock()).contains(90L);
        assertThat(cluster.state().node(N1).resources()).containsOnlyKeys(WEB);
        Element resource = written()
                .descendants()
                .filter(e -> e.name().equals("lrm_resource"))
                .findFirst()
                .orElseThrow();
        assertThat(resource.attributes()).containsEntry("id", "web").containsEntry("shutdown-lock", "90");
        assertThat(resource.children("lrm_rsc_op").map(o -> o.attribute("operation", "")))
                .contains("stop");
    }

    @Test
    void snapshotsHaveIt() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();

        assertThat(StateCodec.decode(StateCodec.encode(cluster.state())).node(N1))
                .isEqualTo(cluster.state().node(N1));
    }

    @Test
    void withoutTheOptionItsHistoryGoesWithIt() {
        level(LogLevel.NEWEST);
        leaves();

        assertThat(cluster.state().node(N1).resources()).isEmpty();
    }

    @Test
    void nothingIsLockedWhileANodeDoesNotKnowLocks() {
        level(RuleChange.SHUTDOWN_LOCKS_AND_TICKETS.level() - 1);
        locks(true);
        leaves();

        assertThat(cluster.state().node(N1).resources()).isEmpty();
    }

    /** Until it is asked, it is not certain that it does not run there. */
    @Test
    void theLockLastsUntilItStartsOnTheNodeThatIsBack() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();
        cluster.joined("n1", life("n1", 2, 2));
        assertThat(lock()).contains(90L);
        assertThat(cluster.state().node(N1).certainlyInactive(WEB)).isFalse();
        assertThat(written().descendants().filter(e -> e.name().equals("lrm_resource")))
                .singleElement()
                .satisfies(r -> assertThat(r.attribute("shutdown-lock", "")).isEqualTo("90"));

        cluster.absent("web", "n1");
        assertThat(lock()).contains(90L);
        cluster.started("web", "n1");
        assertThat(lock()).isEmpty();
    }

    @Test
    void itEndsWhenTheNodeIsLostOtherwise() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();
        cluster.joined("n1", life("n1", 2, 2)).lost("n1");
        cluster.apply(new Entry.ConfirmDown(N1, "ana", 100));

        assertThat(cluster.state().node(N1).life()).isEqualTo(Life.DOWN);
        assertThat(lock()).isEmpty();
    }

    @Test
    void itEndsWhenSomebodyCleansUpOnThatNodeOnly() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();
        cluster.apply(new Entry.CleanUp(WEB, Optional.empty(), 100));
        assertThat(lock()).contains(90L);

        cluster.apply(new Entry.CleanUp(WEB, Optional.of(N1), 100));
        assertThat(lock()).isEmpty();
    }

    @Test
    void itEndsWithTheOption() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();
        locks(false);

        assertThat(cluster.state().node(N1).resources()).isEmpty();
    }

    /** An older node came, took over a snapshot without what it does not know, and was updated. */
    @Test
    void allAgreeWhenANodeDidNotKnowLocksForAWhile() {
        level(LogLevel.NEWEST);
        locks(true);
        leaves();
        String snapshot = new String(StateCodec.encode(cluster.state()), StandardCharsets.UTF_8);
        ClusterState other = StateCodec.decode(
                snapshot.replaceAll(" locked-since=\"\\d+\"", "").getBytes(StandardCharsets.UTF_8));
        assertThat(other).isNotEqualTo(cluster.state());

        cluster.apply(says("n2", life("n2", 1, 1), 1));
        assertThat(lock()).isEmpty();
        List<Entry> update = List.of(
                says("n2", life("n2", 1, 1), 1),
                new Entry.Joined(TERM, N1, life("n1", 2, 2), 100),
                says("n1", life("n1", 2, 2), 2),
                says("n2", life("n2", 1, 1), 2));
        update.stream().skip(1).forEach(cluster::apply);
        for (Entry entry : update) {
            other = Replay.apply(other, new Position(TERM, 1000), entry).state();
        }

        assertThat(cluster.state().level()).isEqualTo(2);
        assertThat(new String(StateCodec.encode(other), StandardCharsets.UTF_8))
                .isEqualTo(new String(StateCodec.encode(cluster.state()), StandardCharsets.UTF_8));
    }
}
