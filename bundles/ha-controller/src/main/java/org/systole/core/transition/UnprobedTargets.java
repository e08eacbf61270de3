package org.systole.core.transition;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.policy.Action;
import org.systole.policy.Action.Operation;
import org.systole.policy.Plan;

/**
 * The scheduler assumes that a node which has just joined can run everything. A healthy service keeps running until its
 * target has reported its agents and probed it, because it may otherwise have to start again where it was.
 */
final class UnprobedTargets {
    private UnprobedTargets() {}

    /**
     * The steps that must wait, by id, each with the start for which it waits.
     *
     * @param due the operations that begin now; a probe that is not among them may itself be waiting for a stop
     */
    static SortedMap<Integer, Action.ResourceAction> postponed(Plan plan, ClusterState state, List<Intent> due) {
        Set<Map.Entry<ResourceId, NodeId>> probed = new LinkedHashSet<>();
        due.stream().filter(Intent::isProbe).forEach(probe -> probed.add(Map.entry(probe.resource(), probe.node())));
        plan.steps().stream()
                .filter(Plan.Step::inFlight)
                .flatMap(step -> action(step, Operation.PROBE).stream())
                .forEach(probe -> probed.add(Map.entry(probe.resource(), probe.node())));
        List<Plan.Step> starts = plan.steps().stream()
                .filter(step -> start(step)
                        .filter(start -> state.node(start.node()).agents().isEmpty()
                                || probed.contains(Map.entry(start.resource(), start.node())))
                        .isPresent())
                .toList();
        SortedMap<Integer, Action.ResourceAction> postponed = new TreeMap<>();
        if (!starts.isEmpty() && onlyMoves(plan, state)) {
            BitSet visited = new BitSet();
            for (Plan.Step start : starts) {
                Deque<Integer> earlier = new ArrayDeque<>(start.after());
                while (!earlier.isEmpty()) {
                    Plan.Step step = plan.steps().get(earlier.pop());
                    if (!visited.get(step.id())) {
                        visited.set(step.id());
                        earlier.addAll(step.after());
                        action(step, Operation.STOP, Operation.DEMOTE, Operation.MIGRATE_TO)
                                .ifPresent(_ ->
                                        postponed.put(step.id(), start(start).orElseThrow()));
                    }
                }
            }
        }
        return postponed;
    }

    /** A required stop can depend on any other, so nothing is postponed during a recovery, a shutdown or a stop. */
    private static boolean onlyMoves(Plan plan, ClusterState state) {
        Set<ResourceId> started = new LinkedHashSet<>();
        plan.steps().forEach(step -> start(step).ifPresent(start -> started.add(start.instance())));
        return plan.steps().stream()
                .allMatch(step -> !(step.action() instanceof Action.Fence fence && fence.cuts())
                        && action(step, Operation.STOP).stream()
                                .allMatch(stop -> started.contains(stop.instance())
                                        && isHealthy(state.node(stop.node()), stop.resource())));
    }

    private static boolean isHealthy(NodeRecord node, ResourceId resource) {
        return !node.draining()
                && node.resources().containsKey(resource)
                && node.resources().get(resource).runs();
    }

    private static Optional<Action.ResourceAction> start(Plan.Step step) {
        return action(step, Operation.START, Operation.MIGRATE_FROM);
    }

    private static Optional<Action.ResourceAction> action(Plan.Step step, Operation... operations) {
        return step.action() instanceof Action.ResourceAction action
                        && List.of(operations).contains(action.operation())
                ? Optional.of(action)
                : Optional.empty();
    }
}
