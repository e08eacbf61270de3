package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.codec.StateCodec;

/** Nodes whose state began with the snapshot of an earlier version apply the log as all others do. */
class LogLevelTest {
    private static final String LEVEL_2 = LogLevel.WORD + RuleChange.DEFINITIONS.level();

    private final StateBuilder cluster = StateBuilder.ofEarlierVersion("n1", "n2", "n3")
            .joined("n1")
            .joined("n2")
            .joined("n3");

    private Entry says(String node, String... words) {
        return new Entry.Agents(
                new NodeId(node),
                cluster.state().node(new NodeId(node)).incarnation().orElseThrow(),
                new TreeSet<>(List.of(words)),
                100);
    }

    /** What a node of the first level writes of this state: it keeps no more than it knows. */
    private static ClusterState ofFirstLevel(ClusterState state) {
        String text = new String(StateCodec.encode(state), StandardCharsets.UTF_8);
        String known = text.replaceAll(" level=\"\\d+\"", "")
                .replaceAll("(?s)<definition [^>]*/>|<definition .*?</definition>", "")
                .replaceAll("<with ?/>|<with></with>", "")
                .replaceAll(" locked-since=\"\\d+\"", "");
        return StateCodec.decode(known.getBytes(StandardCharsets.UTF_8));
    }

    private static ClusterState after(ClusterState state, Entry entry) {
        return Replay.apply(state, new Position(StateBuilder.TERM, 1000), entry).state();
    }

    private Entry configured(String option) {
        Element base = cluster.state().configurationDocument();
        Element configuration = base.childOrEmpty("configuration");
        Element web = Element.of("primitive", "id", "web", "class", "ocf", "provider", "x", "type", "Y")
                .and(Element.of("instance_attributes", "id", "a")
                        .and(Element.of("nvpair", "id", "b", "name", "ip", "value", option)));
        Element resources = configuration.childOrEmpty("resources").replacing(web);
        Element changed = base.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(configuration.replacing(resources));
        return new Entry.Configure(CibPatch.between(base, changed), "ana", "cibadmin", "test", 100);
    }

    @Test
    void isWhatAllNodesSaid() {
        cluster.apply(says("n1", LEVEL_2, "ocf:x:Y")).apply(says("n2", LEVEL_2));
        assertThat(cluster.state().level()).isEqualTo(LogLevel.FIRST);

        cluster.apply(says("n3", "systole:node", LEVEL_2));

        assertThat(cluster.state().level()).isEqualTo(RuleChange.DEFINITIONS.level());
    }

    @Test
    void isNotForgottenBySnapshotsOfEarlierVersions() {
        cluster.apply(says("n1", "ocf:x:Y")).apply(says("n2", LEVEL_2)).apply(says("n3", LEVEL_2));
        Entry last = says("n1", LEVEL_2);

        assertThat(after(ofFirstLevel(cluster.state()), last).level())
                .isEqualTo(after(cluster.state(), last).level())
                .isEqualTo(RuleChange.DEFINITIONS.level());
    }

    @Test
    void isTheSameThoughANodeIsDownThatSaidIt() {
        cluster.apply(says("n1", "ocf:x:Y")).apply(says("n2", LEVEL_2)).apply(says("n3", LEVEL_2));
        cluster.apply(new Entry.SetAttribute(new NodeId("n3"), NodeRecord.SHUTDOWN, Optional.of("1"), 100))
                .apply(new Entry.Drained(
                        StateBuilder.TERM,
                        new NodeId("n3"),
                        cluster.state().node(new NodeId("n3")).incarnation().orElseThrow(),
                        100));
        assertThat(cluster.state().node(new NodeId("n3")).life()).isEqualTo(Life.DOWN);
        Entry last = says("n1", LEVEL_2);

        assertThat(after(ofFirstLevel(cluster.state()), last).level())
                .isEqualTo(after(cluster.state(), last).level());
    }

    @Test
    void staysWhileANodeIsAway() {
        cluster.apply(says("n1", LEVEL_2)).apply(says("n2", LEVEL_2)).apply(says("n3", LEVEL_2));

        cluster.lost("n3");

        assertThat(cluster.state().level()).isEqualTo(RuleChange.DEFINITIONS.level());
    }

    @Test
    void makesAllAgreeWithWhatResourcesWereStarted() {
        cluster.apply(says("n2", LEVEL_2)).apply(says("n3", LEVEL_2)).apply(configured("1"));
        cluster.absent("web", "n1", "n2", "n3").started("web", "n1").apply(configured("2"));
        Entry last = says("n1", LEVEL_2);

        ClusterState all = after(cluster.state(), last);

        assertThat(StateCodec.encode(after(ofFirstLevel(cluster.state()), last)))
                .asString()
                .isEqualTo(new String(StateCodec.encode(all), StandardCharsets.UTF_8));
        assertThat(all.node(new NodeId("n1"))
                        .resources()
                        .get(new ResourceId("web"))
                        .definition())
                .hasValueSatisfying(d -> assertThat(d.parameters()).containsEntry("ip", "2"));
    }
}
