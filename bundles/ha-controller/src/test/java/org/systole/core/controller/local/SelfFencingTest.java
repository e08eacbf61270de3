package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.fencing.FencingAttempts;
import org.systole.core.controller.fencing.FencingDecisions;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.machine.Applier;
import org.systole.core.transition.Walk;

/** When a node feeds its watchdog, and when others count on it. */
class SelfFencingTest {
    private static final String MARK = Capabilities.WATCHDOG + "21000";

    private static final Set<NodeId> OTHERS = Set.of(Members.NODE1, Members.NODE2);

    private Members cluster;
    private Participant participant;
    private SelfFencing dog;

    /** A node that has told the others of its watchdog, and feeds it. */
    private void feeding(String timeout) {
        cluster = cluster(timeout);
        participant = new Participant(cluster.known);
        participant.offered(new TreeSet<>(List.of(MARK)));
        dog = new SelfFencing(cluster.known, participant);
        participant.decide();
        cluster.effects();
        assertThat(feeds()).isTrue();
    }

    private static Members cluster(String timeout) {
        return new Members(
                "<crm_config><cluster_property_set id='o'><nvpair id='t' name='stonith-watchdog-timeout' value='"
                        + timeout + "'/></cluster_property_set></crm_config><resources/>",
                MARK);
    }

    private boolean feeds() {
        dog.tick();
        return cluster.effects().stream().anyMatch(e -> e instanceof Effect.FeedWatchdog);
    }

    private FencingAttempts attempts() {
        return new FencingAttempts(cluster.known.fencingMethods(), cluster.known.view, Members.SELF);
    }

    @Test
    void isFedInAMajorityOnlyAndAgainWhenTheLogHasTakenThisNodesWord() {
        feeding("30");

        cluster.see(List.of(Members.SELF));
        assertThat(feeds()).isFalse();
        cluster.see(Members.NODES);
        assertThat(feeds()).as("it may have been given up meanwhile").isFalse();

        participant.decide();
        cluster.effects();
        assertThat(feeds()).as("its word was taken").isTrue();
    }

    @Test
    void aViewWhoseMajorityIsOutOfTouchFeedsOnlyAsLongAsTheLogAnswers() {
        feeding("30");
        for (int second = 0; second < 10; second++) {
            dog.outOfTouch(OTHERS);
            cluster.known.nowMillis += 1000;
            participant.decide();
            assertThat(feeds()).as("the log answers").isTrue();
        }

        dog.outOfTouch(OTHERS);
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS - 1;
        dog.outOfTouch(OTHERS);
        assertThat(feeds()).as("the answer may yet come").isTrue();
        cluster.known.nowMillis += 1;
        assertThat(feeds()).isFalse();

        participant.decide();
        cluster.effects();
        assertThat(feeds()).as("it came late").isTrue();
    }

    @Test
    void theLogIsNotAskedForAMinorityThatIsOutOfTouchNorWhereNobodyCountsOnWatchdogs() {
        for (Map.Entry<String, Set<NodeId>> silent :
                Map.of("30", Set.of(Members.NODE1), "0", OTHERS).entrySet()) {
            feeding(silent.getKey());
            cluster.known.nowMillis += 1000;

            dog.outOfTouch(silent.getValue());
            participant.decide();

            assertThat(cluster.submitted()).isEmpty();
        }
    }

    @Test
    void afterAnotherViewItIsFedOnlyAsLongAsTheLogAnswers() {
        feeding("30");

        dog.viewChanged();
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS;

        assertThat(feeds()).isFalse();
        participant.decide();
        cluster.effects();
        assertThat(feeds()).isTrue();
    }

    @Test
    void aNodeThatWasLostBeforeItKnewOfTheOptionIsNotWaitedFor() {
        feeding("0");
        SortedSet<String> said = cluster.known.me().agents();
        cluster = cluster("30");
        cluster.apply(new Entry.Agents(Members.NODE1, Members.life(Members.NODE1), said, 100));
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);

        assertThat(attempts().watchdogWait(Members.NODE1)).isEmpty();
        assertThat(attempts().whyNoAttempt(Members.NODE1, new Levels(List.of(), List.of()), Kind.OFF))
                .contains("node1 was lost before it received stonith-watchdog-timeout", "systole fence confirm node1");
    }

    @Test
    void thatItIsNotFedIsSaidOnceAndNotForTheMomentOfAnElection() {
        feeding("30");
        cluster.see(List.of(Members.SELF));

        dog.tick();
        cluster.known.nowMillis += SelfFencing.TELL_AFTER_MILLIS - 1;
        dog.tick();
        assertThat(cluster.effects()).isEmpty();
        cluster.known.nowMillis += 1;
        dog.tick();
        dog.tick();
        assertThat(cluster.effects()).singleElement().asString().contains("SY-1508");
    }

    /** What is logged once the watchdog has not been fed for long enough. */
    private String starvationMessage() {
        dog.tick();
        cluster.known.nowMillis += SelfFencing.TELL_AFTER_MILLIS;
        dog.tick();
        return cluster.effects().toString();
    }

    @Test
    void theMessageNamesWhyFeedingStopped() {
        feeding("30");
        cluster.see(List.of(Members.SELF));
        assertThat(starvationMessage()).contains("SY-1508 quorum lost");

        feeding("30");
        cluster.lost(Members.SELF);
        assertThat(starvationMessage()).contains("SY-1508 this node is to be fenced");

        feeding("30");
        dog.viewChanged();
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS;
        assertThat(starvationMessage()).contains("SY-1508 the cluster does not confirm this node's membership");
    }

    @Test
    void resumedFeedingIsLoggedOnce() {
        feeding("30");
        cluster.see(List.of(Members.SELF));
        starvationMessage();
        cluster.see(Members.NODES);
        participant.decide();
        cluster.effects();

        dog.tick();
        dog.tick();

        assertThat(cluster.effects())
                .filteredOn(Effect.Say.class::isInstance)
                .singleElement()
                .asString()
                .contains("SY-1509 feeding the watchdog again");
    }

    @Test
    void aNodeThatWaitsForItsResetIsNotReportedAsImpossibleToFence() {
        cluster = cluster("30");
        FencingDecisions decisions = new FencingDecisions(cluster.known);
        cluster.lost(Members.NODE1);

        List<String> problems = cluster.decide(decisions, due());

        assertThat(cluster.submitted()).isEmpty();
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("waiting for its watchdog to reset it")
                .doesNotContain("not recovered");
    }

    @Test
    void isNotFedByANodeThatWasGivenUp() {
        feeding("30");
        cluster.see(List.of(Members.SELF));
        feeds();
        cluster.see(Members.NODES);
        cluster.lost(Members.SELF);

        participant.decide();
        cluster.effects();

        assertThat(participant.isProved()).isFalse();
        assertThat(feeds()).isFalse();
    }

    @Test
    void isFedWithoutAMajorityWhereNobodyCountsOnIt() {
        feeding("0");
        cluster.see(List.of(Members.SELF));

        assertThat(feeds()).isTrue();
    }

    @Test
    void isNotTouchedByAProcessThatNeverWasInAMajority() {
        cluster = cluster("0");
        cluster.see(List.of(Members.SELF));
        dog = new SelfFencing(cluster.known, new Participant(cluster.known));

        assertThat(feeds()).isFalse();
    }

    @Test
    void othersWaitTheFullTimeAndThenTheNodeIsDown() {
        cluster = cluster("30");
        FencingDecisions decisions = new FencingDecisions(cluster.known);
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);
        cluster.decide(decisions, due());
        cluster.effects();

        Fencing attempt = cluster.known.state.fencings().get(Members.NODE1);
        assertThat(attempt.devices()).containsExactly("watchdog");
        assertThat(attempt.order().timeoutMillis()).isEqualTo(30_000);
        assertThat(attempt.executor()).isEqualTo(Members.SELF);
    }

    @Test
    void aNodeThatCanBeTalkedToFeedsOnAndIsNotWaitedFor() {
        cluster = cluster("30");
        cluster.lost(Members.NODE1);

        assertThat(attempts().watchdogWait(Members.NODE1)).isEmpty();
    }

    @Test
    void aNegativeTimeMeansWhatTheNodeNeeds() {
        cluster = cluster("-1");
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);

        assertThat(attempts().watchdogWait(Members.NODE1)).contains(Duration.ofSeconds(21));
    }

    @Test
    void tooShortATimeIsRefusedWithTheInequality() {
        cluster = cluster("10s");
        FencingDecisions decisions = new FencingDecisions(cluster.known);
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);
        List<String> problems = cluster.decide(decisions, due());

        assertThat(cluster.submitted()).isEmpty();
        assertThat(problems)
                .singleElement()
                .asString()
                .contains(
                        "stonith-watchdog-timeout 10 s < 21 s, which is the watchdog's own timeout + 2 deadtime + 5 s");
    }

    @Test
    void aNodeWhoseWatchdogDidNotRunIsNotWaitedFor() {
        cluster = new Members(
                "<crm_config><cluster_property_set id='o'><nvpair id='t' name='stonith-watchdog-timeout' value='30'/>"
                        + "</cluster_property_set></crm_config><resources/>");
        FencingDecisions decisions = new FencingDecisions(cluster.known);
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);
        List<String> problems = cluster.decide(decisions, due());

        assertThat(cluster.submitted()).isEmpty();
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("No watchdog was running on node1 when it was last seen");
    }

    @Test
    void provesNothingWhereAMigrationMayHaveArrivedAfterTheReset() {
        cluster = new Members(
                "<crm_config><cluster_property_set id='o'><nvpair id='t' name='stonith-watchdog-timeout' value='30'/>"
                        + "</cluster_property_set></crm_config><resources>"
                        + "<primitive id='web' class='ocf' provider='x' type='Y'/></resources>",
                MARK);
        Members.NODES.forEach(n -> cluster.carriedOut("monitor", n, "", 7));
        cluster.carriedOut("start", Members.NODE2, "", 0);
        cluster.carriedOut("migrate_to", Members.NODE2, "node1", 0);
        FencingDecisions decisions = new FencingDecisions(cluster.known);
        cluster.see(List.of(Members.NODE2, Members.SELF));
        cluster.lost(Members.NODE1);

        List<String> problems = cluster.decide(decisions, due());

        assertThat(cluster.submitted()).isEmpty();
        assertThat(problems)
                .singleElement()
                .asString()
                .contains(
                        "Watchdog fencing cannot be used: web was being migrated to node1",
                        "systole fence confirm node1");
    }

    private static TreeMap<NodeId, Walk.Fence> due() {
        TreeMap<NodeId, Walk.Fence> due = new TreeMap<>();
        due.put(Members.NODE1, new Walk.Fence("reboot", "a test"));
        return due;
    }

    @Test
    void aProofIsAnEntryOfTheLog() {
        cluster = cluster("30");
        cluster.lost(Members.NODE1);

        assertThat(cluster.apply(new Entry.Agents(Members.NODE1, Members.life(Members.NODE1), Members.published(), 100))
                        .verdict()
                        .text())
                .isEqualTo("node1 is UNCLEAN");
    }

    @Test
    void aNewLeaderIsAskedWithoutWaitingForTheResponseOfTheOldOne() {
        feeding("30");
        dog.viewChanged();
        participant.decide();
        Effect.Submit unanswered = (Effect.Submit) cluster.known.takeEffects().get(0);
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS;
        assertThat(feeds()).isFalse();

        cluster.known.leadership = new Leadership(2, Optional.of(Members.NODE1), false);
        cluster.known.state = Applier.apply(
                        cluster.known.state, new Position(2, 1000), new Entry.Barrier(2, Members.NODE1, 100))
                .state();
        participant.decide();
        cluster.effects();
        assertThat(feeds()).isTrue();

        dog.viewChanged();
        cluster.known.settled(unanswered.ticket(), new Event.Submission(Event.Submission.How.ACCEPTED, ""));
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS;
        assertThat(feeds()).as("the late response answers no later question").isFalse();
    }

    @Test
    void aLostResponseDoesNotEndTheFeedingBeforeTheTimeLimit() {
        feeding("30");
        dog.viewChanged();
        participant.decide();
        Effect.Submit question = (Effect.Submit) cluster.known.takeEffects().get(0);

        cluster.known.settled(question.ticket(), new Event.Submission(Event.Submission.How.UNKNOWN, "lost"));

        assertThat(feeds()).isTrue();
        cluster.known.nowMillis += SelfFencing.ANSWER_MILLIS;
        assertThat(feeds()).isFalse();
    }
}
