package org.systole.core.controller.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.local.Participant;
import org.systole.core.controller.local.SelfFencing;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** What the cluster does when nodes are told to leave, one soon after the other or alone. */
class LeaveRequestsTest {
    private final Members members = new Members("""
                    <crm_config><cluster_property_set id="o">
                    <nvpair id="o-w" name="stonith-watchdog-timeout" value="30"/></cluster_property_set></crm_config>
                    <resources><primitive id="web" class="ocf" provider="x" type="Y"/>
                    <primitive id="power" class="stonith" type="z"/></resources>
                    """, "ocf:x:Y", "systole:node");
    private final Planning planning = new Planning(members.known);
    private final Participant participant = new Participant(members.known);

    LeaveRequestsTest() {
        Members.NODES.forEach(n -> members.carriedOut("monitor", n, "", 7));
        members.carriedOut("start", NODE1, "", 0);
        members.known.nowMillis = 10_000;
    }

    private void asks(NodeId node) {
        String since = String.valueOf(members.known.at());
        members.apply(new Entry.SetAttribute(node, NodeRecord.SHUTDOWN, Optional.of(since), 100));
    }

    private void drained(NodeId node) {
        members.apply(new Entry.Drained(1, node, Members.life(node), 100));
        assertThat(members.known.state.node(node).online()).isFalse();
    }

    /** Starts and stops that are planned. */
    private List<String> planned() {
        Event.Planned planned = members.plan(planning);
        planning.made(planned);
        return planned.plan().stream()
                .map(Plan::steps)
                .flatMap(List::stream)
                .filter(s -> s.action() instanceof Action.ResourceAction o
                        && o.interval().isZero())
                .map(s -> (Action.ResourceAction) s.action())
                .filter(o -> o.resource().value().equals("web"))
                .map(o -> o.operation().key() + " " + o.resource() + " on " + o.node())
                .sorted()
                .toList();
    }

    @Test
    void servicesOfALeavingNodeRunOnUntilTheOthersHadTimeToAskAsWell() {
        asks(NODE1);
        assertThat(planned()).isEmpty();

        members.known.nowMillis += 2000;
        assertThat(planned()).hasSize(2).contains("stop web on node1");
    }

    @Test
    void eachThatAsksInTimeMakesItWaitForTheNext() {
        asks(NODE1);
        planned();
        members.known.nowMillis += 1500;
        asks(NODE2);
        planned();
        members.known.nowMillis += 1500;
        assertThat(planning.leaving().early()).containsExactly(NODE1, NODE2);

        members.known.nowMillis += 500;
        assertThat(planned()).containsExactly("start web on node3", "stop web on node1");
    }

    @Test
    void whereAllHaveAskedNothingStartsAndNobodyWaits() {
        Members.NODES.forEach(this::asks);

        assertThat(planned()).containsExactly("stop web on node1");
    }

    /** What is on its way already would be called back. */
    @Test
    void whoLeavesAlreadyGoesOnLeavingWhenAnotherAsks() {
        asks(NODE1);
        planned();
        members.known.nowMillis += 2000;
        planned();
        asks(NODE2);

        assertThat(planning.leaving().early()).containsExactly(NODE2);
    }

    @Test
    void aNewLeaderSeesByClusterTimeWhoAskedLongAgo() {
        asks(NODE1);
        members.known.wallSeconds += 10;
        members.apply(new Entry.SetAttribute(NODE2, "x", Optional.of("y"), 110));
        members.known.nowMillis += 10_000;

        assertThat(new LeaveRequests(members.known).early()).isEmpty();
    }

    @Test
    void aDrainedNodeStaysAsLongAsOthersNeedItsVoteToLeaveInOrder() {
        Members.NODES.forEach(this::asks);
        drained(SELF);
        assertThat(participant.mayLeave())
                .as("one of the two others may be lost")
                .isEmpty();

        drained(NODE2);
        assertThat(participant.mayLeave()).isEmpty();
        members.intend("stop", "web", NODE1, 0);
        members.known.nowMillis += 300_000;
        assertThat(participant.mayLeave()).as("a stop may take long").isEmpty();

        members.end(NODE1, 0);
        drained(NODE1);
        assertThat(participant.mayLeave())
                .as("the last one must learn that it is drained")
                .isEmpty();
        members.known.nowMillis += 1000;
        assertThat(participant.mayLeave()).contains("drained");
    }

    @Test
    void aDrainedNodeDoesNotWaitForOneThatCannotStopWhatItRuns() {
        Members.NODES.forEach(this::asks);
        drained(SELF);
        drained(NODE2);
        assertThat(participant.mayLeave()).isEmpty();

        members.known.nowMillis += 20_000;
        assertThat(participant.mayLeave()).contains("drained");
    }

    /** Else the next start would begin with a fencing, while the lost node boots. */
    @Test
    void theLeaderGoesLastAndSeesFencingsThroughWhereNobodyElseStays() {
        asks(SELF);
        asks(NODE2);
        members.known.nowMillis += 2000;
        LeaveRequests leaving = planning.leaving();
        leaving.early();
        members.known.nowMillis += 2000;
        assertThat(leaving.isTurn(NODE2)).isTrue();
        assertThat(leaving.isTurn(SELF))
                .as("the other's leaving has to be committed")
                .isFalse();
        drained(NODE2);
        assertThat(leaving.isTurn(SELF)).as("node1 stays").isTrue();

        members.lost(NODE1);
        assertThat(members.known.state.node(NODE1).life()).isEqualTo(Life.UNCLEAN);
        assertThat(leaving.isTurn(SELF)).isFalse();
        members.known.nowMillis += 10_000;
        assertThat(leaving.isTurn(SELF)).as("perhaps it cannot be fenced").isTrue();
    }

    /** Else its machine would be reset while it waits. */
    @Test
    void itsWatchdogIsFedMeanwhile() {
        SelfFencing dog = new SelfFencing(members.known, participant);
        dog.tick();
        members.effects();
        asks(SELF);
        drained(SELF);
        dog.tick();

        assertThat(members.effects()).anyMatch(e -> e instanceof Effect.FeedWatchdog);
    }
}
