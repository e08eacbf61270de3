package org.systole.core.controller;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.View;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.TwoNodeVote;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/** The real controller of one of two nodes, which leads. Operations succeed at once; the test ends takeover steps. */
public final class OneOfTwo {
    public static final NodeId NODE1 = Members.NODE1;
    public static final NodeId NODE2 = Members.NODE2;
    static final NodeId NODE3 = new NodeId("node3");
    public static final String ON = "two-node=true";

    /** Runs on node2, with priority 5. */
    private static final String WEB = "<primitive id='web' class='ocf' provider='x' type='Y'><meta_attributes id='m'>"
            + "<nvpair id='p' name='priority' value='5'/></meta_attributes></primitive>";

    private static final String PING = "<primitive id='ping' class='stonith' type='fence_heuristics_ping'/>";

    private static final String KDUMP = "<primitive id='kdump' class='stonith' type='fence_kdump'/>";

    private static final String KDUMP_LEVELS = "<fencing-topology>"
            + "<fencing-level id='f1' target-pattern='node' index='1' devices='kdump'/>"
            + "<fencing-level id='f2' target-pattern='node' index='2' devices='power'/></fencing-topology>";
    private static final String LEVEL = "<fencing-topology>"
            + "<fencing-level id='f' target-pattern='node' index='1' devices='ping,power'/></fencing-topology>";

    final NodeId self;
    final NodeId peer;
    public final List<TakeoverStep> steps = new ArrayList<>();
    public final List<String> operations = new ArrayList<>();
    public final List<Effect.Fence> fences = new ArrayList<>();
    final List<Answer> answers = new ArrayList<>();
    public final List<String> log = new ArrayList<>();
    final List<Entry> committed = new ArrayList<>();
    public NodeController controller;
    public ClusterState state = ClusterState.empty();
    public boolean exited;

    private final Deque<Event> events = new ArrayDeque<>();
    private Incarnation incarnation;
    private boolean leads;
    private long term;
    private long index;
    private long views;
    private long millis;
    private long stepTicket;
    private long clockStep;

    public OneOfTwo(NodeId self, String... options) {
        this(self, false, options);
    }

    /** With {@code heuristic}, each node's level is a ping heuristic followed by the device. */
    public OneOfTwo(NodeId self, boolean heuristic, String... options) {
        this(heuristic ? PING : "", heuristic ? LEVEL : "", self, options);
    }

    public static OneOfTwo withKdump(NodeId self) {
        return new OneOfTwo(KDUMP, KDUMP_LEVELS, self, ON);
    }

    private OneOfTwo(String moreDevices, String topology, NodeId self, String... options) {
        this.self = self;
        this.peer = self.equals(NODE1) ? NODE2 : NODE1;
        start(Members.life(self));
        String cib = "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'><configuration>"
                + CoordinatedCluster.options(options) + "<nodes/><resources>"
                + CoordinatedCluster.DEVICE + WEB + moreDevices + "</resources>" + topology
                + "<constraints>"
                + "<rsc_location id='l' rsc='web' node='node2' score='9'/></constraints></configuration></cib>";
        commit(new Entry.Seed("id", Members.xml(cib), List.of(NODE1, NODE2), 100));
        see(true).elect();
        commit(new Entry.Agents(peer, Members.life(peer), agents(), 100));
        peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.held(Members.life(peer))).after(5);
        operations.clear();
    }

    public static SortedSet<String> agents(String... more) {
        SortedSet<String> all =
                new TreeSet<>(List.of("ocf:x:Y", "stonith:z", "systole:node", LogLevel.WORD + LogLevel.NEWEST));
        all.addAll(List.of(
                "stonith:fence_heuristics_ping",
                "stonith:fence_kdump",
                Capabilities.word(Trait.OFF_ONLY, "fence_kdump")));
        all.addAll(List.of(more));
        return all;
    }

    private void start(Incarnation next) {
        incarnation = next;
        controller = new NodeController(
                ControllerSettings.of(self, List.of(NODE1, NODE2), Duration.ofSeconds(20)), new PolicyBrain(), next);
        tell(new Event.AgentsChanged(agents()));
    }

    /** The machine reboots, and does not find its peer. */
    public OneOfTwo reboot() {
        return restartIn("next-boot");
    }

    public OneOfTwo restartIn(String boot) {
        start(new Incarnation(incarnation.uuid(), boot, incarnation.counter() + 1));
        return losePeer().tell(new Event.StateAdvanced(new Position(term, index), state));
    }

    public OneOfTwo losePeer() {
        leads = false;
        return tell(new Event.LeadershipChanged(new Leadership(term, Optional.empty(), false)))
                .see(false);
    }

    public OneOfTwo see(boolean withPeer) {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        members.put(self, incarnation);
        if (withPeer) {
            members.put(peer, Members.life(peer));
        }
        return tell(new Event.ViewChanged(new View(++views, members)));
    }

    /** The peer appears in a new boot, but there is no election. */
    public OneOfTwo seeRebootedPeer() {
        Incarnation rebooted = new Incarnation(Members.life(peer).uuid(), "next-boot", 2);
        return tell(new Event.ViewChanged(new View(++views, new TreeMap<>(Map.of(self, incarnation, peer, rebooted)))));
    }

    public OneOfTwo elect() {
        leads = true;
        return tell(new Event.LeadershipChanged(new Leadership(++term, Optional.of(self), true)));
    }

    public OneOfTwo peerSets(String name, String value) {
        commit(new Entry.SetAttribute(peer, name, Optional.of(value), 100));
        return tell(new Event.Tick());
    }

    /** Adds node3 as {@code systole join} does. Its machine does not start. */
    OneOfTwo addThirdNode(boolean witness) {
        return tell(new Event.Asked(1, new Verb.AddNode(NODE3, List.of("10.0.0.3"), witness, "root", "test")));
    }

    OneOfTwo startThirdNode() {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>(Map.of(self, incarnation, NODE3, Members.life(NODE3)));
        if (state.node(peer).online()) {
            members.put(peer, Members.life(peer));
        }
        tell(new Event.ViewChanged(new View(++views, members)));
        commit(new Entry.Agents(NODE3, Members.life(NODE3), agents(), 100));
        return after(1);
    }

    public OneOfTwo after(int seconds) {
        for (int second = 0; second < seconds; second++) {
            millis += 1000;
            tell(new Event.Tick());
        }
        return this;
    }

    public OneOfTwo pause(int seconds) {
        millis += seconds * 1000L;
        return tell(new Event.Paused(seconds * 1000L));
    }

    /** Steps the wall clocks of both nodes. */
    public OneOfTwo stepClocks(long seconds) {
        clockStep += seconds;
        return tell(new Event.ClockRead(peer, (100 + clockStep) * 1000 + millis, millis));
    }

    /** Ends the latest step that is not a cancellation. */
    public OneOfTwo endStep(How how) {
        TakeoverStep step = steps.get(steps.size() - 1);
        tell(new Event.Submitted(stepTicket, new Submission(how, "no response")));
        if (how == How.ACCEPTED && step instanceof TakeoverStep.BecomeSoleVoter sole) {
            commit(sole.entry());
            elect();
        }
        return this;
    }

    public OneOfTwo voteAlone() {
        commit(new Entry.Voters(term, new TreeSet<>(List.of(self)), 100));
        return elect();
    }

    public List<String> stepNames() {
        return steps.stream().map(step -> step.getClass().getSimpleName()).toList();
    }

    public String problems() {
        return String.join("\n", Problem.causes(controller.problems()));
    }

    public OneOfTwo tell(Event event) {
        events.add(event);
        while (!events.isEmpty()) {
            controller
                    .handle(events.remove(), millis, 100 + clockStep + millis / 1000)
                    .forEach(this::execute);
            if (leads && state.seeded()) {
                state.node(peer).resources().forEach(this::answerForPeer);
            }
        }
        return this;
    }

    private void answerForPeer(ResourceId id, ResourceRecord record) {
        record.pending().ifPresent(pending -> {
            Intent intent = pending.intent();
            Entry.Result result = new Entry.Result(
                    id,
                    intent.operation(),
                    0,
                    pending.id(),
                    false,
                    Ended.DONE,
                    exitCode(intent),
                    "",
                    intent.digest(),
                    1);
            commit(new Entry.Results(peer, Members.life(peer), List.of(result), 100));
        });
    }

    private static int exitCode(Intent intent) {
        return intent.isProbe() ? 7 : 0;
    }

    private boolean commit(Entry entry) {
        Position position = new Position(term, ++index);
        Applier.Applied applied = Applier.apply(state, position, entry);
        state = applied.state();
        committed.add(entry);
        events.add(new Event.StateAdvanced(position, state));
        return applied.verdict().accepted();
    }

    private void execute(Effect effect) {
        if (effect instanceof Effect.Submit submit && leads) {
            How how = commit(submit.entry()) ? How.ACCEPTED : How.REFUSED;
            events.add(new Event.Submitted(submit.ticket(), new Submission(how, "")));
        } else if (effect instanceof Effect.MakePlan make) {
            events.add(new Event.Planned(
                    make.request(), Optional.of(new PlanMaker(new PolicyBrain()).make(make.request())), ""));
        } else if (effect instanceof Effect.Operate operate) {
            operations.add(operate.intent().operation() + " " + operate.intent().resource());
            events.add(new Event.OperationEnded(
                    operate.id(), new Event.Execution(false, Ended.DONE, exitCode(operate.intent()), "", 1)));
        } else if (effect instanceof Effect.TakeOver takeOver) {
            steps.add(takeOver.step());
            stepTicket = takeOver.step() instanceof TakeoverStep.Cancel ? stepTicket : takeOver.ticket();
        } else if (effect instanceof Effect.Fence fence) {
            fences.add(fence);
        } else if (effect instanceof Effect.Reply reply) {
            answers.add(reply.answer());
        } else if (effect instanceof Effect.Say say) {
            log.add(say.toString());
        }
        exited |= effect instanceof Effect.Leave;
    }
}
