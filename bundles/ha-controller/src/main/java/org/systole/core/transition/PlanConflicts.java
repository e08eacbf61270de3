package org.systole.core.transition;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Detects a plan that operations have overtaken. The previous plan continues while the next one is computed, so it can
 * stop a file system on which the next one would start a daemon. A plan orders only the operations that it knows.
 */
public final class PlanConflicts {
    private static final Set<String> ORDERED = Set.of("start", "stop", "promote", "demote", "migrate_to");

    private PlanConflicts() {}

    /**
     * Returns whether an operation has begun since the plan's base state that the plan does not contain, or that it
     * puts after an operation on a resource that has not changed since. A plan also lacks the stop of a deleted
     * resource that a probe has found since.
     */
    public static boolean exist(Plan plan, ClusterState base, ClusterState now) {
        Set<ResourceId> changed = new LinkedHashSet<>();
        Set<Begun> begun = new LinkedHashSet<>();
        for (NodeRecord node : now.nodes().values()) {
            NodeRecord before = base.node(node.node());
            for (ResourceId resource : node.changedSince(before)) {
                if (Leftovers.isFound(now, before, node, resource)) {
                    return true;
                }
                changed.add(resource);
                newOperation(before.resources().get(resource), node.resources().get(resource))
                        .filter(ORDERED::contains)
                        .ifPresent(operation -> begun.add(new Begun(operation, resource, node.node())));
            }
        }
        if (begun.isEmpty()) {
            return false;
        }
        Deque<Integer> required = new ArrayDeque<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.ResourceAction action
                    && step.blocked().isEmpty()
                    && begun.remove(new Begun(action.operation().key(), action.resource(), action.node()))) {
                required.add(step.id());
            }
        }
        return !begun.isEmpty() || waitsForUnchanged(plan, required, changed);
    }

    private static boolean waitsForUnchanged(Plan plan, Deque<Integer> required, Set<ResourceId> changed) {
        BitSet seen = new BitSet();
        required.forEach(seen::set);
        while (!required.isEmpty()) {
            Plan.Step step = plan.steps().get(required.remove());
            if (step.action() instanceof Action.ResourceAction action
                    && ORDERED.contains(action.operation().key())
                    && !changed.contains(action.resource())) {
                return true;
            }
            for (int earlier : step.after()) {
                if (!seen.get(earlier)) {
                    seen.set(earlier);
                    required.add(earlier);
                }
            }
        }
        return false;
    }

    /** The newest operation of a record, if the earlier record does not know it. Either record may be null. */
    private static Optional<String> newOperation(ResourceRecord before, ResourceRecord now) {
        if (now == null || newest(now).compareTo(before == null ? IntentId.NONE : newest(before)) <= 0) {
            return Optional.empty();
        }
        return now.pending()
                .map(pending -> pending.intent().operation())
                .or(() -> now.history().values().stream()
                        .filter(line -> line.intent().equals(now.last()))
                        .map(OperationRecord::operation)
                        .filter(ORDERED::contains)
                        .findFirst());
    }

    private static IntentId newest(ResourceRecord record) {
        return record.pending().map(ResourceRecord.Pending::id).orElse(record.last());
    }

    private record Begun(String operation, ResourceId resource, NodeId node) {}
}
