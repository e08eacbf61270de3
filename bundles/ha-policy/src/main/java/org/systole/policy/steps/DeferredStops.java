package org.systole.policy.steps;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.steps.actions.Ordering;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Keeps a healthy resource running until the fencing for which its stop is only a preparation: that which a later
 * start needs, or that of a worker on which it depends. A fencing can fail or be suspended for hours, and the worker
 * may still be serving. This only adds waits, so it cannot start anything earlier.
 */
final class DeferredStops {
    private final List<Plan.Step> steps;
    private final List<List<Integer>> followers = new ArrayList<>();
    private final BitSet deferrable = new BitSet();

    /** By unclean node: the stops for want of an unmanaged resource there, which has no stop in the plan. */
    private final Map<NodeId, BitSet> afterUnmanaged = new TreeMap<>();

    private DeferredStops(List<Plan.Step> steps, Map<ResourceActions, Steps> byWork, List<Ordering> orders) {
        this.steps = steps;
        steps.forEach(step -> followers.add(new ArrayList<>()));
        steps.forEach(
                step -> step.after().forEach(before -> followers.get(before).add(step.id())));
        byWork.forEach((work, own) -> {
            if (work.mayKeepRunning && own.moves.isEmpty()) {
                own.stops.forEach(deferrable::set);
                own.demotes.forEach(deferrable::set);
            }
        });
        deferrable.and(select(deferrable, step -> !step.inFlight()));
        for (Ordering order : orders) {
            if (order.mandatory() && !(order.then().startable && order.then().promotable)) {
                order.first().stream()
                        .filter(ResourceActions::lost)
                        .flatMap(first -> first.places.stream())
                        .map(place -> afterUnmanaged.computeIfAbsent(place.id(), node -> new BitSet()))
                        .forEach(stops -> byWork.get(order.then())
                                .of(order.thenAct().opposite())
                                .forEach(stops::set));
            }
        }
    }

    /** The same steps with the additional waits. */
    static List<Plan.Step> apply(
            List<Plan.Step> steps, Map<ResourceActions, Steps> byWork, List<Ordering> orders, NodeStatuses health) {
        if (byWork.keySet().stream().noneMatch(work -> work.mayKeepRunning)) {
            return steps;
        }
        DeferredStops graph = new DeferredStops(steps, byWork, orders);
        List<Plan.Step> result = new ArrayList<>(steps);
        for (Plan.Step step : steps) {
            // A node that is still online is either declared lost at once, or no start waits for it.
            if (step.action() instanceof Action.Fence fence
                    && fence.cuts()
                    && !health.node(fence.node()).online()) {
                graph.deferredBy(step.id(), health.node(fence.node())).stream()
                        .forEach(stop -> result.set(stop, after(result.get(stop), step.id())));
            }
        }
        return result;
    }

    private BitSet deferredBy(int fence, NodeStatus target) {
        BitSet start = new BitSet();
        start.set(fence);
        BitSet waiting = closure(start, followers::get);
        boolean worker = target.report().node().worker();
        BitSet goals = select(waiting, step -> activates(step) || (worker && isImplied(step, target)));
        if (worker) {
            goals.or(afterUnmanaged.getOrDefault(target.id(), new BitSet()));
        }
        BitSet deferred = prerequisites(goals);
        deferred.and(deferrable);
        deferred.andNot(waiting);
        if (!deferred.isEmpty()) {
            BitSet proceeding = new BitSet();
            proceeding.set(0, steps.size());
            proceeding.andNot(waiting);
            proceeding.andNot(deferred);
            BitSet required = select(proceeding, DeferredStops::isOperation);
            required.or(select(waiting, step -> !worker && isImplied(step, target)));
            deferred.andNot(prerequisites(required));
        }
        return deferred;
    }

    private static boolean isOperation(Plan.Step step) {
        return step.action() instanceof Action.ResourceAction action
                && !action.operation().byItself()
                && step.blocked().isEmpty();
    }

    private static boolean activates(Plan.Step step) {
        return step.action() instanceof Action.ResourceAction action
                && List.of(Action.Operation.START, Action.Operation.PROMOTE, Action.Operation.MIGRATE_TO)
                        .contains(action.operation());
    }

    /** Whether it is a stop or a demotion that the fencing of the node stands for. */
    private static boolean isImplied(Plan.Step step, NodeStatus target) {
        return step.action() instanceof Action.Pseudo pseudo
                && pseudo.node().equals(target.id().value());
    }

    private BitSet select(BitSet ids, Predicate<Plan.Step> filter) {
        BitSet selected = new BitSet();
        ids.stream().filter(id -> filter.test(steps.get(id))).forEach(selected::set);
        return selected;
    }

    private BitSet prerequisites(BitSet ids) {
        return closure(ids, id -> steps.get(id).after());
    }

    private static BitSet closure(BitSet ids, IntFunction<Collection<Integer>> neighbors) {
        BitSet found = (BitSet) ids.clone();
        Deque<Integer> open = new ArrayDeque<>(ids.stream().boxed().toList());
        while (!open.isEmpty()) {
            for (int next : neighbors.apply(open.remove())) {
                if (!found.get(next)) {
                    found.set(next);
                    open.add(next);
                }
            }
        }
        return found;
    }

    private static Plan.Step after(Plan.Step step, int fence) {
        SortedSet<Integer> after = new TreeSet<>(step.after());
        after.add(fence);
        return new Plan.Step(step.id(), step.action(), after, step.inFlight(), step.blocked(), step.reason());
    }
}
