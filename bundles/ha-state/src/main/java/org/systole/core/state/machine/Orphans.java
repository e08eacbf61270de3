package org.systole.core.state.machine;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeletedResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The rules about resources that the configuration does not have any more while something of them may still run. They
 * are stopped as they were started, and then forgotten; whoever creates one again under the same name begins with
 * nothing.
 */
public final class Orphans {
    private Orphans() {}

    /**
     * Why a start must wait: the resource may be active under its former name, which a probe of the new name can
     * miss. An orphan that runs and is never stopped does not count, or the resource could never move.
     */
    static Optional<String> refusal(ClusterState state, Intent intent) {
        Optional<Definition> starting = intent.definition()
                .filter(definition -> intent.operation().equals("start")
                        && !definition.parameters().isEmpty()
                        && state.facts().exclusive(intent.resource()));
        return starting.flatMap(definition -> state.nodes().values().stream()
                .flatMap(node -> node.resources(Unusual.UNCONFIGURED, state.facts()).entrySet().stream()
                        .filter(old -> !old.getValue().certainlyInactive())
                        .filter(old ->
                                state.options().stopOrphans() || !old.getValue().runs())
                        .filter(old -> old.getValue().definition().equals(starting))
                        .map(old ->
                                "it may still be active on " + node.node() + " under its former name " + old.getKey()))
                .findFirst());
    }

    /**
     * The state in which it stands written what everything was started with, before the configuration changes: nodes of
     * the first level of the log did not write it down.
     */
    static ClusterState remembered(ClusterState state) {
        boolean none = state.nodes().values().stream()
                .allMatch(n -> n.resources(Unusual.UNDEFINED, state.facts()).isEmpty());
        return none ? state : written(state, r -> r.mayRun() && r.definition().isEmpty(), ResourceRecord::startedWith);
    }

    /** The state in which everything was started with what is configured, whatever a node derived from its log. */
    public static ClusterState agreed(ClusterState state) {
        return written(state, r -> r.mayRun() || r.pending().isPresent(), ResourceRecord::agreed);
    }

    private static ClusterState written(
            ClusterState state,
            Predicate<ResourceRecord> which,
            BiFunction<ResourceRecord, Definition, ResourceRecord> how) {
        boolean none = state.nodes().values().stream()
                .flatMap(n -> n.resources().values().stream())
                .noneMatch(which);
        return none
                ? state
                : state.mapNodes(node -> {
                    NodeRecord next = node;
                    for (var entry : node.resources().entrySet()) {
                        ResourceRecord record = entry.getValue();
                        Optional<Definition> configured =
                                which.test(record) ? state.facts().definition(entry.getKey()) : Optional.empty();
                        if (configured.isPresent()) {
                            next = next.with(entry.getKey(), how.apply(record, configured.get()));
                        }
                    }
                    return next;
                });
    }

    /** The state without what is neither configured nor left anywhere. */
    static ClusterState forgotten(ClusterState state) {
        boolean none = state.nodes().values().stream()
                .noneMatch(n -> n.resources(Unusual.UNCONFIGURED, state.facts()).entrySet().stream()
                        .anyMatch(r -> isGone(state, r.getKey(), r.getValue())));
        ClusterState next = none ? state : state.mapNodes(node -> forgotten(state, node));
        return next.removed().byId().isEmpty()
                ? next
                : next.withRemoved(
                        next.removed().retaining(DeletedResources.possiblyActive(next, next.facts())::contains));
    }

    private static boolean isGone(ClusterState state, ResourceId resource, ResourceRecord record) {
        return record.pending().isEmpty()
                && (record.certainlyInactive() || record.isOnlyMarked())
                && state.facts().of(resource).isEmpty();
    }

    private static NodeRecord forgotten(ClusterState state, NodeRecord node) {
        NodeRecord next = node;
        for (var entry : node.resources(Unusual.UNCONFIGURED, state.facts()).entrySet()) {
            if (isGone(state, entry.getKey(), entry.getValue())) {
                next = next.withoutHistoryOf(entry.getKey());
            }
        }
        return next;
    }
}
