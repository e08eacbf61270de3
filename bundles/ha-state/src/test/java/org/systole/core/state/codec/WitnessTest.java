package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;
import static org.systole.core.state.StateBuilder.life;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.verify.Verifier;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.Known;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;

/** A node that only votes: nothing starts there, and it is in nobody's way. */
class WitnessTest {
    private static Entry.Agents says(StateBuilder cluster, String node, String... agents) {
        return new Entry.Agents(
                new NodeId(node), cluster.node(node).incarnation().orElseThrow(), StateBuilder.published(agents), 100);
    }

    /** n3 is a witness in its first life. */
    private static StateBuilder withWitness() {
        StateBuilder cluster =
                cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
        return cluster.apply(says(cluster, "n3", "systole:node", Capabilities.WITNESS));
    }

    @Test
    void needsNoProbeBeforeSomethingStartsElsewhere() {
        StateBuilder cluster = withWitness().absent("web", "n1", "n2").started("web", "n1");

        assertThat(cluster.known("web", "n1")).isEqualTo(Known.STARTED);
    }

    @Test
    void isKnownToThePlan() {
        SnapshotInput input = new SnapshotInput(CibRendering.cib(withWitness().state(), true), true, Instant.EPOCH);

        assertThat(ClusterSnapshot.of(input).witness(new NodeId("n3"))).isTrue();
        assertThat(ClusterSnapshot.of(input).witness(new NodeId("n1"))).isFalse();
    }

    @Test
    void refusesToRunAnything() {
        StateBuilder cluster = withWitness().absent("web", "n1", "n2", "n3").intent("start", "web", "n3");

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.last().text()).contains("witness");
    }

    @Test
    void isDownAtOnceWhenItIsLost() {
        StateBuilder cluster = withWitness().absent("web", "n1", "n2").lost("n3");

        assertThat(cluster.node("n3").life()).isEqualTo(Life.DOWN);
        assertThat(cluster.node("n3").why()).contains("is gone", "witness");
        assertThat(cluster.started("web", "n2").known("web", "n2")).isEqualTo(Known.STARTED);
        assertThat(cluster.joined("n3", life("n3", 1, 2)).node("n3").online()).isTrue();
    }

    @Test
    void countsAsOneOnlyWhenItSaysSo() {
        StateBuilder cluster =
                cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
        cluster.apply(says(cluster, "n3", "systole:node"))
                .absent("web", "n1", "n2")
                .intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.lost("n3").node("n3").life()).isEqualTo(Life.UNCLEAN);
    }

    @Test
    void isFencedIfItMayStillRunWhatItRanBeforeItWasOne() {
        StateBuilder cluster =
                cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
        cluster.absent("web", "n1", "n2", "n3").started("web", "n3").joined("n3", life("n3", 1, 2));
        cluster.apply(says(cluster, "n3", "systole:node", Capabilities.WITNESS)).intent("start", "web", "n1");
        assertThat(cluster.last().accepted()).isFalse();

        cluster.lost("n3").intent("start", "web", "n1");
        assertThat(cluster.node("n3").life()).isEqualTo(Life.UNCLEAN);
        assertThat(cluster.last().accepted()).isFalse();
    }

    @Test
    void isFencedIfAStartWasUnderWayWhenItBecameOne() {
        StateBuilder cluster =
                cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
        cluster.absent("web", "n1", "n2", "n3").intent("start", "web", "n3");
        cluster.apply(says(cluster, "n3", "systole:node", Capabilities.WITNESS)).lost("n3");

        assertThat(cluster.node("n3").life()).isEqualTo(Life.UNCLEAN);
    }

    /** n3 was made a witness while it was down, and has joined again without having published anything. */
    private static StateBuilder withDesignatedWitness(int level) {
        StateBuilder cluster =
                cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3").knowing(level);
        return cluster.apply(says(cluster, "n3", Capabilities.WITNESS, LogLevel.WORD + level))
                .lost("n3")
                .apply(new Entry.ChangeNodes(new NodesChange.Witness(new NodeId("n3"), true), "root", "test", 100))
                .joined("n3", life("n3", 1, 2));
    }

    @ParameterizedTest
    @CsvSource({"5, UNCLEAN", "6, DOWN"})
    void isNotFencedIfItIsLostBeforeItHasPublishedItsRole(int level, Life expected) {
        assertThat(withDesignatedWitness(level).lost("n3").node("n3").life()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, UNCLEAN", "6, ONLINE"})
    void isNotFencedOnRequest(int level, Life expected) {
        StateBuilder cluster = withDesignatedWitness(level);

        cluster.apply(new Entry.FenceRequest(new NodeId("n3"), "reboot", "root", "a test", 100));

        assertThat(cluster.node("n3").life()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 1"})
    void publishesADueRestart(int level, int products) {
        StateBuilder cluster = withDesignatedWitness(level);

        cluster.apply(says(cluster, "n3", LogLevel.WORD + level, Capabilities.RESTART_DUE + "Systole"));

        assertThat(cluster.node("n3").capabilities().updatedProducts()).hasSize(products);
    }

    @Test
    void isKnownToTheVerifierWhileItIsDown() {
        ClusterState state = withDesignatedWitness(LogLevel.NEWEST).lost("n3").state();

        assertThat(Verifier.witnessesIn(CibRendering.cib(state, true))).containsExactly("n3");
    }

    @Test
    void aChangeOfTheRoleIsRenderedAtOnce() {
        StateBuilder cluster = withWitness().lost("n3");
        RenderedCib rendering = new RenderedCib();
        assertThat(Verifier.witnessesIn(rendering.of(cluster.state(), true))).isEmpty();

        cluster.apply(new Entry.ChangeNodes(new NodesChange.Witness(new NodeId("n3"), true), "root", "test", 100));
        assertThat(Verifier.witnessesIn(rendering.of(cluster.state(), true))).containsExactly("n3");

        cluster.apply(new Entry.ChangeNodes(new NodesChange.Witness(new NodeId("n3"), false), "root", "test", 100));
        assertThat(Verifier.witnessesIn(rendering.of(cluster.state(), true))).isEmpty();
    }
}
