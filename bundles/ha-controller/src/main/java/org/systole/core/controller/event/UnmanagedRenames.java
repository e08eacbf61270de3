package org.systole.core.controller.event;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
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
        if (state.view().resources().stream().flatMap(Resource::primitives).noneMatch(UnmanagedRenames::isHeld)) {
            return Optional.empty();
        }
        Map<String, String> renames = Renames.between(state.configuration(), configuration);
        if (renames.isEmpty()) {
            return Optional.empty();
        }
        ClusterState next = state.assuming(configuration);
        Set<String> stopped =
                next.options().stopOrphans() ? DeletedResources.possiblyActive(state, next.facts()) : Set.of();
        return renames.entrySet().stream()
                .filter(rename -> stopped.contains(rename.getKey())
                        && isHeld(state, rename.getKey())
                        && isHeld(next, rename.getValue()))
                .findFirst()
                .map(rename -> "Nothing was changed: " + rename.getKey() + " is unmanaged or in maintenance, and"
                        + " renaming it to " + rename.getValue() + " would stop it. First end that hold, or stop it by"
                        + " hand and run: systole resource refresh " + rename.getKey());
    }

    private static boolean isHeld(ClusterState state, String id) {
        return state.view()
                .primitive(new ResourceId(id))
                .filter(UnmanagedRenames::isHeld)
                .isPresent();
    }

    private static boolean isHeld(Primitive primitive) {
        return !primitive.managed() || primitive.maintenance();
    }
}
