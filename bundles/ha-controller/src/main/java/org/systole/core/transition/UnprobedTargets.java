package org.systole.core.transition;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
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
 * target has reported its agents and probed it, because it may otherwise have to start again where it was. It also
 * keeps running during its probes on other nodes, for which its start would wait.
 */
final class UnprobedTargets {
    private UnprobedTargets() {}

    record Probe(ResourceId resource, NodeId node) {}

    /**
     * The steps that must wait, by id, each with the probe for which it waits.
     *
     * @param due the operations that begin now; a probe that is not among them may itself be waiting for a stop
     */
    static SortedMap<Integer, Probe> postponed(Plan plan, ClusterState state, List<Intent> due) {
        Map<ResourceId, SortedSet<NodeId>> probing = new LinkedHashMap<>();
        Stream.concat(
                        due.stream().filter(Intent::isProbe).map(probe -> new Probe(probe.resource(), probe.node())),
                        plan.steps().stream()
                                .filter(Plan.Step::inFlight)
                                .flatMap(step -> action(step, Operation.PROBE).stream())
                                .map(probe -> new Probe(probe.resource(), probe.node())))
                .forEach(probe -> probing.computeIfAbsent(probe.resource(), _ -> new TreeSet<>())
                        .add(probe.node()));
        SortedMap<Integer, Probe> starts = new TreeMap<>();
        plan.steps()
                .forEach(step -> start(step)
                        .flatMap(start -> awaited(
                                start, state, probing.getOrDefault(start.resource(), Collections.emptySortedSet())))
                        .ifPresent(probe -> starts.put(step.id(), probe)));
        SortedMap<Integer, Probe> postponed = new TreeMap<>();
        if (!starts.isEmpty() && onlyMoves(plan, state)) {
            BitSet visited = new BitSet();
            starts.forEach((start, probe) -> {
                Deque<Integer> earlier =
                        new ArrayDeque<>(plan.steps().get(start).after());
                while (!earlier.isEmpty()) {
                    Plan.Step step = plan.steps().get(earlier.pop());
                    if (!visited.get(step.id())) {
                        visited.set(step.id());
                        earlier.addAll(step.after());
                        action(step, Operation.STOP, Operation.DEMOTE, Operation.MIGRATE_TO)
                                .ifPresent(_ -> postponed.put(step.id(), probe));
                    }
                }
            });
        }
        return postponed;
    }

    private static Optional<Probe> awaited(Action.ResourceAction start, ClusterState state, SortedSet<NodeId> probing) {
        if (state.node(start.node()).agents().isEmpty() || probing.contains(start.node())) {
            return Optional.of(new Probe(start.resource(), start.node()));
        }
        return probing.isEmpty() || !state.facts().exclusive(start.resource())
                ? Optional.empty()
                : Optional.of(new Probe(start.resource(), probing.first()));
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
