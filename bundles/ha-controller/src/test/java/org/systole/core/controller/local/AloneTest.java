package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.TicketChange;
import org.systole.cib.patch.CibPatch;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

/** What a node does with its services when the majority is gone. */
class AloneTest {
    private static final List<NodeId> NODES =
            Stream.of("node1", "node2", "node3").map(NodeId::new).toList();
    private static final NodeId SELF = NODES.get(0);
    private static final ResourceId WEB = new ResourceId("web");

    private final Knowledge known =
            new Knowledge(ControllerSettings.of(SELF, NODES, Duration.ofSeconds(20)), new PolicyBrain(), life(SELF));
    private final Participant participant = new Participant(known);
    private final Alone alone = new Alone(known, participant, new TicketLeases(known));
    private long index;
    private String webSettings = "";

    private static Incarnation life(NodeId node) {
        return new Incarnation("uuid-" + node, "boot", 1);
    }

    private void apply(Entry entry) {
        known.state =
                Applier.apply(known.state, new Position(1, ++index), entry).state();
    }

    private void operation(String name, int expected, int rc) {
        apply(new Entry.Intents(1, List.of(new Intent(name, WEB, SELF, life(SELF), 20_000, expected, "", 100)), 100));
        IntentId id = known.state
                .node(SELF)
                .resources()
                .get(WEB)
                .pending()
                .orElseThrow()
                .id();
        apply(new Entry.Results(
                SELF, life(SELF), List.of(new Entry.Result(WEB, name, 0, id, false, Ended.DONE, rc, "", "", 5)), 101));
    }

    /** A seeded cluster under this policy, with web started on this node if asked, and no majority any more. */
    private void withoutMajority(String policy, boolean webRuns) throws Xml.Malformed {
        known.state = ClusterState.empty();
        apply(new Entry.Barrier(1, SELF, 100));
        apply(new Entry.Seed(
                "11111111-2222-3333-4444-555555555555",
                Xml.parse("test", """
                <cib epoch="4"><configuration><crm_config><cluster_property_set id="o">
                <nvpair id="o-q" name="no-quorum-policy" value="%s"/>
                </cluster_property_set></crm_config><nodes/><resources>
                <primitive id="web" class="ocf" provider="x" type="Y">%s</primitive>
                </resources><constraints/></configuration><status/></cib>
                """.formatted(policy, webSettings)),
                NODES,
                100));
        for (NodeId node : NODES) {
            apply(new Entry.Joined(1, node, life(node), 100));
            apply(new Entry.Agents(
                    node,
                    life(node),
                    new TreeSet<>(List.of("ocf:x:Y", "systole:node", LogLevel.WORD + LogLevel.NEWEST)),
                    100));
        }
        operation("monitor", 7, 7);
        if (webRuns) {
            NODES.stream().skip(1).forEach(this::probedInactive);
            operation("start", 0, 0);
        }
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        members.put(SELF, life(SELF));
        known.view = new View(2, members);
        known.takeEffects();
    }

    private void probedInactive(NodeId node) {
        apply(new Entry.Intents(1, List.of(new Intent("monitor", WEB, node, life(node), 20_000, 7, "", 100)), 100));
        IntentId id = known.state
                .node(node)
                .resources()
                .get(WEB)
                .pending()
                .orElseThrow()
                .id();
        apply(new Entry.Results(
                node,
                life(node),
                List.of(new Entry.Result(WEB, "monitor", 0, id, false, Ended.DONE, 7, "", "", 5)),
                101));
    }

    private List<Effect> decide() {
        alone.decide();
        List<Effect> effects = new ArrayList<>(known.takeEffects());
        for (Effect effect : List.copyOf(effects)) {
            if (effect instanceof Effect.MakePlan asked) {
                alone.planned(plan(asked.request()));
                effects.addAll(known.takeEffects());
            }
        }
        return effects;
    }

    private void beginMaintenance() throws Xml.Malformed {
        Element before = known.state.configurationDocument();
        Element configuration = before.childOrEmpty("configuration");
        Element after = before.with("epoch", "9")
                .replacing(configuration.replacing(Xml.parse(
                        "test",
                        "<crm_config><cluster_property_set id='o'><nvpair id='o-q' name='no-quorum-policy' value='"
                                + known.state.options().value("no-quorum-policy")
                                + "'/><nvpair id='o-m' name='maintenance-mode' value='true'/>"
                                + "</cluster_property_set></crm_config>")));
        apply(new Entry.Configure(CibPatch.between(before, after), "ana", "cibadmin", "test", 100));
        assertThat(known.inMaintenance()).isTrue();
    }

    /** The plan it asks for, which is still being made. */
    private PlanRequest asked() {
        alone.decide();
        return known.takeEffects().stream()
                .filter(e -> e instanceof Effect.MakePlan)
                .map(e -> ((Effect.MakePlan) e).request())
                .findFirst()
                .orElseThrow();
    }

    private static Event.Planned plan(PlanRequest request) {
        return new Event.Planned(request, Optional.of(new PlanMaker(new PolicyBrain()).make(request)), "");
    }

    private static Stream<String> operations(List<Effect> effects) {
        return effects.stream()
                .filter(e -> e instanceof Effect.Operate)
                .map(e -> ((Effect.Operate) e).intent().operation());
    }

    @Test
    void whatWasDoneAloneIsAProblemWhileTheStopIsStillRunning() throws Xml.Malformed {
        withoutMajority("stop", true);
        assertThat(operations(decide())).containsExactly("stop");

        known.view = new View(3, new TreeMap<>(Map.of(SELF, life(SELF), NODES.get(1), life(NODES.get(1)))));
        decide();

        assertThat(alone.problems())
                .singleElement()
                .matches(problem -> problem.id().equals("unprobed-node:node1"));
    }

    @Test
    void aShutdownIsReportedAndDoesNotWaitForAnUnmanagedResource() throws Xml.Malformed {
        webSettings = "<meta_attributes id='m'><nvpair id='r' name='is-managed' value='false'/></meta_attributes>";
        withoutMajority("stop", true);
        alone.drainSelf();

        assertThat(operations(decide())).isEmpty();

        assertThat(alone.problems()).singleElement().asString().contains("node1 is shutting down, and still runs web");
        assertThat(alone.mayLeave()).isPresent();
    }

    @Test
    void suicideResetsTheMachineOnceAndStopsWhatRunsWhereThatDoesNotEndIt() throws Xml.Malformed {
        withoutMajority("suicide", true);

        List<Effect> effects = decide();

        assertThat(effects).filteredOn(e -> e instanceof Effect.ResetMachine).hasSize(1);
        assertThat(operations(effects)).containsExactly("stop");
        assertThat(decide()).noneMatch(e -> e instanceof Effect.ResetMachine);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence", "Fence", "Suicide"})
    void fenceResetsTheMachineInAnySpelling(String policy) throws Xml.Malformed {
        withoutMajority(policy, true);

        List<Effect> effects = decide();

        assertThat(effects).filteredOn(e -> e instanceof Effect.ResetMachine).hasSize(1);
        assertThat(operations(effects)).containsExactly("stop");
    }

    /** The majority may have committed the result of the stop, and started the service elsewhere. */
    @ParameterizedTest
    @ValueSource(strings = {"ignore", "freeze"})
    void aServiceThatTheLogOrderedToStopIsNotStartedAgain(String policy) throws Xml.Malformed {
        webSettings = "<meta_attributes id='m'><nvpair id='r' name='requires' value='nothing'/></meta_attributes>";
        withoutMajority(policy, true);
        apply(new Entry.Intents(1, List.of(new Intent("stop", WEB, SELF, life(SELF), 20_000, 0, "", 100)), 100));
        View cutOff = known.view;
        known.view = new View(1, new TreeMap<>(Map.of(SELF, life(SELF), NODES.get(1), life(NODES.get(1)))));
        known.leadership = new Leadership(1, Optional.of(SELF), true);
        participant.decide();
        assertThat(operations(known.takeEffects())).containsExactly("stop");
        participant.ended(
                new Event.OperationEnded(new IntentId(index, 0), new Event.Execution(false, Ended.DONE, 0, "", 5)));
        known.view = cutOff;

        assertThat(operations(decide())).isEmpty();
    }

    @Test
    void suicideSparesANodeThatRunsNothing() throws Xml.Malformed {
        withoutMajority("suicide", false);

        assertThat(decide()).noneMatch(e -> e instanceof Effect.ResetMachine);
    }

    @Test
    void theLastNodeShutsDownInMaintenanceUnlessItHasAWatchdog() throws Xml.Malformed {
        withoutMajority("stop", true);
        participant.drainSelf();
        assertThat(participant.mayLeave()).isEmpty();

        beginMaintenance();
        assertThat(participant.mayLeave()).isPresent();

        apply(new Entry.Agents(
                SELF,
                life(SELF),
                new TreeSet<>(List.of(Capabilities.WATCHDOG + 5000, LogLevel.WORD + LogLevel.NEWEST)),
                100));
        assertThat(participant.mayLeave()).isEmpty();
    }

    @Test
    void nobodyResetsAMachineInMaintenance() throws Xml.Malformed {
        withoutMajority("suicide", true);
        beginMaintenance();

        List<Effect> effects = decide();

        assertThat(effects).noneMatch(e -> e instanceof Effect.ResetMachine);
        assertThat(operations(effects)).isEmpty();
    }

    @Test
    void stopStops() throws Xml.Malformed {
        withoutMajority("stop", true);

        List<Effect> effects = decide();

        assertThat(operations(effects)).containsExactly("stop");
        assertThat(effects).noneMatch(e -> e instanceof Effect.ResetMachine);
    }

    @Test
    void aPlanThatComesWhenTheMajorityIsBackCountsForNothing() throws Xml.Malformed {
        withoutMajority("stop", true);
        PlanRequest asked = asked();
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        NODES.forEach(n -> members.put(n, life(n)));
        known.view = new View(3, members);

        alone.planned(plan(asked));

        assertThat(operations(known.takeEffects())).isEmpty();
    }

    /** The log delivers what was committed also after the majority is gone. */
    @Test
    void aMaintenanceThatIsHeardOfLateCounts() throws Xml.Malformed {
        withoutMajority("stop", true);
        PlanRequest asked = asked();
        beginMaintenance();

        alone.planned(plan(asked));

        assertThat(operations(known.takeEffects())).isEmpty();
    }

    /** Else it would be under way for ever, and nothing would be done about the resource. */
    @Test
    void whatEndedJustBeforeTheMajorityWasLostHasEnded() throws Xml.Malformed {
        withoutMajority("stop", false);
        NODES.stream().skip(1).forEach(this::probedInactive);
        apply(new Entry.Intents(1, List.of(new Intent("start", WEB, SELF, life(SELF), 20_000, 0, "", 100)), 100));
        IntentId id = known.me().resources().get(WEB).pending().orElseThrow().id();
        participant.ended(new Event.OperationEnded(id, new Event.Execution(false, Ended.DONE, 0, "", 5)));

        alone.decide();

        Effect.MakePlan plan = (Effect.MakePlan) known.takeEffects().stream()
                .filter(Effect.MakePlan.class::isInstance)
                .findFirst()
                .orElseThrow();
        assertThat(plan.request().state().node(SELF).resources().get(WEB).pending())
                .isEmpty();
    }

    @Test
    void aPlanIsDiscardedIfTheRightToTakeOverHasChanged() throws Xml.Malformed {
        withoutMajority("stop", true);
        PlanRequest asked = asked();

        alone.keepResources(true);
        alone.planned(plan(asked));

        assertThat(operations(known.takeEffects())).isEmpty();
    }

    @Test
    void onePlanIsMadeAtATime() throws Xml.Malformed {
        withoutMajority("stop", true);
        alone.decide();
        alone.decide();

        assertThat(known.takeEffects())
                .filteredOn(e -> e instanceof Effect.MakePlan)
                .hasSize(1);
    }

    /** Else it would run on until somebody ends the process, and the node with it. */
    @ParameterizedTest
    @ValueSource(strings = {"stop", "freeze", "demote", "ignore", "suicide"})
    void aNodeThatIsToLeaveStopsEverythingAndLeavesWhateverThePolicy(String policy) throws Xml.Malformed {
        withoutMajority(policy, true);
        apply(new Entry.SetAttribute(SELF, NodeRecord.SHUTDOWN, Optional.of("100"), 100));

        List<Effect> effects = decide();

        assertThat(operations(effects)).containsExactly("stop");
        assertThat(effects).noneMatch(e -> e instanceof Effect.ResetMachine);
        assertThat(alone.mayLeave()).isEmpty();
        effects.stream()
                .filter(e -> e instanceof Effect.Operate)
                .forEach(e -> alone.ended(new Event.OperationEnded(
                        ((Effect.Operate) e).id(), new Event.Execution(false, Ended.DONE, 0, "", 5))));
        assertThat(alone.mayLeave()).isPresent();
    }

    /** It finds the request in its log, and has no majority yet. */
    @Test
    void aNodeThatLeftAndStartsAgainStays() throws Xml.Malformed {
        withoutMajority("stop", false);
        apply(new Entry.SetAttribute(SELF, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        known.incarnation = new Incarnation("uuid-" + SELF, "boot", 2);
        alone.decide();

        assertThat(alone.mayLeave()).isEmpty();
    }

    @Test
    void freezeLeavesWhatRuns() throws Xml.Malformed {
        withoutMajority("freeze", true);

        assertThat(operations(decide())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "demote", "fence"})
    void stopsItsResourcesWhenTheStatusHasATicket(String policy) throws Xml.Malformed {
        withoutMajority(policy, true);
        apply(new Entry.Ticket(
                new TicketChange("site", new TreeMap<>(Map.of("granted", "true")), new TreeSet<>(), false), 102));

        assertThat(operations(decide())).containsExactly("stop");
    }
}
