package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;

class FencingRulesTest {
    private static final NodeId N2 = new NodeId("n2");
    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");

    private Optional<Demand> demand() {
        return cluster.state().fencing().demand(N2);
    }

    private void ask(String how, String who) {
        cluster.apply(new Entry.FenceRequest(N2, how, who, "a reason", 100));
    }

    @Test
    void ofSeveralRequestsTheShorterDelayCounts() {
        cluster.apply(new Entry.FenceRequest(N2, "off", "ana", "a reason", 100, 60));
        assertThat(demand()).get().extracting(Demand::delay).isEqualTo(60L);
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state()))
                        .fencing()
                        .demand(N2))
                .isEqualTo(demand());

        cluster.apply(new Entry.FenceRequest(N2, "off", "eva", "now", 101, Demand.AT_ONCE));

        assertThat(demand()).get().extracting(Demand::delay).isEqualTo(Demand.AT_ONCE);
    }

    @Test
    void triesInVainAreCountedUntilTheNodeIsFenced() {
        cluster.lost("n2");
        assertThat(demand()).map(Demand::who).contains("the cluster, coordinated by n1");
        cluster.fencing("n2", "n1").fenced("n2", Outcome.FAILED);
        cluster.fencing("n2", "n1").fenced("n2", Outcome.UNKNOWN);
        assertThat(demand()).map(Demand::tries).contains(2);

        cluster.fencing("n2", "n1").fenced("n2", Outcome.CONFIRMED);

        assertThat(demand()).isEmpty();
        assertThat(cluster.node("n2").life()).isEqualTo(Life.DOWN);
    }

    @Test
    void requestsForOneNodeAreOneAndWhoIsToStayOffStaysOff() {
        ask("reboot", "ana");
        ask("off", "ben");
        ask("reboot", "cem");

        assertThat(cluster.last().accepted()).isTrue();
        assertThat(demand()).contains(new Demand(N2, "off", "ana", "a reason", 100, 0, 0));
    }

    @Test
    void aNodeThatIsRebootingCanBeSwitchedOff() {
        cluster.knowing(LogLevel.NEWEST);
        ask("reboot", "ana");
        cluster.fencing("n2", "n1", "reboot", 100).fenced("n2", Outcome.CONFIRMED);
        ask("reboot", "ana");
        assertThat(cluster.last().accepted()).isFalse();

        ask("off", "ana");

        assertThat(demand()).map(Demand::how).contains("off");
        cluster.fencing("n2", "n1", "off", 100).fenced("n2", Outcome.CONFIRMED);
        assertThat(cluster.state().fencingHistory()).extracting(Fencing::how).containsExactly("reboot", "off");
        assertThat(cluster.node("n2").life()).isEqualTo(Life.DOWN);
    }

    private void switchOffWhileDown() {
        cluster.knowing(LogLevel.NEWEST);
        cluster.apply(new Entry.SetAttribute(N2, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        cluster.apply(new Entry.Drained(StateBuilder.TERM, N2, StateBuilder.life("n2", 1, 1), 100));
        ask("off", "ana");
        cluster.fencing("n2", "n1", "off", 100).fenced("n2", Outcome.FAILED).fencing("n2", "n1", "off", 100);
        assertThat(cluster.node("n2").drained()).isTrue();
        assertThat(cluster.state().fencings()).containsKey(N2);
    }

    @Test
    void aConfirmationEndsTheAttemptsToSwitchOffANodeThatIsDown() {
        switchOffWhileDown();
        ask("on", "ben");
        assertThat(cluster.last().accepted()).isFalse();

        cluster.apply(new Entry.ConfirmDown(N2, "ana", 101));

        assertThat(demand()).isEmpty();
        assertThat(cluster.state().fencings()).isEmpty();
    }

    @Test
    void aNodeThatIsDownJoinsOnlyBetweenTheAttemptsToSwitchItOff() {
        switchOffWhileDown();

        cluster.apply(new Entry.Joined(StateBuilder.TERM, N2, StateBuilder.life("n2", 1, 2), 100));
        assertThat(cluster.last().text()).isEqualTo("n2 is being switched off");

        cluster.fenced("n2", Outcome.FAILED).joined("n2", StateBuilder.life("n2", 1, 2));
        assertThat(cluster.node("n2").online()).isTrue();
        assertThat(demand()).isEmpty();
    }

    @Test
    void besideThePreviousReleaseAJoinEndsTheAttemptToSwitchOffANodeThatIsDown() {
        switchOffWhileDown();
        cluster.knowing(LogLevel.OLDEST_PEER);

        cluster.joined("n2", StateBuilder.life("n2", 1, 2));

        assertThat(cluster.node("n2").online()).isTrue();
        assertThat(demand()).isEmpty();
        assertThat(cluster.state().fencings()).isEmpty();
    }

    @Test
    void aConfirmationByHandOvertakesTheAttempt() {
        ask("reboot", "ana");
        cluster.fencing("n2", "n1").apply(new Entry.ConfirmDown(N2, "ben", 105));

        assertThat(demand()).isEmpty();
        assertThat(cluster.state().fencings()).isEmpty();
        assertThat(cluster.state().fencingHistory()).singleElement().satisfies(f -> {
            assertThat(f.outcome()).isEqualTo(Outcome.OVERTAKEN);
            assertThat(f.said()).contains("ben");
        });
    }

    @ParameterizedTest
    @EnumSource(FencingEffect.class)
    void theEffectOfAFencingSurvivesTheLogAndASnapshot(FencingEffect effect) {
        fenceWith(effect);

        ClusterState restored = StateCodec.decode(StateCodec.encode(cluster.state()));
        assertThat(restored.node(N2).fencingEffect()).isEqualTo(effect);
        assertThat(restored.fencingHistory())
                .extracting(attempt -> attempt.order().effect())
                .containsExactly(effect);
    }

    @Test
    void confirmingAFencedNodeChangesOnlyTheEffect() {
        fenceWith(FencingEffect.ACCESS_CUT);
        ClusterState before = cluster.state();

        cluster.apply(new Entry.ConfirmDown(N2, "ben", 105));

        assertThat(cluster.last().accepted()).isTrue();
        assertThat(cluster.state())
                .isEqualTo(before.withNode(before.node(N2).withFencingEffect(FencingEffect.POWER_CUT)));
    }

    private void fenceWith(FencingEffect effect) {
        NodeRecord executor = cluster.lost("n2").node("n1");
        FencingOrder order = new FencingOrder(
                N2,
                cluster.node("n2").incarnation(),
                "off",
                List.of("device"),
                executor.node(),
                executor.incarnation().orElseThrow(),
                1000,
                "a reason",
                "",
                100,
                effect);
        cluster.apply(EntryCodec.decode(EntryCodec.encode(new Entry.FenceIntent(StateBuilder.TERM, order))));
        assertThat(cluster.fenced("n2", Outcome.CONFIRMED).node("n2").fenced()).isTrue();
    }

    @Test
    void aBootOfTheNodeOvertakesTheAttemptToo() {
        cluster.lost("n2").fencing("n2", "n1").joined("n2", StateBuilder.life("n2", 2, 2));

        assertThat(demand()).isEmpty();
        assertThat(cluster.state().fencingHistory())
                .extracting(Fencing::outcome)
                .containsExactly(Outcome.OVERTAKEN);
    }

    @Test
    void switchingOnFencesNobodyAndIsSettledByItsConfirmation() {
        ask("on", "ana");
        assertThat(cluster.node("n2").online()).isTrue();
        cluster.fencing("n2", "n1", "on", 100);
        assertThat(cluster.last().accepted()).isTrue();
        assertThat(cluster.state().beingFenced()).isEmpty();

        cluster.fenced("n2", Outcome.CONFIRMED);

        assertThat(demand()).isEmpty();
        assertThat(cluster.node("n2").online()).isTrue();
        assertThat(cluster.state().fencing().brake().cuts()).isEmpty();
    }

    @Test
    void whoIsToBeFencedNeedNotBeSwitchedOnAnyMore() {
        ask("on", "ana");
        cluster.fencing("n2", "n1", "on", 100);

        cluster.lost("n2");

        assertThat(demand()).map(Demand::cuts).contains(true);
        assertThat(cluster.state().fencings()).isEmpty();
        cluster.fencing("n2", "n1");
        assertThat(cluster.last().accepted()).isTrue();
    }

    @Test
    void whatAnOperatorAskedForInVainIsForgottenWithTheHistory() {
        ask("on", "ana");
        cluster.apply(new Entry.ForgetFencings(Optional.of(N2), 101));

        assertThat(demand()).isEmpty();
    }

    @Test
    void nobodyIsSwitchedOnUnasked() {
        cluster.fencing("n2", "n1", "on", 100);

        assertThat(cluster.last().accepted()).isFalse();
    }

    @Test
    void theHistoryIsForgottenForOneNodeOrAll() {
        cluster.lost("n2").fencing("n2", "n1").fenced("n2", Outcome.FAILED);
        cluster.apply(new Entry.ForgetFencings(Optional.of(new NodeId("n3")), 110));
        assertThat(cluster.state().fencingHistory()).hasSize(1);

        cluster.apply(new Entry.ForgetFencings(Optional.empty(), 110));

        assertThat(cluster.state().fencingHistory()).isEmpty();
        assertThat(demand()).map(Demand::tries).contains(1);
    }

    @Test
    void anUnknownNodeIsRefusedWithTheNamesThereAre() {
        cluster.apply(new Entry.FenceRequest(new NodeId("n9"), "off", "ana", "", 100));

        assertThat(cluster.last().text()).isEqualTo("n9 is not a node of this cluster; nodes are [n1, n2, n3]");
    }

    @Test
    void aSnapshotHoldsItAll() {
        ask("off", "ana");
        cluster.fencing("n2", "n1").fenced("n2", Outcome.CONFIRMED).lost("n3").fencing("n3", "n1");
        cluster.apply(new Entry.ReleaseBrake("ana", "why not", 110));

        assertThat(StateCodec.decode(StateCodec.encode(cluster.state())).fencing())
                .isEqualTo(cluster.state().fencing());
    }
}
