package org.systole.core.controller.planning;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.model.Problem;
import org.systole.core.model.Stall;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.RestartInPlace;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.transition.ActionLimits;
import org.systole.core.transition.PlanConflicts;
import org.systole.core.transition.UnderWay;
import org.systole.core.transition.Walk;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * The coordinator's newest plan. It is made beside the controller, one at a time; when it comes, the state may have
 * moved on. Then another is asked for at once, and of the one that came only what still stands is used: operations of
 * resources about which nothing has changed since. So a cluster in which something always happens goes on all the
 * same, however long a plan takes. Whatever a late plan wants, the log's admission decides on the state as it is.
 */
public final class Planning {
    /** More often than this nobody needs to look, whatever is configured. */
    private static final long LEAST_RECHECK_MILLIS = 1000;

    /** With so many operations under way the nodes have work, and the next plan can wait a little. */
    private static final int BUSY = 100;

    /** Keeps an entry below about a megabyte. The next plan proposes the rest. */
    private static final int MAX_INTENTS_PER_ENTRY = 2000;

    /** It waits so many times as long as the last one took, but no longer than this. */
    private static final int REST = 5;

    private static final long LONGEST_REST_MILLIS = 2000;

    /** After so many plans in quick succession that had nothing to do, changes are gathered for the next. */
    private static final int IN_VAIN = 5;

    private static final long GATHER_MILLIS = 50;

    private final Knowledge known;
    private final CloneNotices notices;
    private final MigrationProbes migrationProbes;
    private final LeaveRequests leaving;
    private final PlacementCycles cycles;
    private Optional<PlanRequest> underWay = Optional.empty();
    private ClusterState asked;
    private SortedSet<NodeId> askedPresent = new TreeSet<>();
    private SortedSet<NodeId> askedEarly = new TreeSet<>();
    private long askedAt;
    private long askedIndex;
    private ClusterState base;
    private long baseIndex;
    private SortedSet<NodeId> baseEarly = new TreeSet<>();
    private Plan plan;
    private UnderWay execution;
    private List<String> blocked = List.of();
    private List<Action.ClusterAction> chores = List.of();
    private final SortedMap<NodeId, Plan.Step> fencings = new TreeMap<>();
    private boolean operating;
    private List<Intent> due = List.of();
    private long restsUntil = Long.MIN_VALUE;
    private int inVain;
    private long madeAt;
    private Walk walk = new Walk(List.of(), new TreeMap<>(), List.of());
    private ClusterState lookedAt;
    private String trouble = "";
    private Returning returning = Returning.NOTHING;

    public Planning(Knowledge known) {
        this.known = known;
        this.notices = new CloneNotices(known);
        this.migrationProbes = new MigrationProbes(known);
        this.leaving = new LeaveRequests(known);
        this.cycles = new PlacementCycles(known);
    }

    /** Who has asked to leave, and whether plans reckon with it. */
    public LeaveRequests leaving() {
        return leaving;
    }

    /** The plan for the state as it is; empty while one is being made. */
    public Optional<Plan> current() {
        return base == known.state ? Optional.ofNullable(plan) : Optional.empty();
    }

    public Optional<Plan> newest() {
        return Optional.ofNullable(plan);
    }

    public Optional<PlanProgress> progress(Optional<Stall> stall) {
        long index = base == known.state ? known.position.index() : baseIndex;
        return newest().map(newest -> new PlanProgress(newest, index, baseEarly, notices.areOwed(), stall));
    }

    /** Whether the newest plan has an operation in progress or a due one that does not wait, or omits a shutdown. */
    public boolean advances(Predicate<Intent> waits) {
        return operating || !baseEarly.isEmpty() || !due.stream().allMatch(waits);
    }

    /** Why no plan could be made, and what blocks steps of the newest one, which may be for an earlier state. */
    Stream<String> blocked() {
        return Stream.concat(Stream.of(trouble).filter(why -> !why.isEmpty()), blocked.stream());
    }

    /** The steps of that plan that are the cluster's own. */
    List<Action.ClusterAction> chores() {
        return chores;
    }

    /** The step of the newest plan that fences the node. */
    public Optional<Plan.Step> fencing(NodeId node) {
        return Optional.ofNullable(fencings.get(node));
    }

    /** Asks for a plan if there is none for what is known now, or the newest is old. */
    public void ask() {
        cycles.decide();
        SortedSet<NodeId> present = known.present();
        SortedSet<NodeId> early = leaving.early();
        boolean changed = asked != known.state && !rests() && !gathers()
                || !askedPresent.equals(present)
                || !askedEarly.equals(early);
        if (underWay.isEmpty() && (changed || isOld(known.nowMillis - askedAt))) {
            asked = known.state;
            askedPresent = present;
            askedEarly = early;
            askedAt = known.nowMillis;
            askedIndex = known.position.index();
            PlanRequest request = new PlanRequest(
                    known.nextPlanNumber(),
                    PlanRequest.Manner.TOGETHER,
                    known.state,
                    present,
                    returning.by(known.state),
                    early,
                    known.at());
            underWay = Optional.of(request);
            known.effect(new Effect.MakePlan(request));
        }
    }

    /** The state on which the newest plan relies. */
    ClusterState basis() {
        return base == null ? known.state : base;
    }

    /** Only while operations end and nothing else happens: a failure, which is counted in an attribute, ends it. */
    private boolean rests() {
        return known.nowMillis < restsUntil
                && base != null
                && UnderWay.isSameCluster(base, known.state)
                && base.tickets() == known.state.tickets()
                && known.state.nodes().values().stream().noneMatch(n -> n.life() == Life.UNCLEAN);
    }

    /** While a script sets option after option, or attribute after attribute, and nothing else happens. */
    private boolean gathers() {
        return inVain >= IN_VAIN
                && known.nowMillis - madeAt < GATHER_MILLIS
                && asked != null
                && known.state.nodes().values().stream().allMatch(n -> isAsBefore(base.node(n.node()), n));
    }

    private static boolean isAsBefore(NodeRecord before, NodeRecord now) {
        return before == now
                || before.life() == now.life() && now.changedSince(before).isEmpty();
    }

    /** Failures are forgotten and rules come true although nothing changes: {@code cluster-recheck-interval}. */
    private boolean isOld(long millis) {
        long most = known.settings.recheck().toMillis();
        if (millis < LEAST_RECHECK_MILLIS || millis >= most) {
            return millis >= most;
        }
        long wanted = known.state.options().recheckInterval().toMillis();
        return wanted > 0 && millis >= wanted;
    }

    /** Another plan is needed although nothing has changed: what was proposed of the last did not come about. */
    public void askAgain() {
        asked = null;
        walk = new Walk(List.of(), walk.fences(), walk.waiting());
    }

    /** @return whether the plan is one to act on */
    public boolean made(Event.Planned event) {
        if (underWay.filter(r -> r.number() == event.request().number()).isEmpty()) {
            return false;
        }
        underWay = Optional.empty();
        trouble = event.trouble();
        if (event.plan().isEmpty()) {
            return false;
        }
        plan = withoutNeedlessWaits(
                known.state,
                event.plan().get(),
                node -> known.state.node(node).online()
                        && known.state
                                .fencing()
                                .brake()
                                .holdsRunning(node, known.state, known.at())
                                .isPresent());
        blocked = plan.steps().stream()
                .map(Plan.Step::blocked)
                .filter(why -> !why.isEmpty())
                .distinct()
                .toList();
        chores = plan.steps().stream()
                .map(Plan.Step::action)
                .filter(Action.ClusterAction.class::isInstance)
                .map(Action.ClusterAction.class::cast)
                .toList();
        fencings.clear();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.Fence fence) {
                fencings.putIfAbsent(fence.node(), step);
            }
        }
        boolean busy = plan.steps().stream().filter(Plan.Step::inFlight).count() >= BUSY;
        restsUntil = known.nowMillis + (busy ? Math.min(LONGEST_REST_MILLIS, REST * (known.nowMillis - askedAt)) : 0);
        inVain = plan.steps().isEmpty() && askedAt - madeAt <= 2 * GATHER_MILLIS ? inVain + 1 : 0;
        madeAt = known.nowMillis;
        base = event.request().state();
        execution = new UnderWay(plan, base);
        baseIndex = askedIndex;
        baseEarly = event.request().early();
        returning = returning.after(plan, base);
        known.brain.configuration(known.state.view());
        notices.planned(plan);
        migrationProbes.planned(base);
        walk = Walk.of(plan, notices.passed(plan), known.state, known.present(), known.brain, known.at());
        due = walk.intents();
        operating = plan.steps().stream().anyMatch(step -> step.inFlight() && !(step.action() instanceof Action.Fence));
        if (base == known.state
                && walk.intents().isEmpty()
                && plan.steps().stream().noneMatch(Plan.Step::inFlight)
                && Walk.notices(plan).isEmpty()
                && !notices.areOwed()) {
            cycles.idle();
        }
        return true;
    }

    /**
     * What comes next in the newest plan after those of its steps that have ended as they should, while another plan is
     * being made: a group goes on from one member to the next without waiting for it. Each state is looked at once.
     */
    public List<Intent> next() {
        if (plan == null || underWay.isEmpty() || base == known.state || lookedAt == known.state) {
            return List.of();
        }
        lookedAt = known.state;
        execution.advance(known.state);
        if (execution.done().isEmpty() || isOvertaken()) {
            return List.of();
        }
        SortedSet<Integer> done = new TreeSet<>(execution.done());
        done.addAll(notices.passed(plan));
        Walk further = Walk.of(plan, done, known.state, known.present(), known.brain, known.at());
        return further.intents().stream()
                .filter(i -> execution.stands(i.resource()))
                .toList();
    }

    /** Operations that are due and still stand. */
    public List<Intent> intents() {
        if (walk.intents().isEmpty() || isOvertaken()) {
            return List.of();
        }
        if (base == known.state) {
            return walk.intents();
        }
        if (known.state.configuration() != base.configuration()) {
            return List.of();
        }
        List<NodeRecord> changed = known.state.nodes().values().stream()
                .filter(n -> base.node(n.node()) != n)
                .toList();
        return walk.intents().stream()
                .filter(i -> changed.stream().allMatch(n -> same(base.node(n.node()), n, i.resource())))
                .toList();
    }

    /** Such a plan begins nothing, so the next one knows all operations and can be used. */
    private boolean isOvertaken() {
        return base != known.state && PlanConflicts.exist(plan, base, known.state);
    }

    /**
     * What is to be proposed of operations that are due: who is to be told what copies of clones have done, and all but
     * what has to wait for that. What of it was announced to other copies counts as begun from now on.
     */
    public List<Intent> announced(List<Intent> due) {
        Set<Intent> different = new LinkedHashSet<>(notices.due());
        due.stream().filter(i -> !notices.holds(i)).map(notices::withLists).forEach(different::add);
        if (different.isEmpty()) {
            return List.of();
        }
        List<Intent> all =
                ActionLimits.of(known.state.options()).admit(different, known.state, known.present(), known.at());
        all = all.stream()
                .limit(MAX_INTENTS_PER_ENTRY)
                .flatMap(intent -> migrationProbes.before(intent).stream())
                .toList();
        notices.begun(all);
        return all;
    }

    public List<Problem> pinProblems() {
        return cycles.problems();
    }

    /** Why steps that are due are not begun. */
    public List<String> waiting() {
        return walk.waiting();
    }

    /** Nodes the plan wants fenced. */
    public SortedMap<NodeId, Walk.Fence> fences() {
        return walk.fences();
    }

    /** Whether nothing has happened to this node since the plan was asked for. */
    public boolean unchanged(NodeId node) {
        return base != null && base.node(node).equals(known.state.node(node));
    }

    /** Whether the newest plan was made with this attribute as it is. */
    boolean knows(NodeId node, String attribute) {
        return base != null
                && Objects.equals(
                        base.node(node).attributes().get(attribute),
                        known.state.node(node).attributes().get(attribute));
    }

    private static boolean same(NodeRecord before, NodeRecord now, ResourceId resource) {
        return before == now
                || before.life() == now.life()
                        && before.incarnation().equals(now.incarnation())
                        && Objects.equals(
                                before.resources().get(resource),
                                now.resources().get(resource));
    }

    /**
     * The scheduler orders every start after every fencing. A member whose fencing the circuit breaker postpones still
     * reports what it runs, so a start waits only through the stops that the fencing implies. A {@link RestartInPlace}
     * does not wait either. Nor does a start or recovery wait for a resource whose agent cannot answer its probe,
     * neither for its capacity nor as its prerequisite, without which the agent may be unable to tell.
     */
    public static Plan withoutNeedlessWaits(ClusterState state, Plan plan, Predicate<NodeId> isHeld) {
        SortedMap<Integer, NodeId> fencings = new TreeMap<>();
        SortedSet<Integer> inconclusive = new TreeSet<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.Fence fence && !fence.how().equals(Action.Fence.ON)) {
                fencings.put(step.id(), fence.node());
            } else if (step.action() instanceof Action.ResourceAction probe
                    && probe.operation() == Action.Operation.PROBE
                    && state.node(probe.node()).capabilities().isInconclusive(probe.resource())) {
                inconclusive.add(step.id());
            }
        }
        if (fencings.isEmpty() && inconclusive.isEmpty()) {
            return plan;
        }
        List<NodeId> held = fencings.values().stream().filter(isHeld).toList();
        List<Plan.Step> steps = new ArrayList<>();
        for (Plan.Step step : plan.steps()) {
            SortedSet<Integer> after = new TreeSet<>(step.after());
            after.removeIf(id -> fencings.containsKey(id) && isNeedless(state, step, fencings.get(id), held));
            if (step.action() instanceof Action.Pseudo pseudo && pseudo.freesCapacity()) {
                after.removeAll(inconclusive);
            } else if (step.action() instanceof Action.ResourceAction action && restores(state, action)) {
                after.removeIf(id -> inconclusive.contains(id)
                        && !((Action.ResourceAction) plan.steps().get(id).action())
                                .resource()
                                .equals(action.resource()));
            }
            steps.add(new Plan.Step(step.id(), step.action(), after, step.inFlight(), step.blocked(), step.reason()));
        }
        return new Plan(steps, plan.placement(), plan.reasons(), plan.warnings(), plan.unstartable());
    }

    /** Whether the operation is a start, a promotion, or the first part of the recovery from a failure. */
    private static boolean restores(ClusterState state, Action.ResourceAction action) {
        ResourceRecord record = state.node(action.node()).resources().get(action.resource());
        return switch (action.operation()) {
            case START, PROMOTE -> true;
            case STOP, DEMOTE -> record != null && record.known().failed();
            default -> false;
        };
    }

    /** The fencing of another node does not queue behind a held one either. */
    private static boolean isNeedless(ClusterState state, Plan.Step step, NodeId fenced, List<NodeId> held) {
        if (step.action() instanceof Action.ResourceAction start && start.operation() == Action.Operation.START) {
            return held.contains(fenced) || RestartInPlace.ignores(state, start.resource(), start.node(), fenced);
        }
        return step.action() instanceof Action.Fence && held.contains(fenced);
    }
}
