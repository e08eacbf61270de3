package org.systole.core.state;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.RemovedResources;

/** Selects the deleted resources whose order and stop settings the state keeps, because they may still run. */
public final class DeletedResources {
    private DeletedResources() {}

    /** What must be kept of the deleted resources when the state gets the configuration of these facts. */
    static RemovedResources after(ClusterState before, ResourceFacts next) {
        if (before.level() < LogLevel.REMOVED_RESOURCES) {
            return RemovedResources.NONE;
        }
        NavigableSet<String> deleted = before.facts().services().stream()
                .filter(id -> next.of(id).isEmpty())
                .map(ResourceId::value)
                .collect(Collectors.toCollection(TreeSet::new));
        if (deleted.isEmpty() && before.removed().byId().isEmpty()) {
            return RemovedResources.NONE;
        }
        return before.removed().with(deleted, before.view()).retaining(possiblyActive(before, next)::contains);
    }

    /** The primitives that the facts lack, and that some node may run. */
    public static NavigableSet<String> possiblyActive(ClusterState state, ResourceFacts facts) {
        return state.nodes().values().stream()
                .flatMap(node -> node.resources(Unusual.UNCONFIGURED, facts).entrySet().stream())
                .filter(entry -> !entry.getValue().certainlyInactive())
                .map(entry -> RemovedResources.primitiveId(entry.getKey().value()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
