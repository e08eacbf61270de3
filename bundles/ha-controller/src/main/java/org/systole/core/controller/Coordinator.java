package org.systole.core.controller;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.FabricFencedNodes;
import org.systole.core.controller.fencing.FencingDecisions;
import org.systole.core.controller.fencing.InterruptedReboots;
import org.systole.core.controller.fencing.PowerReadings;
import org.systole.core.controller.fencing.Takeover;
import org.systole.core.controller.fencing.UncontrolledBoots;
import org.systole.core.controller.fencing.Unfencing;
import org.systole.core.controller.fencing.WorkerFencingGuard;
import org.systole.core.controller.fencing.WorkerUnfencing;
import org.systole.core.controller.membership.LastVoterWaits;
import org.systole.core.controller.membership.MemberDeadlines;
import org.systole.core.controller.membership.MembershipDecisions;
import org.systole.core.controller.membership.NodeShutdowns;
import org.systole.core.controller.membership.Outsiders;
import org.systole.core.controller.membership.OutstandingGrace;
import org.systole.core.controller.membership.ViewHistory;
import org.systole.core.controller.membership.WorkerRegistration;
import org.systole.core.controller.planning.BlockedSteps;
import org.systole.core.controller.planning.Cleanups;
import org.systole.core.controller.planning.LastResortRecovery;
import org.systole.core.controller.planning.PlanProgress;
import org.systole.core.controller.planning.Planning;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Stall;
import org.systole.core.model.Wait;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Brake;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.operation.Intent;
import org.systole.core.transition.Walk;
import org.systole.policy.Plan;

/**
 * Decides for the cluster while this node leads. Each change of leader creates a new one, so no plan, timer or wait of
 * an earlier term remains. Its decisions follow from the state, the view and the time, and not from events, so a new
 * leader misses nothing that happened without one.
 */
public final class Coordinator {
    /** What a voter observes under any leader, because it may become the coordinator. Only this outlasts a term. */
    record Observations(
            ViewHistory views,
            Outsiders outsiders,
            OutstandingGrace grace,
            WorkerFencingGuard workers,
            UncontrolledBoots uncontrolled) {
        Observations(Knowledge known) {
            this(known, new PowerReadings(known));
        }

        private Observations(Knowledge known, PowerReadings power) {
            this(
                    new ViewHistory(known),
                    new Outsiders(known),
                    new OutstandingGrace(known),
                    new WorkerFencingGuard(known, power),
                    new UncontrolledBoots(known, power));
        }
    }

    private final Knowledge known;
    private final Observations observed;
    private final WaitList waits;
    private final WorkerRegistration workers;
    private final MembershipDecisions membership;
    private final MemberDeadlines deadlines;
    private final FabricFencedNodes fabricFenced;
    private final FencingDecisions fencing;
    private final Unfencing unfencing;
    private final Planning planning;
    private final BlockedSteps blocked;
    private final NodeShutdowns shutdowns;
    private final Cleanups cleanups;
    private final LastResortRecovery recovery;
    private final AbandonedConstraints abandoned;
    private final ReturnAfterReboot returns;

    /** The due operations of the newest plan that wait. When one is released, another plan is needed. */
    private List<Intent> postponed = List.of();

    private List<NodeId> heldByBreaker = List.of();
    private List<String> loggedProblems = List.of();
    private boolean seedAsked;
    private boolean intentsUnderWay;

    Coordinator(Knowledge known, Observations observed) {
        this.known = known;
        this.observed = observed;
        this.waits = new WaitList(known);
        this.workers = new WorkerRegistration(known);
        this.membership = new MembershipDecisions(known, waits, observed.views(), workers);
        this.deadlines = new MemberDeadlines(known);
        this.fabricFenced = new FabricFencedNodes(known);
        this.fencing = new FencingDecisions(known);
        this.unfencing = new Unfencing(known);
        this.planning = new Planning(known);
        this.blocked = new BlockedSteps(known, planning);
        this.shutdowns = new NodeShutdowns(known, planning);
        this.cleanups = new Cleanups(known);
        this.recovery = new LastResortRecovery(known);
        this.abandoned = new AbandonedConstraints(known);
        this.returns = new ReturnAfterReboot(known);
    }

    Optional<Plan> plan() {
        return known.coordinating() ? planning.current() : Optional.empty();
    }

    Optional<PlanProgress> progress() {
        return known.coordinating() ? planning.progress(stall()) : Optional.empty();
    }

    /** Present if something waits for an operator, and nothing else is going on. */
    private Optional<Stall> stall() {
        if ((waits.isEmpty() && fencing.failedRounds().isEmpty())
                || planning.advances(waits::postpones)
                || blocked.hasPassingRefusal()) {
            return Optional.empty();
        }
        NavigableMap<NodeId, Integer> failing = new TreeMap<>(fencing.failedRounds());
        // A wait for a fencing is the cause of those for starts, so it comes first.
        List<Wait> listed = waits.all().stream()
                .filter(wait -> wait.kind() != Kind.RETRY
                        || !wait.nodes().stream().map(NodeId::new).allMatch(failing::containsKey))
                .sorted(Comparator.comparing((Wait wait) -> wait.kind().action())
                        .reversed())
                .toList();
        listed.stream()
                .filter(wait -> wait.kind().action() == Wait.Action.FENCING)
                .forEach(wait -> wait.nodes().forEach(node -> failing.remove(new NodeId(node))));
        boolean fences = Stream.concat(
                        known.state.fencings().keySet().stream(),
                        planning.fences().keySet().stream()
                                .filter(node -> Stream.of(Wait.Action.FENCING, Wait.Action.EXPULSION)
                                        .noneMatch(action -> waits.postpones(action, node))))
                .anyMatch(node -> !failing.containsKey(node));
        if (fences || listed.stream().anyMatch(Wait::endsByItself)) {
            return Optional.empty();
        }
        return failing.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(least -> new Stall(
                        "all attempts to fence or unfence " + least.getKey() + " fail, and are repeated. For their"
                                + " results, run: systole fence history",
                        least.getValue()))
                .or(() -> listed.stream().findFirst().map(wait -> new Stall(wait.text(), 0)));
    }

    public List<Wait> waits() {
        return waits.all();
    }

    /** The waits that are problems, and what else needs an operator. */
    List<Problem> problems() {
        List<Problem> all = new ArrayList<>();
        waits.all().forEach(wait -> wait.problem().ifPresent(all::add));
        if (known.coordinating()) {
            all.addAll(ProblemCode.FENCING_BLOCKED.each("", fencing.problems()));
            all.addAll(ProblemCode.NODE_OFFLINE.each("", fabricFenced.problems()));
            all.addAll(ProblemCode.NODE_OFFLINE.each("", membership.problems()));
            all.addAll(ProblemCode.NODE_OFFLINE.each("", observed.uncontrolled().problems()));
            workers.problem().ifPresent(all::add);
            all.addAll(DuplicateMachines.problems(known.state));
            all.addAll(shutdowns.problems());
            all.addAll(recovery.problems());
            all.addAll(planning.pinProblems());
        }
        return all;
    }

    void paused() {
        workers.restartLeases();
    }

    /** Announces what has changed. Only the coordinator does, so that happens once per cluster. */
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

    void seedFound(Element cib, String clusterId) {
        if (known.coordinating() && !known.state.seeded()) {
            known.submit(new Entry.Seed(clusterId, cib, known.settings.voters(), known.at()), s -> seedAsked = false);
        }
    }

    /** Runs after each event, on every voter. */
    public void decide() {
        observed.views().update();
        observed.outsiders().decide();
        observed.grace().update();
        listStartWaits();
        if (!postponed.stream().allMatch(waits::postpones)) {
            postponed = List.of();
            planning.askAgain();
        }
        if (!known.inMajority()) {
            return;
        }
        if (!known.leadership.self()) {
            observed.uncontrolled().decide();
        } else if (!known.hasProvedTerm()) {
            known.submitOnce(this, "term", barrier(known.at(), false));
        } else if (LogLevel.isLegacy(known.state)) {
            raiseLevel();
        } else if (!known.state.seeded()) {
            seed();
        } else {
            setTimeBack();
            if (known.state.dateRulesDifferAt(known.at())) {
                // Nodes evaluate date rules at the time of the log, so all of them switch at this entry.
                known.submitOnce(this, "date rules", barrier(known.at(), false));
            } else {
                waits.clear(action -> action != Wait.Action.START);
                reconcile();
                execute();
                expel();
                fencing.decide(dueFencings(), waits);
            }
        }
    }

    /**
     * Decisions assume the rules of 0.3.0 or later. Below that level, nodes are only admitted, so that they publish
     * their own. A 0.3.0 node would not raise the level of absent nodes, so none may be a member when that happens.
     */
    private void raiseLevel() {
        List<NodeId> older = new ArrayList<>();
        known.view.members().forEach((node, incarnation) -> {
            NodeRecord record = known.state.nodes().get(node);
            boolean member = record != null
                    && (record.incarnation().equals(Optional.of(incarnation))
                            || membership.admit(record, incarnation, () -> isRefused(record, incarnation)));
            if (member && record.level() < LogLevel.NEWEST && !node.equals(known.self())) {
                older.add(node);
            }
        });
        if (older.isEmpty()) {
            Entry raise = new Entry.Barrier(known.leadership.term(), known.self(), known.at(), false, LogLevel.NEWEST);
            known.submitOnce(this, "level", raise);
        }
        older.forEach(node -> waits.add(
                Kind.FEATURE_LEVEL,
                node,
                "nothing is decided until " + WaitList.NODES + " has joined with this version, because some node has"
                        + " never run 0.3.0",
                "Upgrade all running nodes."));
    }

    private boolean isRefused(NodeRecord record, Incarnation incarnation) {
        return fencing.isSwitchingOff(record.node())
                || workers.awaitsOtherBoots(record)
                || observed.uncontrolled().refuses(record.node())
                || observed.outsiders().refuses(record.node(), incarnation)
                || fabricFenced.blocks(record, incarnation);
    }

    private Entry barrier(long at, boolean setsTimeBack) {
        return new Entry.Barrier(known.leadership.term(), known.self(), at, setsTimeBack);
    }

    /** Undoes what a wrong clock did to the log. */
    private void setTimeBack() {
        known.clock.setBackTo().ifPresent(right -> {
            if (known.submitOnce(this, "time", barrier(right, true))) {
                known.warn("SY-1305 the cluster time in the Raft log is " + (known.state.time() - right)
                        + " s ahead of the nodes' clocks and is set back");
            }
        });
    }

    private void seed() {
        workers.restartLeases(); // no worker can connect yet
        if (!seedAsked) {
            seedAsked = true;
            known.effect(new Effect.FindSeed());
        }
    }

    /** Every voter reports the outsiders that it hears. */
    private void listStartWaits() {
        boolean coordinates = known.coordinating() && known.state.seeded();
        waits.clear(action -> action == Wait.Action.START || !coordinates);
        observed.outsiders().addStartWaits(waits);
        if (coordinates) {
            observed.views().addStartWaits(waits);
            observed.grace().addStartWaits(waits);
            workers.addStartWaits(waits);
            unfencing.addStartWaits(waits);
            blocked.addStartWaits(waits);
        }
    }

    private void reconcile() {
        observed.uncontrolled().decide();
        known.view.members().forEach((node, incarnation) -> {
            NodeRecord record = known.state.node(node);
            membership.present(record, incarnation, () -> isRefused(record, incarnation));
            if (record.isLiving(incarnation) && shutdowns.isFinished(record)) {
                membership.propose(node, new Entry.Drained(known.leadership.term(), node, incarnation, known.at()));
            }
        });
        for (NodeRecord record : known.state.nodes().values()) {
            shutdowns.fencing(record, waits).ifPresent(request -> membership.propose(record.node(), request));
            if (!known.view.members().containsKey(record.node())) {
                LastVoterWaits.add(known, record, observed.views().startupEnds(), waits);
                membership.absent(record);
            }
        }
    }

    private void execute() {
        workers.decide();
        if (!WorkerUnfencing.isStandbyDue(known)) {
            planning.ask();
        }
        if (!intentsUnderWay) {
            begin(planning.next());
        }
        cleanups.decide(planning);
        recovery.decide();
        abandoned.decide(planning.current());
        returns.decide(planning.current());
        unfencing.decide();
    }

    /** A plan has been made beside the controller. */
    void planned(Event.Planned event) {
        if (event.request().manner() == PlanRequest.Manner.FORECAST) {
            recovery.forecast(event);
        } else if (known.coordinating() && planning.made(event)) {
            blocked.planned();
            recovery.planned(event.plan().orElseThrow(), event.request().state());
            listStartWaits();
            logProblems();
            cleanups.planned(planning, event.request().state());
            if (!intentsUnderWay) {
                List<Intent> wanted = planning.intents();
                postponed = wanted.stream().filter(waits::postpones).toList();
                begin(wanted);
            }
        }
    }

    private void begin(List<Intent> wanted) {
        List<Intent> due = planning.announced(wanted.stream()
                .filter(intent -> !waits.postpones(intent) && !UnrecordedActivity.isLeftToNode(known.state, intent))
                .toList());
        if (!due.isEmpty()) {
            intentsUnderWay = true;
            known.submit(new Entry.Intents(known.leadership.term(), due, known.at(), known.position.index()), s -> {
                intentsUnderWay = false;
                planning.askAgain();
            });
        }
    }

    /**
     * A member that makes no progress, or on which a stop has failed, is declared lost before it is fenced. While the
     * circuit breaker postpones that, it blocks only what it may run, and nothing has to be undone afterwards.
     */
    private void expel() {
        SortedMap<NodeId, String> overdue = deadlines.overdue();
        deadlines.addWaits(waits);
        SortedMap<NodeId, String> causes = new TreeMap<>(overdue);
        planning.fences().forEach((node, fence) -> {
            if (known.state.node(node).online()) {
                causes.putIfAbsent(node, "must be fenced: " + fence.reason());
            }
        });
        List<NodeId> held = new ArrayList<>();
        Brake breaker = known.state.fencing().brake();
        causes.forEach((node, why) -> {
            breaker.holdsRunning(node, known.state, known.at()).ifPresent(reason -> {
                String text = node + " is online, with fencing pending: it " + why + ". " + reason;
                waits.add(Kind.CIRCUIT_BREAKER, node, text, "");
                held.add(node);
                if (!heldByBreaker.contains(node)) {
                    alertBreaker(node, text);
                }
            });
            if (!waits.postpones(Wait.Action.EXPULSION, node)
                    && (overdue.containsKey(node) || planning.unchanged(node))) {
                membership.declareLost(known.state.node(node), why, true);
            }
        });
        heldByBreaker = held;
    }

    private void alertBreaker(NodeId target, String reason) {
        known.warn("SY-1501 " + reason);
        known.effect(new Effect.Announce(new ClusterEvent(
                known.position + ".brake." + target,
                Instant.ofEpochSecond(known.at()),
                ClusterEvent.Kind.FENCING_FAILED,
                target.value(),
                "",
                "fencing is suspended by the circuit breaker",
                reason,
                Map.of())));
    }

    /** The unclean nodes that are to be fenced. Lists the waits that do not depend on the fence devices. */
    private SortedMap<NodeId, Walk.Fence> dueFencings() {
        TreeMap<NodeId, Walk.Fence> due = new TreeMap<>(planning.fences());
        known.state.fencing().demands().values().stream()
                .filter(this::isLeftOutOfPlan)
                .forEach(demand -> due.putIfAbsent(demand.target(), new Walk.Fence(demand.how(), demand.reason())));
        planning.current().ifPresent(plan -> Takeover.complete(known, due));
        planning.current().ifPresent(plan -> InterruptedReboots.repeatOvertaken(known, due));
        due.keySet().removeIf(node -> known.state.node(node).life() != Life.UNCLEAN);
        observed.workers().addWaits(planning.newest(), waits);
        for (NodeRecord record : known.state.nodes().values()) {
            NodeId node = record.node();
            boolean joins = known.state.beingSwitchedOff(node) && membership.isProposed(node);
            if (joins || (due.containsKey(node) && membership.isRejoining(record))) {
                String reason = node + " is not fenced, because it has returned and is about to join";
                waits.add(Kind.REJOINING, node, reason, "If this lasts, see its log file.");
            } else if (record.life() == Life.UNCLEAN && !due.containsKey(node) && isUnplanned(node)) {
                String reason = "the plan does not fence " + WaitList.NODES
                        + " now: fencing is disabled, nothing is managed, or another step comes first";
                waits.add(Kind.NOT_PLANNED, node, reason, WaitList.START_OR_CONFIRM);
            }
        }
        return due;
    }

    /** While no resource is managed, the plan has no fencing, not even one that an operator has requested. */
    private boolean isLeftOutOfPlan(Demand demand) {
        boolean omitted = !demand.byCluster()
                && planning.current().isPresent()
                && planning.fencing(demand.target()).isEmpty();
        return demand.cuts() && !demand.how().isEmpty() && (known.inMaintenance() || omitted);
    }

    private boolean isUnplanned(NodeId node) {
        return planning.unchanged(node)
                && !known.state.fencings().containsKey(node)
                && known.state.fencing().demand(node).stream().allMatch(Demand::cuts)
                && planning.fencing(node).filter(Plan.Step::inFlight).isEmpty();
    }

    private void logProblems() {
        planning.waiting().forEach(why -> known.effect(Effect.Say.debug(why)));
        SortedSet<String> before = new TreeSet<>(loggedProblems);
        loggedProblems = Problem.causes(problems());
        loggedProblems.stream()
                .filter(cause -> !before.contains(cause))
                .forEach(cause -> known.info("SY-1010 " + cause));
    }
}
