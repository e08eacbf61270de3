package org.systole.core.status;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.report.ClusterReport;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** On which nodes each resource is active, and where it is promoted. */
final class Places {
    /** By resource and node: whether it is promoted. */
    private final Map<String, SortedMap<String, Boolean>> roles = new TreeMap<>();

    private Places() {}

    static Places of(ClusterReport report) {
        Places places = new Places();
        report.instances()
                .forEach(instance -> instance.places()
                        .forEach(place -> places.of(instance.id()).put(place.node(), isPromoted(place))));
        return places;
    }

    static Places of(List<NodeRecord> nodes) {
        Places places = new Places();
        nodes.forEach(node -> node.resources().forEach((id, record) -> {
            if (record.mayRun()) {
                places.of(id.value()).put(node.node().value(), record.known() == Known.PROMOTED);
            }
        }));
        return places;
    }

    static boolean isPromoted(ClusterReport.Place place) {
        return place.role().startsWith("Promot");
    }

    private SortedMap<String, Boolean> of(String id) {
        return roles.computeIfAbsent(id, _ -> new TreeMap<>());
    }

    Places without(Set<String> nodes) {
        roles.values().forEach(places -> places.keySet().removeIf(nodes::contains));
        return this;
    }

    /** Applies a plan of the scheduler. A fencing that is outstanding may never succeed. */
    Places after(Plan plan) {
        List<Action.ResourceAction> actions =
                plan.runnable(action -> action instanceof Action.Fence fence && fence.cuts()).stream()
                        .map(Plan.Step::action)
                        .filter(Action.ResourceAction.class::isInstance)
                        .map(Action.ResourceAction.class::cast)
                        .toList();
        for (Action.Operation operation : List.of(
                Action.Operation.DEMOTE,
                Action.Operation.STOP,
                Action.Operation.MIGRATE_FROM,
                Action.Operation.START,
                Action.Operation.PROMOTE)) {
            actions.stream()
                    .filter(action -> action.operation() == operation)
                    .forEach(action -> of(action.resource().value())
                            .compute(
                                    action.node().value(),
                                    (_, _) -> operation == Action.Operation.STOP
                                            ? null
                                            : operation == Action.Operation.PROMOTE));
        }
        return this;
    }

    /** The nodes of these parts of one resource; none if a part runs nowhere. */
    List<String> nodes(List<String> ids, boolean promoted) {
        if (ids.stream().anyMatch(id -> of(id).isEmpty())) {
            return List.of();
        }
        return ids.stream()
                .flatMap(id -> of(id).entrySet().stream())
                .filter(place -> !promoted || place.getValue())
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }
}
