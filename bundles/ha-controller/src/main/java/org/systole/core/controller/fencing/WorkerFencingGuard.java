package org.systole.core.controller.fencing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Position;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.operation.Known;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Delays the automatic fencing of unreachable workers where it would probably stop services that still run. A worker
 * stays unclean meanwhile, so nothing that it may run starts elsewhere.
 */
public final class WorkerFencingGuard {
    /** Losses within this time have a common cause. After a repair, workers get this long to return. */
    static final long WINDOW_SECONDS = 30;

    private static final long FORECAST_MILLIS = 10_000;

    private record Forecast(CibVersion version, long atMillis, boolean replaceable) {}

    private final SortedMap<NodeId, Forecast> forecasts = new TreeMap<>();
    private final Knowledge known;
    private final SortedMap<NodeId, Long> lastHeldMillis = new TreeMap<>();
    private List<Object> evaluated = List.of();
    private final SortedMap<NodeId, String> held = new TreeMap<>();

    /** The latest loss of a worker while this node coordinated, and the cluster time at which it began. */
    private record Loss(long since, PowerReadings.Reading power) {}

    private final SortedMap<NodeId, Loss> losses = new TreeMap<>();
    private final PowerReadings power;
    private long lastOffMillis = Long.MIN_VALUE;

    public WorkerFencingGuard(Knowledge known, PowerReadings power) {
        this.known = known;
        this.power = power;
    }

    public void powerRead(Event.PowerRead reading) {
        power.received(reading);
        if (reading.off().isEmpty()) {
            requestReadings();
        } else {
            lastOffMillis = known.nowMillis;
            evaluated = List.of();
        }
    }

    /** Lists the workers that must not be fenced now. The plan may be for an earlier state. */
    public void addWaits(Optional<Plan> plan, WaitList waits) {
        if (known.state.roll().workers().isEmpty()
                || known.state.fencing().demands().isEmpty()) {
            lastHeldMillis.clear();
            forecasts.clear();
            held.clear();
            return;
        }
        List<Object> inputs = List.of(known.state.version(), known.view, known.nowMillis / 1000, plan.map(Plan::steps));
        if (!inputs.equals(evaluated)) {
            evaluated = inputs;
            evaluate(plan.map(this::fencingsThatEnableNothing).orElse(Set.of()));
            requestReadings();
        }
        held.forEach(
                (worker, reason) -> waits.add(
                        Wait.Kind.WORKERS_SUSPENDED,
                        worker,
                        "the fencing of " + WaitList.NODES + " is suspended: " + reason,
                        "Their resources may still be running. Repair the network, or resume fencing: systole fence release --reason TEXT"));
    }

    private void requestReadings() {
        SortedMap<NodeId, PowerReadings.Reading> readings = new TreeMap<>();
        held.keySet().forEach(worker -> readings.put(worker, losses.get(worker).power()));
        power.request(readings);
    }

    /** Drops the readings of earlier losses of these workers. */
    private void recordLosses(List<Demand> lost) {
        losses.keySet().removeIf(worker -> !known.state.isWorker(worker));
        for (Demand demand : lost) {
            Loss loss = losses.get(demand.target());
            if (loss == null || loss.since() != demand.since()) {
                PowerReadings.Reading reading = new PowerReadings.Reading(device -> !device.isHeuristic());
                losses.put(demand.target(), new Loss(demand.since(), reading));
            }
        }
    }

    /** Whether the worker was off without any fencing, during its latest loss, and that loss had begun by then. */
    private boolean hadLostPower(NodeId worker, long seconds) {
        Loss loss = losses.get(worker);
        return loss != null && loss.since() <= seconds && loss.power().wasOffWithoutFencing();
    }

    private void evaluate(Set<NodeId> enablesNothing) {
        List<Demand> lost = lostWorkers(known.state)
                .filter(demand -> !known.view.members().containsKey(demand.target()))
                .filter(demand -> demand.since() > releasedAt())
                .toList();
        recordLosses(lost);
        // A worker that is off serves nobody. One that has lost its power is no sign of a network failure either.
        List<Demand> absent = lost.stream()
                .filter(demand -> !losses.get(demand.target()).power().isOff())
                .toList();
        List<Long> lossTimes = new ArrayList<>(lost.stream()
                .filter(demand -> !hadLostPower(demand.target(), demand.since()))
                .map(Demand::since)
                .toList());
        lossTimes.addAll(completedFencings());
        // The log records losses one by one, so those that it does not have yet count too.
        known.state.roll().workers().stream()
                .filter(worker -> !known.view.members().containsKey(worker))
                .map(known.state::node)
                .filter(node -> node.online() || node.life() == Life.UNSEEN)
                .forEach(node -> lossTimes.add(known.at()));
        lastHeldMillis
                .keySet()
                .retainAll(absent.stream().map(Demand::target).collect(Collectors.toCollection(TreeSet::new)));
        held.clear();
        int limit = known.state.options().workerFencingLimit();
        for (Demand demand : absent) {
            NodeId worker = demand.target();
            long lostTogether = lossTimes.stream()
                    .filter(time -> Math.abs(time - demand.since()) <= WINDOW_SECONDS)
                    .count();
            if (lostTogether > limit) {
                lastHeldMillis.put(worker, known.nowMillis);
                held.put(
                        worker,
                        "more than " + limit
                                + " workers were lost together (worker-fencing-limit), which suggests a network failure");
            } else if (enablesNothing.contains(worker)
                    && (lostTogether > 1 || runsServices(worker))
                    && !isReplaceableInMaintenance(worker)) {
                lastHeldMillis.put(worker, known.nowMillis);
                held.put(worker, "no reachable node could take over");
            } else if (lastHeldMillis.containsKey(worker)
                    && known.nowMillis - lastHeldMillis.get(worker) < WINDOW_SECONDS * 1000) {
                boolean othersOff = lastOffMillis >= lastHeldMillis.get(worker);
                held.put(
                        worker,
                        (othersOff
                                        ? "other workers were read as off, but these may still return"
                                        : "other nodes are just returning")
                                + "; fencing begins within " + WINDOW_SECONDS + " s");
            }
        }
    }

    private long releasedAt() {
        return known.state.fencing().brake().released().at();
    }

    /** When the cluster fenced each worker that may have been running, and that has not returned. */
    private Collection<Long> completedFencings() {
        SortedMap<NodeId, Long> times = fencedWorkers(known.state);
        // A release covers the workers that were lost by then, however late their turn came.
        times.entrySet()
                .removeIf(fenced -> hadLostPower(fenced.getKey(), fenced.getValue())
                        || Optional.ofNullable(losses.get(fenced.getKey()))
                                        .map(Loss::since)
                                        .orElse(fenced.getValue())
                                <= releasedAt());
        return times.values();
    }

    private static SortedMap<NodeId, Long> fencedWorkers(ClusterState state) {
        SortedMap<NodeId, Long> times = new TreeMap<>();
        state.fencingHistory().stream()
                .filter(attempt -> attempt.cuts() && attempt.outcome() == Fencing.Outcome.CONFIRMED)
                .filter(attempt -> Demand.isCluster(attempt.order().who()) && state.isWorker(attempt.target()))
                .filter(attempt -> state.node(attempt.target()).fenced())
                .forEach(attempt -> times.merge(attempt.target(), attempt.at(), Math::max));
        return times;
    }

    private static Stream<Demand> lostWorkers(ClusterState state) {
        return state.fencing().demands().values().stream()
                .filter(demand -> demand.how().isEmpty() && demand.byCluster() && state.isWorker(demand.target()));
    }

    /**
     * Whether one more loss at this cluster time can exceed the limit. Only the coordinator knows which of the earlier
     * ones do not count because the worker had lost its power.
     */
    public static boolean mayBeAtLimit(ClusterState state, long at) {
        long released = state.fencing().brake().released().at();
        return Stream.concat(lostWorkers(state).map(Demand::since), fencedWorkers(state).values().stream())
                        .filter(time -> time > released && at - time <= WINDOW_SECONDS)
                        .count()
                >= state.options().workerFencingLimit();
    }

    /** The resources of a node in maintenance get a new place only in the plan that follows its fencing. */
    private boolean isReplaceableInMaintenance(NodeId worker) {
        if (!NodeAttributes.isTrue(known.state, worker, "maintenance") || !runsServices(worker)) {
            return false;
        }
        Forecast last = forecasts.get(worker);
        // This plans on the controller's thread, so a negative answer is kept for a while.
        boolean current = last != null
                && (last.version().equals(known.state.version())
                        || (!last.replaceable() && known.nowMillis - last.atMillis() < FORECAST_MILLIS));
        if (!current) {
            forecasts.put(worker, new Forecast(known.state.version(), known.nowMillis, isReplaceable(worker)));
        }
        return forecasts.get(worker).replaceable();
    }

    private boolean isReplaceable(NodeId worker) {
        ClusterState down = Applier.apply(
                        known.state, Position.NONE, new Entry.ConfirmDown(worker, "forecast", known.at()))
                .state();
        Plan plan = new PlanMaker(new PolicyBrain())
                .make(new PlanRequest(0, PlanRequest.Manner.TOGETHER, down, known.present(), known.at()));
        return plan.runnable(action -> false).stream()
                .filter(this::activatesOnReachableNode)
                .map(step ->
                        known.state.node(worker).resources().get(((Action.ResourceAction) step.action()).resource()))
                .anyMatch(record -> record != null && record.runs());
    }

    private boolean runsServices(NodeId worker) {
        return known.state.node(worker).resources().entrySet().stream()
                .anyMatch(entry -> entry.getValue().known() == Known.PROMOTED
                        || (entry.getValue().runs() && known.state.facts().exclusive(entry.getKey())));
    }

    /** The targets of the planned fencings for which no start or promotion on a reachable node waits. */
    private Set<NodeId> fencingsThatEnableNothing(Plan plan) {
        // The move or restart of a healthy resource is no reason to fence a worker that may be serving.
        Set<ResourceId> running = plan.runningUntilFencing();
        Deque<Plan.Step> open = new ArrayDeque<>(plan.steps().stream()
                .filter(this::activatesOnReachableNode)
                .filter(step -> !running.contains(((Action.ResourceAction) step.action()).instance()))
                .toList());
        boolean activates = !open.isEmpty();
        BitSet awaited = new BitSet();
        while (!open.isEmpty()) {
            for (int before : open.remove().after()) {
                if (!awaited.get(before)) {
                    awaited.set(before);
                    open.add(plan.steps().get(before));
                }
            }
        }
        Set<NodeId> targets = new TreeSet<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.Fence fence && !awaited.get(step.id())) {
                targets.add(fence.node());
            }
        }
        // A plan does not know that its starts wait for these.
        targets.removeIf(node -> activates && UnrecordedActivity.isPossible(known.state, node));
        return targets;
    }

    private boolean activatesOnReachableNode(Plan.Step step) {
        return step.action() instanceof Action.ResourceAction action
                && List.of(Action.Operation.START, Action.Operation.PROMOTE, Action.Operation.MIGRATE_FROM)
                        .contains(action.operation())
                && known.view.members().containsKey(action.node());
    }
}
