package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeVote;
import org.systole.core.state.machine.InterruptedUnfencings;

/** A request to switch off a node that is already down. */
class FenceOffRequestTest {
    private static final String SBD = "<primitive id='sbd' class='stonith' type='fence_sbd'/>";

    private static Members cluster(String devices) {
        return new Members(
                CoordinatedCluster.options("stonith-watchdog-timeout=-1") + "<resources>" + devices + "</resources>",
                "stonith:z",
                "stonith:fence_sbd",
                Capabilities.WATCHDOG + 20_000,
                Capabilities.MAILBOX + "boot:id",
                LogLevel.WORD + LogLevel.NEWEST);
    }

    private static Members withNode1Down(String devices) {
        Members cluster = cluster(devices);
        cluster.lost(NODE1);
        cluster.apply(new Entry.ConfirmDown(NODE1, "ana", 100));
        cluster.see(Members.NODES.subList(1, 3));
        return cluster;
    }

    private static Optional<Answer.Refused> refusal(Members cluster) {
        return new Forecaster(cluster.known.state, cluster.known.view, 100)
                .refusal(new Verb.Fence(NODE1, "off", "test", "ana"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SBD, ""})
    void sbdAndWatchdogsCannotSwitchOffANodeThatIsDown(String devices) {
        assertThat(refusal(withNode1Down(devices))).get().asString().contains("node1 is already down");
        assertThat(refusal(cluster(devices))).as("a member").isEmpty();
    }

    @Test
    void theLastVoterAdvisesAConfirmationIfItCannotFenceItsPeer() {
        OneOfTwo node = new OneOfTwo(NODE1, OneOfTwo.ON)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(Members.NODE2)))
                .see(false);
        assertThat(node.problems()).contains("systole fence off node2");

        node.tell(new Event.DeviceProved("power", true, false, new TreeSet<>(), "no response"))
                .after(3);

        assertThat(node.problems()).contains("systole fence confirm node2").doesNotContain("fence off");
    }

    @Test
    void aPowerDeviceCan() {
        assertThat(refusal(withNode1Down(SBD + CoordinatedCluster.DEVICE))).isEmpty();
    }

    /** node1 has been fenced, and the first attempt to switch it off is pending. */
    private static CoordinatedCluster switchingOffNode1() {
        CoordinatedCluster cluster = new CoordinatedCluster(resources("web"));
        cluster.settle().cutOff(NODE1).runFor(10).confirmFencings();
        cluster.members.apply(new Entry.FenceRequest(NODE1, "off", "ana", "test", cluster.members.known.at()));
        assertThat(cluster.settle().fencings()).extracting(Fencing::how).containsExactly("off");
        return cluster;
    }

    private static String resources(String service) {
        return "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service(service) + "</resources>";
    }

    private static void failAttempt(CoordinatedCluster cluster) {
        Fencing attempt = cluster.fencings().get(0);
        cluster.members.apply(new Entry.FenceResult(
                NODE1, attempt.id(), attempt.executor(), Fencing.Outcome.FAILED, "", cluster.members.known.at()));
    }

    private static void bootNode1(CoordinatedCluster cluster) {
        Knowledge known = cluster.members.known;
        TreeMap<NodeId, Incarnation> present = new TreeMap<>(known.view.members());
        present.put(NODE1, new Incarnation(Members.life(NODE1).uuid(), "next-boot", 2));
        known.view = new View(known.view.number() + 1, present);
    }

    @Test
    void aFailingDeviceBlocksNoStartAndIsRetried() {
        CoordinatedCluster cluster = switchingOffNode1();
        failAttempt(cluster);
        assertThat(cluster.runFor(5).fencings()).hasSize(1);

        cluster.replace(resources("mail"));

        assertThat(cluster.running()).anyMatch(one -> one.startsWith("mail on "));
        assertThat(cluster.problems()).anyMatch(cause -> cause.contains("systole fence confirm node1"));
        assertThat(cluster.confirmFencings().state().fencing().demands()).isEmpty();
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void theConfirmationIsReported() {
        CoordinatedCluster cluster = switchingOffNode1();
        ClusterState before = cluster.state();

        ClusterState after = cluster.confirmFencings().state();

        assertThat(ClusterEvents.between(before, after, cluster.members.known.position, 0))
                .extracting(ClusterEvent::kind)
                .containsExactly(ClusterEvent.Kind.NODE_FENCED);
    }

    @Test
    void aBootingNodeJoinsOnlyAfterTheAttemptHasFailed() {
        CoordinatedCluster cluster = switchingOffNode1();
        bootNode1(cluster);
        assertThat(cluster.runFor(3).state().node(NODE1).online()).isFalse();

        failAttempt(cluster);

        assertThat(cluster.runFor(3).state().node(NODE1).online()).isTrue();
        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.state().fencing().demands()).isEmpty();
    }

    /** At the level of 0.3.0, where the state machine accepts a join during an attempt. None is proposed yet. */
    private static CoordinatedCluster requestedDuringUpgrade() {
        CoordinatedCluster cluster = new CoordinatedCluster(resources("web"), Members.NODES, LogLevel.OLDEST_PEER);
        cluster.settle().cutOff(NODE1).runFor(10).confirmFencings().runFor(60);
        cluster.members.apply(new Entry.FenceRequest(NODE1, "off", "ana", "test", cluster.members.known.at()));
        assertThat(cluster.state().level()).isEqualTo(LogLevel.OLDEST_PEER);
        return cluster;
    }

    @Test
    void aJoinAndAnAttemptAreNotProposedTogether() {
        CoordinatedCluster cluster = requestedDuringUpgrade();
        bootNode1(cluster);
        assertThat(cluster.proposals())
                .map(Effect.Submit::entry)
                .singleElement()
                .isInstanceOf(Entry.Joined.class);
    }

    @Test
    void noJoinFollowsAnAttemptThatMayStillBeCommitted() {
        CoordinatedCluster cluster = requestedDuringUpgrade();
        Effect.Submit attempt = cluster.proposals().getFirst();
        assertThat(attempt.entry()).isInstanceOf(Entry.FenceIntent.class);
        bootNode1(cluster);
        assertThat(cluster.proposals()).isEmpty();

        Knowledge known = cluster.members.known;
        known.settled(attempt.ticket(), new Event.Submission(Event.Submission.How.UNKNOWN, "timed out"));
        List<Effect.Submit> next = cluster.proposals();
        assertThat(next).map(Effect.Submit::entry).noneMatch(Entry.Joined.class::isInstance);

        // A later entry is committed, so the attempt never will be.
        known.settled(next.getFirst().ticket(), new Event.Submission(Event.Submission.How.ACCEPTED, ""));
        assertThat(cluster.proposals()).map(Effect.Submit::entry).anyMatch(Entry.Joined.class::isInstance);
    }

    /** The executor has left, and node1 has booted. The device may still carry out the command. */
    private static CoordinatedCluster withInterruptedAttempt() {
        CoordinatedCluster cluster = switchingOffNode1();
        bootNode1(cluster);
        Fencing attempt = cluster.fencings().get(0);
        String gone = InterruptedUnfencings.executorGone(attempt.executor());
        cluster.members.apply(new Entry.FenceResult(
                NODE1, attempt.id(), attempt.executor(), Fencing.Outcome.UNKNOWN, gone, cluster.members.known.at()));
        return cluster;
    }

    @Test
    void anInterruptedAttemptIsRepeatedBeforeTheNodeJoins() {
        CoordinatedCluster cluster = withInterruptedAttempt().runFor(3);

        assertThat(cluster.state().node(NODE1).online()).isFalse();
        assertThat(cluster.fencings()).extracting(Fencing::how).containsExactly("off");
    }

    @Test
    void anInterruptedAttemptDelaysTheJoinOnlyForItsTimeout() {
        CoordinatedCluster cluster = withInterruptedAttempt().runFor(3);
        long timeout = cluster.fencings().get(0).order().timeoutMillis() / 1000;
        failAttempt(cluster);
        assertThat(cluster.runFor(timeout - 5).state().node(NODE1).online()).isFalse();

        cluster.runFor(5);
        failAttempt(cluster);

        assertThat(cluster.runFor(3).state().node(NODE1).online()).isTrue();
    }

    @Test
    void noAttemptBeginsAfterFencingIsDisabled() {
        CoordinatedCluster cluster = switchingOffNode1();
        failAttempt(cluster);

        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));

        assertThat(cluster.runFor(5).fencings()).isEmpty();
    }

    @Test
    void aPendingAttemptDelaysTheJoinAlsoAfterFencingIsDisabled() {
        CoordinatedCluster cluster = switchingOffNode1();
        cluster.replace(CoordinatedCluster.options("stonith-enabled=false"));
        cluster.attribute(Members.NODE2, "site", "a");
        bootNode1(cluster);
        assertThat(cluster.runFor(3).state().node(NODE1).online()).isFalse();

        failAttempt(cluster);

        assertThat(cluster.runFor(3).state().node(NODE1).online()).isTrue();
    }
}
