package org.systole.core.controller.event;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.cib.view.RemovedResources;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeletedResources;

/**
 * A rename stops the resource under its old name, because an agent may find it only by that. A resource that stays
 * unmanaged must not be stopped, so it cannot be renamed while it may be active.
 */
final class UnmanagedRenames {
    private UnmanagedRenames() {}

    /** Why a change to this {@code <configuration>} is refused. */
    static Optional<String> refusal(ClusterState state, Element configuration) {
        Map<String, String> renames = Renames.between(state.configuration(), configuration);
        if (renames.isEmpty()) {
            return Optional.empty();
        }
        ClusterState next = state.assuming(configuration);
        Set<String> stopped =
                next.options().stopOrphans() ? DeletedResources.possiblyActive(state, next.facts()) : Set.of();
        return renames.entrySet().stream()
                .filter(rename -> stopped.contains(rename.getKey()) && staysHeld(state, next, rename))
                .findFirst()
                .map(rename -> "Nothing was changed: " + rename.getKey()
                        + " is unmanaged, or it, its node or the cluster is in"
                        + " maintenance. Renaming it to " + rename.getValue()
                        + " needs a stop. First end that hold, or stop it by"
                        + " hand and run: systole resource refresh " + rename.getKey());
    }

    private static boolean staysHeld(ClusterState state, ClusterState next, Map.Entry<String, String> rename) {
        ResourceId before = new ResourceId(rename.getKey());
        return state.nodes().values().stream()
                .filter(node -> node.resources().entrySet().stream()
                        .anyMatch(entry ->
                                RemovedResources.primitiveId(entry.getKey().value())
                                                .equals(before.value())
                                        && !entry.getValue().certainlyInactive()))
                .anyMatch(node -> UnmanagedResources.isUnmanaged(state, node.node(), before)
                        && UnmanagedResources.isUnmanaged(next, node.node(), new ResourceId(rename.getValue())));
    }
}
