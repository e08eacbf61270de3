package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginChange.Step;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.plugin.Rollout;
import org.systole.core.plugin.RolloutRules;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;

/** Also covers {@link RolloutRules} and {@link PluginCodec}: each entry and each state is encoded and read back. */
class PluginEntriesTest {
    private static final PluginJar V1 = new PluginJar("1.0.0", "1".repeat(64));
    private static final PluginJar V2 = new PluginJar("2.0.0", "2".repeat(64));

    private final StateBuilder cluster = StateBuilder.cluster("n1", "n2", "n3", "n4")
            .joined("n1")
            .joined("n2")
            .joined("n3")
            .joined("n4")
            .knowing(LogLevel.NEWEST);
    private int rollouts;

    private void apply(PluginChange change) {
        cluster.apply(new Entry.Plugins(change, 100));
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state())).plugins())
                .isEqualTo(plugins());
    }

    private ClusterPlugins plugins() {
        return cluster.state().plugins();
    }

    private void start(String name, Optional<PluginJar> jar) {
        apply(new PluginChange.Start("id" + ++rollouts, PluginSet.of(name, jar)));
    }

    private void start(PluginJar jar) {
        start("demo", Optional.of(jar));
    }

    private PluginChange progress(Step step) {
        Rollout rollout = plugins().rollout().orElseThrow();
        return new PluginChange.Progress(rollout.id(), rollout.turn().number(), step, "it threw <&>");
    }

    private void step(String node, Step step) {
        assertThat(plugins().rollout().orElseThrow().turn().node().value()).isEqualTo(node);
        apply(progress(step));
    }

    private void succeed(String... nodes) {
        for (String node : nodes) {
            step(node, Step.ACTIVATING);
            step(node, Step.SUCCEEDED);
        }
    }

    private void install(PluginJar jar) {
        start(jar);
        succeed("n1", "n2", "n3", "n4");
    }

    private String result() {
        assertThat(plugins().rollout()).isEmpty();
        return plugins().results().get(plugins().results().size() - 1).message();
    }

    private void publish(String node, long incarnation) {
        PluginFile file = new PluginFile(
                "demo", "1", "", "local", "active", "/a b", List.of("agent x:y"), List.of("other"), "why");
        apply(new PluginChange.Publish(
                new NodeId(node),
                new ClusterPlugins.Inventory(StateBuilder.life(node, 1, incarnation), List.of(file))));
    }

    private static PluginChange.Start set(String id) {
        return new PluginChange.Start(
                id,
                new PluginSet(new TreeMap<>(
                        Map.of("demo", Optional.of(V2), "library", Optional.of(V1), "old", Optional.empty()))));
    }

    @Test
    void theMembersOfASetChangeTogetherOrNotAtAll() {
        install(V1);
        start("old", Optional.of(V1));
        succeed("n1", "n2", "n3", "n4");
        var before = plugins().installed();

        apply(set("fails"));
        succeed("n1");
        step("n2", Step.FAILED);
        succeed("n1");
        assertThat(plugins().installed()).isEqualTo(before);

        apply(set("succeeds"));
        succeed("n1", "n2", "n3", "n4");
        assertThat(result())
                .startsWith("the installation of demo 2.0.0 (222222222222), library 1.0.0 (111111111111) and the"
                        + " removal of old succeeded");
        assertThat(plugins().current(List.of("demo", "library", "old"))).isEqualTo(set("").set());
        assertThat(plugins().changedWith("demo")).containsExactly("library", "old");

        install(V1);
        assertThat(plugins().changedWith("demo")).isEmpty();
        assertThat(plugins().changedWith("library")).containsExactly("old");
    }

    @Test
    void aSetIsRefusedWhileANodeMayRunThePreviousRelease() {
        StateBuilder mixed = StateBuilder.cluster("n1").joined("n1").knowing(LogLevel.OLDEST_PEER);
        PluginSet two = new PluginSet(new TreeMap<>(Map.of("a", Optional.of(V1), "b", Optional.of(V2))));

        mixed.apply(new Entry.Plugins(new PluginChange.Start("two", two), 100));
        assertThat(mixed.state().plugins().rollout()).isEmpty();

        PluginChange.Start one = new PluginChange.Start("one", PluginSet.of("a", Optional.of(V1)));
        mixed.apply(new Entry.Plugins(one, 100));
        assertThat(mixed.state().plugins().rollout()).isPresent();
        assertThat(Xml.compact(PluginCodec.write(one))).startsWith("<start id=\"one\" name=\"a\"><jar ");
    }

    @Test
    void theInstalledVersionChangesWhenEachOnlineNodeHasHadItsTurn() {
        install(V1);
        cluster.lost("n2");
        start(V2);
        succeed("n1", "n3");
        assertThat(plugins().current("demo")).contains(V1);
        assertThat(plugins().checksums()).containsExactly(V1.sha256(), V2.sha256());

        succeed("n4");

        assertThat(result()).isEqualTo("the installation of demo 2.0.0 (222222222222) succeeded on n1, n3, n4");
        assertThat(plugins().installed().get("demo"))
                .isEqualTo(new ClusterPlugins.Installed(Optional.of(V2), Optional.of(V1)));
    }

    @Test
    void aFailureRollsBackTheChangedNodesEvenIfOneOfThemFailsToo() {
        install(V1);
        start(V2);
        succeed("n1", "n2");
        step("n3", Step.FAILED);
        step("n1", Step.FAILED);
        succeed("n2");

        assertThat(result()).endsWith("was rolled back, because it failed on n3: it threw <&>");
        assertThat(plugins().current("demo")).contains(V1);
    }

    @Test
    void aNodeThatIsLostBeforeItActivatesGetsItsTurnWhenItReturns() {
        start(V1);
        cluster.lost("n1");
        cluster.apply(new Entry.ConfirmDown(new NodeId("n1"), "ana", 100));
        cluster.joined("n1", StateBuilder.life("n1", 2, 2));

        succeed("n2", "n1", "n3", "n4");

        assertThat(result()).endsWith("succeeded on n1, n2, n3, n4");
    }

    @Test
    void aJarThatMayHaveEndedTheFirstNodeReachesNoOther() {
        start(V1);
        step("n1", Step.ACTIVATING);
        cluster.lost("n1");

        assertThat(result()).endsWith("because n1 was lost while it activated the plug-in");
        assertThat(plugins().inUse()).isFalse();
    }

    @Test
    void aTurnThatAWitnessPassedDoesNotProveTheJar() {
        start(V1);
        step("n1", Step.EXPIRED);
        step("n2", Step.ACTIVATING);
        cluster.lost("n2");

        assertThat(result()).endsWith("because n2 was lost while it activated the plug-in");
    }

    @Test
    void aProvenJarSurvivesOneLossDuringActivation() {
        start(V1);
        succeed("n1");
        step("n2", Step.ACTIVATING);
        cluster.lost("n2");
        succeed("n3", "n4");

        assertThat(result()).endsWith("succeeded on n1, n3, n4");
    }

    @Test
    void aSecondLossDuringActivationRollsBack() {
        start(V1);
        succeed("n1");
        for (String node : List.of("n2", "n3")) {
            step(node, Step.ACTIVATING);
            cluster.lost(node);
        }
        succeed("n1");

        assertThat(result()).endsWith("because n3 was lost while it activated the plug-in");
    }

    @Test
    void anExpiredTurnIsSkippedUnlessTheActivationHadBegun() {
        start(V1);
        PluginChange late = progress(Step.SUCCEEDED);
        step("n1", Step.EXPIRED);
        apply(late);
        assertThat(cluster.last().accepted()).isFalse();

        step("n2", Step.ACTIVATING);
        step("n2", Step.EXPIRED);

        assertThat(result()).endsWith("because n2 did not finish its activation in time");
    }

    @Test
    void aJarThatNoNodeTriedIsNotInstalled() {
        start(V1);
        List.of("n1", "n2", "n3", "n4").forEach(node -> step(node, Step.EXPIRED));

        assertThat(result()).endsWith("no node took its turn");
        assertThat(plugins().installed()).isEmpty();
    }

    @Test
    void installingTheSameJarAgainKeepsThePreviousVersionAndOnlyTenResults() {
        install(V1);
        IntStream.range(0, 11).forEach(i -> install(V2));

        assertThat(plugins().installed().get("demo").previous()).contains(V1);
        assertThat(plugins().results()).hasSize(10);
    }

    @Test
    void onlyTheLatestRemovalCanBeUndone() {
        for (String name : List.of("a", "b")) {
            start(name, Optional.of(V1));
            succeed("n1", "n2", "n3", "n4");
            start(name, Optional.empty());
            succeed("n1", "n2", "n3", "n4");
        }

        assertThat(plugins().installed())
                .containsExactly(Map.entry("b", new ClusterPlugins.Installed(Optional.empty(), Optional.of(V1))));
    }

    @Test
    void refusesASecondRolloutAndTheRemovalOfWhatIsNotInstalled() {
        start("demo", Optional.empty());
        assertThat(cluster.last().text()).isEqualTo("demo is not installed cluster-wide");
        start(V1);
        start(V2);
        assertThat(cluster.last().text()).contains("demo 1.0.0", "is in progress");
    }

    @Test
    void anInventoryOutlastsItsNodeAndLeavesTheVersionOfTheCibAlone() {
        var version = cluster.state().version();
        publish("n2", 1);
        publish("n3", 7);
        assertThat(cluster.state().version()).isEqualTo(version);

        cluster.lost("n2");

        assertThat(plugins().inventories()).containsOnlyKeys(new NodeId("n2"));
        assertThat(PluginEntries.settled(cluster.state().without(new NodeId("n2")), TreeSet::new)
                        .plugins()
                        .inventories())
                .isEmpty();
    }

    @Test
    void besideAnEarlierVersionNothingIsKeptOrAccepted() {
        publish("n1", 1);
        cluster.knowing(RuleChange.PLUGINS.level() - 1);
        start(V1);

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(new String(StateCodec.encode(cluster.state()), StandardCharsets.UTF_8))
                .doesNotContain("<plugins");
    }

    @Test
    void aChecksumCannotNameAnotherFile() {
        assertThatThrownBy(() -> new PluginJar("1", "../../authkeys")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aRollbackWorksWhileAllNodesAreUnclean() {
        install(V2);
        cluster.knowing(LogLevel.NEWEST).lost("n1").lost("n2").lost("n3").lost("n4");

        start(V1);
        succeed("n1");

        assertThat(plugins().current("demo")).contains(V1);
    }
}
