package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Intent;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Return;
import org.systole.core.state.UnrecordedActivity;
import org.systole.core.transition.Walk;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Decides for the cluster while this node leads. What it decides depends on levels (the state, the view, the time),
 * not on having seen events, so that a new leader misses nothing that happened while nobody led. One proposal of a
 * kind is under way at a time; whatever becomes of it, the next look at the state decides what is still to do.
 */
final class Coordinator {
    private final Knowledge known;
    private final FencingDecisions fencing;
    private final Unfencing unfencing;
    private final FabricFencedNodes fabricFenced;
    private final RebootEvidence reboots;
    private final Planning planning;
    /** The newest life of each node that was in view here. */
    private final SortedMap<NodeId, Incarnation> seen = new TreeMap<>();
    /** Unlike {@link #seen}, not overwritten by a later incarnation that never joins. */
    private final SortedMap<NodeId, Incarnation> seenAsMember = new TreeMap<>();

    /** Since when members are missing that joined while another node led, and were never in view here. */
    private final SortedMap<NodeId, Long> missing = new TreeMap<>();

    private final Absences absences;
    private final Outsiders outsiders;
    private final WorkerRegistration workers;
    private final WorkerFencingGuard workerFencing;
    private final OutstandingGrace grace;
    private final QuorumReturn quorumReturn;
    private final LastVoterStartGuard lastVoter;
    private final HeldFencings heldFencings;
    private final MemberDeadlines deadlines;
    private final Forgetting forgetting;
    private final LastResortRecovery recovery;
    private final NodeShutdowns shutdowns;
    private final BlockedSteps blocked;
    private final MissingAgentProbes missingAgents;
    private final FirstProbeRetries probeRetries;
    private final LockLimit lockLimit;
    private final AbandonedDrills drills;
    private final DateRuleTimer dateRules;
    private final SortedSet<NodeId> membershipUnderWay = new TreeSet<>();
    private boolean barrierUnderWay;
    private boolean setBackUnderWay;
    private boolean seedAsked;
    private boolean intentsUnderWay;
    private long coldStartEnds = -1;
    private SortedSet<String> said = new TreeSet<>();

    Coordinator(Knowledge known) {
        this(known, new Outsiders(known));
    }

    Coordinator(Knowledge known, Outsiders outsiders) {
        this.known = known;
        this.outsiders = outsiders;
        this.fencing = new FencingDecisions(known);
        this.unfencing = new Unfencing(known);
        this.fabricFenced = new FabricFencedNodes(known);
        this.reboots = new RebootEvidence(known);
        this.planning = new Planning(known);
        this.absences = new Absences(known);
        this.workers = new WorkerRegistration(known);
        this.workerFencing = new WorkerFencingGuard(known);
        this.grace = new OutstandingGrace(known);
        this.quorumReturn = new QuorumReturn(known);
        this.lastVoter = new LastVoterStartGuard(known);
        this.heldFencings = new HeldFencings(known);
        this.deadlines = new MemberDeadlines(known);
        this.forgetting = new Forgetting(known);
        this.recovery = new LastResortRecovery(known);
        this.shutdowns = new NodeShutdowns(known, planning);
        this.blocked = new BlockedSteps(known, planning);
        this.missingAgents = new MissingAgentProbes(known);
        this.probeRetries = new FirstProbeRetries(known);
        this.lockLimit = new LockLimit(known);
        this.drills = new AbandonedDrills(known);
        this.dateRules = new DateRuleTimer(known);
    }

    Optional<Plan> plan() {
        return known.coordinating() ? planning.current() : Optional.empty();
    }

    /** What blocks steps, and what stands in the way of fencing. What only waits is no problem. */
    List<Problem> problems() {
        if (!known.coordinating()) {
            return List.of();
        }
        List<Problem> all = new ArrayList<>(ProblemCode.FENCING_BLOCKED.each("", fencing.problems()));
        known.state.nodes().values().stream()
                .filter(absences::isWaitedFor)
                .map(record -> ProblemCode.NODE_OFFLINE.of(
                        record.node(),
                        record.node()
                                + " is absent. During maintenance it is not fenced, and resources that it may run are not"
                                + " started elsewhere; it will be declared lost when maintenance ends:"
                                + " systole maintenance off"))
                .forEach(all::add);
        all.addAll(ProblemCode.FENCING_BLOCKED.each("", heldFencings.problems()));
        all.addAll(ProblemCode.NODE_OFFLINE.each("", fabricFenced.problems()));
        all.addAll(ProblemCode.NODE_OFFLINE.each("", reboots.problems()));
        all.addAll(ProblemCode.NODE_STALLED.each("", deadlines.problems()));
        all.addAll(workerFencing.problems());
        all.addAll(workers.problems());
        all.addAll(DuplicateMachines.problems(known.state));
        all.addAll(shutdowns.problems());
        all.addAll(recovery.problems());
        all.addAll(planning.pinProblems());
        all.addAll(ProblemCode.RECOVERY_BLOCKED.each("", blocked.causes()));
        all.addAll(ProblemCode.RECOVERY_BLOCKED.each("", grace.problems()));
        return all;
    }

    void paused() {
        workers.restartLeases();
    }

    void leadershipChanged() {
        workers.restartLeases();
        barrierUnderWay = false;
        setBackUnderWay = false;
        seedAsked = false;
        intentsUnderWay = false;
        membershipUnderWay.clear();
        deadlines.reset();
        absences.reset();
        planning.forget();
        fencing.forget();
        unfencing.forget();
        forgetting.forget();
        recovery.forget();
        shutdowns.forget();
        blocked.forget();
        lockLimit.forget();
        drills.forget();
        dateRules.forget();
        Optional<NodeId> leader = known.leadership.leader();
        String term = "leader of term " + known.leadership.term() + ": ";
        known.effect(leader.map(l -> Effect.Say.info("SY-1012 " + term + l))
                .orElseGet(() -> Effect.Say.debug(term + "none")));
    }

    /** The state moved on: tells operators what changed, once per cluster, because only the coordinator does. */
    void advanced(ClusterState before) {
        if (known.coordinating()) {
            ClusterEvents.between(before, known.state, known.position, known.at())
                    .forEach(e -> {
                        known.effect(new Effect.Announce(e, true));
                        known.effect(Telling.of(e, known.state.facts(), known.position.index()));
                    });
        }
    }

    void membersBehind(SortedSet<NodeId> members) {
        deadlines.behind(members);
    }

    void powerRead(Event.PowerRead reading) {
        workerFencing.powerRead(reading);
    }

    void seedFound(Element cib, String clusterId) {
        if (known.coordinating() && !known.state.seeded()) {
            known.submit(new Entry.Seed(clusterId, cib, known.settings.voters(), known.at()), s -> seedAsked = false);
        }
    }

    void decide() {
        coldStartEnds =
                coldStartEnds < 0 ? known.nowMillis + known.settings.initdead().toMillis() : coldStartEnds;
        seen.putAll(known.view.members());
        known.view.members().forEach((node, incarnation) -> {
            if (known.state.node(node).isLiving(incarnation)) {
                seenAsMember.put(node, incarnation);
            }
        });
        reboots.observe();
        boolean released = outsiders.decide();
        released |= lastVoter.update();
        released |= quorumReturn.update();
        if (grace.update() || released) {
            planning.askAgain();
        }
        missing.keySet().removeAll(known.view.members().keySet());
        if (!known.leadership.self() || !known.inMajority()) {
            return;
        }
        if (!known.coordinating()) {
            prove();
        } else if (!known.state.seeded()) {
            seed();
        } else {
            setTimeBack();
            if (dateRules.synchronize()) {
                reconcile();
                planAndWalk();
            }
        }
    }

    private void prove() {
        if (!barrierUnderWay) {
            barrierUnderWay = true;
            known.submit(
                    new Entry.Barrier(known.leadership.term(), known.self(), known.at()), s -> barrierUnderWay = false);
        }
    }

    /** Undoes what a wrong clock did to the log. */
    private void setTimeBack() {
        OptionalLong right = known.clock.setBackTo();
        if (right.isPresent() && !setBackUnderWay) {
            setBackUnderWay = true;
            known.warn("SY-1305 the cluster time in the Raft log is " + (known.state.time() - right.getAsLong())
                    + " s ahead of the nodes' clocks and is set back");
            known.submit(
                    new Entry.Barrier(term(), known.self(), right.getAsLong(), true), s -> setBackUnderWay = false);
        }
    }

    private void seed() {
        if (!seedAsked) {
            seedAsked = true;
            known.effect(new Effect.FindSeed());
        }
    }

    /** Compares the recorded members with the view. */
    private void reconcile() {
        absences.look();
        known.view.members().forEach((node, incarnation) -> {
            NodeRecord record = known.state.node(node);
            boolean other = !record.incarnation().filter(incarnation::equals).isPresent();
            boolean possibleClone = reboots.isInconclusive(record, incarnation);
            boolean admitted = other
                    && joinable(record, incarnation)
                    && !possibleClone
                    && !fencing.isSwitchingOff(node)
                    && !outsiders.refuses(node, incarnation)
                    && !fabricFenced.blocks(record, incarnation);
            if (admitted || Return.isOpen(known.state, node, incarnation)) {
                membership(node, new Entry.Joined(term(), node, incarnation, known.at()));
            } else if (record.online() && isAnotherMachine(record, incarnation)) {
                String why = "is absent, and another machine has started under its name";
                membership(node, new Entry.Lost(term(), node, record.incarnation(), why, known.at()));
            } else if (record.online() && possibleClone) {
                String why = "has started in a new boot, and cannot prove that it is the same machine";
                membership(node, new Entry.Lost(term(), node, record.incarnation(), why, known.at()));
            } else if (record.isLiving(incarnation) && shutdowns.isFinished(record)) {
                membership(node, new Entry.Drained(term(), node, incarnation, known.at()));
            }
        });
        for (NodeRecord record : known.state.nodes().values()) {
            shutdowns.fencing(record).ifPresent(request -> membership(record.node(), request));
            if (!known.view.members().containsKey(record.node()) && giveUp(record)) {
                String why = record.life() == Life.UNSEEN
                        ? "was not seen within the startup timeout of "
                                + known.settings.initdead().toSeconds() + " s"
                        : Return.ABSENT;
                membership(record.node(), new Entry.Lost(term(), record.node(), record.incarnation(), why, known.at()));
            }
        }
        Map<NodeId, String> overdue = deadlines.check();
        planning.current()
                .ifPresent(plan -> heldFencings.retain(node -> overdue.containsKey(node) || fences(plan, node)));
        overdue.forEach(this::loseRunningMember);
    }

    private static boolean fences(Plan plan, NodeId node) {
        return plan.steps().stream()
                .anyMatch(step -> step.action() instanceof Action.Fence fence
                        && fence.node().equals(node));
    }

    private void loseRunningMember(NodeId node, String why) {
        if (heldFencings.holds(node, why)) {
            return;
        }
        membership(node, new Entry.Lost(term(), node, known.state.node(node).incarnation(), why, known.at(), true));
    }

    private long term() {
        return known.leadership.term();
    }

    /** A view may be older than the record, and a boot that was declared dead never joins again. */
    private static boolean joinable(NodeRecord record, Incarnation incarnation) {
        boolean older = record.incarnation()
                .filter(i -> i.uuid().equals(incarnation.uuid()) && i.counter() >= incarnation.counter())
                .isPresent();
        boolean nameInUse = !record.isDownAndIdle() && isAnotherMachine(record, incarnation);
        return !older && !nameInUse && !incarnation.boot().equals(record.barredBoot());
    }

    private static boolean isAnotherMachine(NodeRecord record, Incarnation incarnation) {
        return record.incarnation()
                .filter(i -> !i.uuid().equals(incarnation.uuid()))
                .isPresent();
    }

    /** A member is given up when it leaves the view; a node that has not joined, when the cold start is over. */
    private boolean giveUp(NodeRecord record) {
        boolean candidate = record.life() == Life.ONLINE || record.life() == Life.UNSEEN;
        boolean expected = isExpected(record) || workers.isAwaited(record);
        boolean over = known.nowMillis >= coldStartEnds;
        return candidate
                && (over || hasJoinedAndLeft(record))
                && !expected
                && !workers.mayReconnect(record.node())
                && !quorumReturn.othersMayFollow()
                && !absences.isWaitedFor(record)
                && !(record.isAwaitedAfterCleanStop() && known.state.fencingEnabled())
                && FenceLoopGuard.pausedUntil(known, record).isEmpty()
                && !absences.isBetweenLives(record);
    }

    /** Views change often during a cold start: a node that was in one before it could join has not failed. */
    private boolean hasJoinedAndLeft(NodeRecord record) {
        Incarnation last = seen.get(record.node());
        return last != null
                && record.incarnation().isPresent()
                && (!joinable(record, last) || record.incarnation().get().equals(seenAsMember.get(record.node())));
    }

    /**
     * Whether the member came while another node led, and may just not have reached this node's view: views come to
     * nodes at different times. One that was in view here, in that life or a later one, is really gone.
     */
    private boolean isExpected(NodeRecord record) {
        if (record.life() != Life.ONLINE || record.incarnation().isEmpty()) {
            return false;
        }
        Incarnation life = record.incarnation().get();
        Incarnation newest = seen.get(record.node());
        boolean gone = newest != null && newest.uuid().equals(life.uuid()) && newest.counter() >= life.counter();
        long since = missing.computeIfAbsent(record.node(), n -> known.nowMillis);
        return !gone && known.nowMillis - since < QuorumReturn.VIEWS_APART_MILLIS;
    }

    private void membership(NodeId node, Entry entry) {
        if (membershipUnderWay.add(node)) {
            known.submit(entry, s -> {
                membershipUnderWay.remove(node);
                if (s.how() == Event.Submission.How.REFUSED) {
                    known.warn("SY-1121 " + node + " cannot be added or removed: " + s.text());
                }
            });
        }
    }

    private void planAndWalk() {
        if (workers.decide()) {
            planning.askAgain();
        }
        planning.ask();
        if (!intentsUnderWay) {
            begin(planning.next());
        }
        forgetting.decide(planning);
        recovery.decide();
        probeRetries.decide();
        lockLimit.decide();
        drills.decide();
        unfencing.decide();
        fencing.decide(fences());
    }

    /** A plan has been made beside the controller. */
    void planned(Event.Planned event) {
        if (event.request().manner() == PlanRequest.Manner.FORECAST) {
            recovery.forecast(event);
        } else if (known.coordinating() && planning.made(event)) {
            blocked.planned();
            recovery.planned(event.plan().orElseThrow(), event.request().state());
            sayWaiting();
            missingAgents.planned(event.plan().orElseThrow(), event.request().state());
            forgetting.decide(planning);
            if (!intentsUnderWay) {
                begin(planning.intents());
            }
        }
    }

    private void begin(List<Intent> wanted) {
        boolean holdsStarts = !wanted.isEmpty()
                && (grace.holdsStarts()
                        || workers.holdsStarts()
                        || lastVoter.holdsStarts()
                        || quorumReturn.holdsStarts());
        Predicate<Intent> awaitsNode =
                wanted.isEmpty() ? intent -> false : AbsentPrerequisites.holds(known.state, known.view.members());
        List<Intent> due = planning.announced(wanted.stream()
                .filter(awaitsNode.negate())
                .filter(i -> !outsiders.holds(i) && !UnrecordedActivity.isLeftToNode(known.state, i))
                .filter(i ->
                        !unfencing.holds(i) && !(holdsStarts && i.destination().isPresent()))
                .toList());
        if (!due.isEmpty()) {
            propose(due);
        }
    }

    private void propose(List<Intent> intents) {
        intentsUnderWay = true;
        known.submit(new Entry.Intents(term(), intents, known.at(), known.position.index()), s -> {
            intentsUnderWay = false;
            planning.askAgain();
        });
    }

    /**
     * Nodes to be fenced now. A member that the plan wants fenced, because a stop failed there, is given up first;
     * while nodes that were never seen may still turn up, they are waited for, not fenced.
     */
    private SortedMap<NodeId, Walk.Fence> fences() {
        TreeMap<NodeId, Walk.Fence> due = new TreeMap<>(planning.fences());
        due.forEach((node, fence) -> {
            NodeRecord record = known.state.node(node);
            if (record.online() && planning.unchanged(node)) {
                loseRunningMember(node, "must be fenced: " + fence.reason());
            }
        });
        known.state.fencing().demands().values().stream()
                .filter(this::isLeftOutOfPlan)
                .forEach(demand -> due.putIfAbsent(demand.target(), new Walk.Fence(demand.how(), demand.reason())));
        planning.current().ifPresent(plan -> Takeover.complete(known, due));
        planning.current().ifPresent(plan -> InterruptedReboots.repeatOvertaken(known, due));
        due.keySet()
                .removeIf(n -> known.state.node(n).life() != Life.UNCLEAN || absences.isBack(n) || hasBootedAnew(n));
        due.keySet().removeAll(workerFencing.held(planning.newest()));
        return due;
    }

    /** While no resource is managed, the plan has no fencing, not even one that an operator has requested. */
    private boolean isLeftOutOfPlan(Demand demand) {
        boolean omitted = !demand.byCluster()
                && planning.current()
                        .filter(plan -> !fences(plan, demand.target()))
                        .isPresent();
        return demand.cuts() && !demand.how().isEmpty() && (known.inMaintenance() || omitted);
    }

    /** Its machine went down meanwhile, and it is about to be taken in: an order would hit the new boot. */
    private boolean hasBootedAnew(NodeId node) {
        NodeRecord record = known.state.node(node);
        Incarnation present = known.view.members().get(node);
        return present != null
                && joinable(record, present)
                && !reboots.isInconclusive(record, present)
                && record.incarnation()
                        .filter(i -> !i.boot().equals(present.boot()))
                        .isPresent();
    }

    private void sayWaiting() {
        planning.waiting().forEach(w -> known.effect(new Effect.Say(Effect.Say.Level.DEBUG, w)));
        List<String> now = Problem.causes(problems());
        now.stream()
                .filter(p -> !said.contains(p))
                .forEach(p -> known.effect(new Effect.Say(Effect.Say.Level.INFO, "SY-1010 " + p)));
        said = new TreeSet<>(now);
    }
}
