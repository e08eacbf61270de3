package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Brain;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.local.Alone;
import org.systole.core.controller.local.InconclusiveProbes;
import org.systole.core.controller.local.LocalActivity;
import org.systole.core.controller.local.Participant;
import org.systole.core.controller.local.SelfFencing;
import org.systole.core.controller.local.TicketLeases;
import org.systole.core.controller.local.UncommittedStopFailures;
import org.systole.core.controller.local.UnrecordedResources;
import org.systole.core.controller.membership.MissingMemberTimer;
import org.systole.core.controller.membership.NodeShutdowns;
import org.systole.core.controller.planning.PlanProgress;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.request.Answer;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.machine.CrashLoops;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.policy.Plan;

/**
 * Decides everything a node does. One thread calls {@link #handle} with one event after the other and then carries the
 * effects out in their order; nothing here waits, reads a clock or keeps a thread.
 *
 * <p>Three parts share what is known: the {@link Participant} runs what the log decided for this node, the {@link
 * Coordinator} decides for the cluster while this node leads, and {@link Alone} looks after this node's services while
 * it has no majority.
 */
public final class NodeController {
    private final Knowledge known;
    private final Participant participant;
    private final Coordinator.Observations observed;
    private final Alone alone;
    private final LocalActivity activity;
    private final UnrecordedResources unrecorded;
    private final InconclusiveProbes inconclusive;
    private final UncommittedStopFailures stopFailures;
    private final Requests requests;
    private final SelfFencing selfFencing;
    private final TwoNodeQuorum twoNodes;
    private final DeferredBreakerRelease breakerRelease;
    private final MissingMemberTimer missingMembers;
    private final TicketLeases ticketLeases;
    private final SettingProblems settingProblems = new SettingProblems();

    private List<String> publishedProbes = List.of();
    private Coordinator coordinator;
    private boolean leaving;

    public NodeController(ControllerSettings settings, Brain brain, Incarnation incarnation) {
        known = new Knowledge(settings, brain, incarnation);
        participant = new Participant(known);
        observed = new Coordinator.Observations(known);
        coordinator = new Coordinator(known, observed);
        activity = new LocalActivity(known);
        unrecorded = new UnrecordedResources(known, activity);
        inconclusive = new InconclusiveProbes(known, activity);
        stopFailures = new UncommittedStopFailures(known);
        ticketLeases = new TicketLeases(known);
        alone = new Alone(known, participant, ticketLeases);
        requests = new Requests(known);
        selfFencing = new SelfFencing(known, participant);
        twoNodes = new TwoNodeQuorum(known, participant.reboots());
        breakerRelease = new DeferredBreakerRelease(known);
        missingMembers = new MissingMemberTimer(known);
    }

    /**
     * Takes one event in.
     *
     * @param nowMillis monotonic time
     * @param wallSeconds wall time in seconds since the epoch; believed only if it is the others' too
     * @return what to do, in this order
     */
    public List<Effect> handle(Event event, long nowMillis, long wallSeconds) {
        known.nowMillis = nowMillis;
        known.wallSeconds = wallSeconds;
        known.followClocks();
        take(event);
        missingMembers.update();
        known.fencingAges.update();
        if (!leaving) {
            if (event instanceof Event.Tick) {
                selfFencing.tick();
            }
            selfFencing.decide();
            followActivity();
            participant.decide();
            boolean shutsDown = alone.leaves() && !participant.reboots().isRebootingAnotherNode();
            twoNodes.decide(shutsDown || alone.isRejoining(), participant.isProved());
            alone.keepResources(twoNodes.keepsResources() || alone.freezesAsWorker());
            alone.decide();
            unrecorded.decide(alone.leaves());
            if (!known.isWorker()) {
                coordinator.decide();
            }
            requests.decide();
            breakerRelease.decide();
            ticketLeases.decide();
            leaveIfDrained();
        }
        return activity.withRecords(known.takeEffects());
    }

    private void followActivity() {
        boolean changed = activity.follow();
        inconclusive.decide();
        stopFailures.forgetCommitted();
        if (changed || !publishedProbes.equals(inconclusive.words())) {
            publishedProbes = inconclusive.words();
            participant.reportActivity(Stream.concat(
                            activity.unrecorded().stream().flatMap(UnrecordedActivity::words), publishedProbes.stream())
                    .toList());
        }
    }

    private void ended(Event.OperationEnded reported) {
        Event.OperationEnded conclusive = inconclusive.judge(reported);
        Event.OperationEnded event = activity.operation(reported.id())
                .filter(operation -> !inconclusive.isLocal(operation.id()))
                .map(operation -> stopFailures.judge(operation.intent(), conclusive.execution()))
                .map(result -> new Event.OperationEnded(reported.id(), result))
                .orElse(conclusive);
        activity.ended(event);
        if (!inconclusive.ended(event) && !unrecorded.ended(event) && !alone.ended(event)) {
            participant.ended(event);
        }
    }

    private void take(Event event) {
        if (event instanceof Event.StateAdvanced e) {
            ClusterState before = known.state;
            known.state = e.state();
            known.position = e.position();
            coordinator.advanced(before);
        } else if (event instanceof Event.ViewChanged e) {
            viewChanged(e);
        } else if (event instanceof Event.OutOfTouch e) {
            selfFencing.outOfTouch(e.members());
        } else if (event instanceof Event.LeadershipChanged e) {
            leadershipChanged(e.leadership());
        } else if (event instanceof Event.MembersBehind e) {
            coordinator.membersBehind(e.members());
        } else if (event instanceof Event.ClockRead e) {
            known.clock.read(e.node(), e.wallMillis(), e.readMillis());
        } else if (event instanceof Event.LogUsable e) {
            known.logUsable = e.usable();
        } else if (event instanceof Event.ServiceNetwork e) {
            known.serviceNetworkUp = e.up();
        } else if (event instanceof Event.FencingFinished e) {
            participant.reboots().finished(e.attempt());
        } else if (event instanceof Event.Submitted e) {
            known.settled(e.ticket(), e.submission());
        } else if (event instanceof Event.OperationEnded e) {
            ended(e);
        } else if (event instanceof Event.MonitorEnded e) {
            participant.ended(e);
        } else if (event instanceof Event.FencingEnded e) {
            participant.reboots().notes().ended(e);
            if (e.outcome() != Fencing.Outcome.PENDING) {
                participant.ended(e);
            }
        } else if (event instanceof Event.DeviceProved e) {
            participant.proved(e);
        } else if (event instanceof Event.DeviceChanged e) {
            participant.deviceChanged(e.device());
        } else if (event instanceof Event.PowerRead e) {
            observed.workers().powerRead(e);
        } else if (event instanceof Event.AgentsChanged e) {
            participant.offered(e.offered());
        } else if (event instanceof Event.ActivityRestored e) {
            activity.restore(e.records());
        } else if (event instanceof Event.OutsiderHeard e) {
            observed.outsiders().heard(e.outsider());
        } else if (event instanceof Event.Asked e) {
            asked(e);
        } else if (event instanceof Event.SeedFound e) {
            coordinator.seedFound(e.cib(), e.clusterId());
        } else if (event instanceof Event.Paused e) {
            participant.paused(e.millis());
            twoNodes.paused(e.millis());
            coordinator.paused();
            observed.outsiders().paused();
        } else if (event instanceof Event.WasAway) {
            alone.wasAway();
        } else if (event instanceof Event.LifeBegan e) {
            known.incarnation = e.incarnation();
            participant.lifeBegan();
            alone.lifeBegan();
        } else if (event instanceof Event.Planned e) {
            planned(e);
        } else if (event instanceof Event.DrainSelf) {
            participant.drainSelf();
            alone.drainSelf();
        }
    }

    private void leadershipChanged(Leadership leadership) {
        known.leadership = leadership;
        coordinator = new Coordinator(known, observed);
        String term = "leader of term " + leadership.term() + ": ";
        known.effect(leadership
                .leader()
                .map(leader -> Effect.Say.info("SY-1012 " + term + leader))
                .orElseGet(() -> Effect.Say.debug(term + "none")));
    }

    private void planned(Event.Planned e) {
        PlanRequest.Manner manner = e.request().manner();
        if (manner == PlanRequest.Manner.TOGETHER || manner == PlanRequest.Manner.FORECAST) {
            coordinator.planned(e);
        } else {
            alone.planned(e);
        }
    }

    private void viewChanged(Event.ViewChanged e) {
        known.view = e.view();
        selfFencing.viewChanged();
        known.effect(Effect.Say.debug("view " + e.view().number() + ": ["
                + NodeRanges.list(
                        e.view().members().keySet().stream().map(NodeId::value).toList(), ", ") + "]"));
    }

    private void asked(Event.Asked request) {
        if (!twoNodes.handle(request.ticket(), request.verb())
                && !breakerRelease.handle(request.ticket(), request.verb())) {
            requests.asked(request.ticket(), request.verb());
        }
    }

    private void leaveIfDrained() {
        Optional<String> agreed = participant.mayLeave().filter(reason -> !alone.executes());
        Optional<String> why = agreed.or(alone::mayLeave);
        if (why.isPresent()
                && !unrecorded.delaysExit()
                && !participant.reboots().delaysExit(twoNodes.keepsResources())
                && twoNodes.handOver()) {
            leaving = true;
            boolean stopsWatchdog = agreed.isPresent() || selfFencing.releaseWatchdog();
            known.effect(new Effect.Leave(why.get() + unrecorded.leftRunning(), stopsWatchdog));
        }
    }

    public ClusterState state() {
        return known.state;
    }

    /** The state that operators see: it includes what this node has done without a majority. */
    public ClusterState displayedState() {
        return alone.displayedState();
    }

    /** Whether a node that the state records as online has been missing from the view for more than a moment. */
    public boolean hasMissingMembers() {
        return missingMembers.hasExpired();
    }

    /** Up to where the log is known here. */
    public Position position() {
        return known.position;
    }

    public View view() {
        return known.view;
    }

    public Leadership leadership() {
        return known.leadership;
    }

    public Incarnation incarnation() {
        return known.incarnation;
    }

    /** Whether this node is in a majority that follows a proven leader. */
    public boolean quorate() {
        return known.quorate();
    }

    /** As the log counts them. */
    public Votes votes() {
        return twoNodes.votes();
    }

    public boolean isWorker() {
        return known.isWorker();
    }

    public boolean coordinating() {
        return known.coordinating();
    }

    /** The plan of this node, as coordinator, for the state as it is; empty while one is being made. */
    public Optional<Plan> plan() {
        return coordinator.plan();
    }

    /** Empty unless this node is the coordinator, and has made a plan. */
    public Optional<PlanProgress> progress() {
        return coordinator.progress();
    }

    /** What this node postpones as the coordinator. */
    public List<Wait> waits() {
        return known.coordinating() ? coordinator.waits() : List.of();
    }

    /** The problems that this node knows of, beyond what the replicated state shows. */
    public List<Problem> problems() {
        List<Problem> all = new ArrayList<>(coordinator.problems());
        twoNodes.problem().ifPresent(cause -> all.add(ProblemCode.TWO_NODE.of("", cause)));
        all.addAll(ProblemCode.NODE_STALLED.each(known.self(), participant.problems()));
        all.addAll(alone.problems());
        NodeShutdowns.leftOnWitness(known.me()).ifPresent(all::add);
        all.addAll(observed.outsiders().problems());
        unrecorded.problem().ifPresent(all::add);
        all.addAll(inconclusive.problems());
        if (known.coordinating()) {
            all.addAll(CrashLoops.problems(known.state, known.at()));
        }
        all.addAll(ProblemCode.CLOCK.each("", known.clock.problems()));
        all.addAll(ProblemCode.CLOCK.each("", ticketLeases.problems()));
        all.addAll(ProblemCode.SETTINGS.each("", settingProblems.of(known.state)));
        return all;
    }

    /** Whether {@code no-quorum-policy} leaves this node's resources alone at the moment, with or without quorum. */
    public boolean keepsResources() {
        return known.me().isLiving(known.incarnation) && participant.isProved() && alone.keepsResources();
    }

    /** Cluster time in seconds since the epoch. */
    public long time() {
        return known.at();
    }

    /** By how many milliseconds cluster time is ahead of the monotonic clock; empty until the clocks have agreed. */
    public OptionalLong clockOffset() {
        return known.clock.offset();
    }

    /** Answers a request that cannot be taken at all. */
    static Effect refuse(long ticket, int code, String why) {
        return new Effect.Reply(ticket, new Answer.Refused(code, why));
    }
}
