package org.systole.policy.steps;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Prerequisites;
import org.systole.policy.state.ResourceState;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Lets the stop of a failed resource, and the steps before it, begin without the probes on other nodes. A probe is
 * still awaited if it may find the only instance of a resource, because that one would have to restart too.
 * One that has just stopped for this recovery was the only instance.
 */
final class RecoveryStops {
    private RecoveryStops() {}

    static void skipRemoteProbes(
            ClusterSnapshot snapshot, Draft draft, Map<ResourceActions, Steps> byWork, Probes probes) {
        List<Integer> goals = byWork.entrySet().stream()
                .filter(entry -> entry.getKey().instance.active().stream().anyMatch(ResourceState::failed))
                .flatMap(entry -> Stream.concat(entry.getValue().demotes.stream(), entry.getValue().stops.stream()))
                .toList();
        if (goals.isEmpty()) {
            return;
        }
        Set<Integer> dispensable = new LinkedHashSet<>();
        byWork.keySet().stream()
                .filter(work -> work.active()
                        || work.instance.primitive().cloned()
                        || snapshot.returning(work.instance.id()).isPresent())
                .forEach(work -> dispensable.addAll(probes.of(work.instance)));
        for (int step : Prerequisites.closure(goals, draft::awaited)) {
            draft.dropOptional(step, first -> dispensable.contains(first) && !onSameNode(draft, first, step));
        }
    }

    private static boolean onSameNode(Draft draft, int probe, int step) {
        return draft.action(step) instanceof Action.ResourceAction action
                && action.node().equals(((Action.ResourceAction) draft.action(probe)).node());
    }
}
