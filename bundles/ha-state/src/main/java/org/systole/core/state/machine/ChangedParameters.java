package org.systole.core.state.machine;

import java.util.List;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/**
 * New parameters can name something that is already active on another node, such as a mounted volume. So a resource
 * that is changed while it runs is probed again where it is stopped. Only a probe that finds it counts, because one
 * that fails over a wrong parameter would get idle nodes fenced. A resource that is changed while it is stopped
 * everywhere becomes one of the {@code NewResources} instead.
 */
final class ChangedParameters {
    private ChangedParameters() {}

    static ClusterState configured(ClusterState before, ClusterState after) {
        if (before.level() < LogLevel.PROBES_AFTER_CHANGES
                || before.configuration()
                        .child("resources")
                        .equals(after.configuration().child("resources"))) {
            return after;
        }
        List<ResourceId> changed = after.facts().services().stream()
                .filter(id -> after.facts().exclusive(id))
                .filter(id ->
                        !before.facts().definition(id).equals(after.facts().definition(id)))
                .toList();
        return changed.isEmpty()
                ? after
                : after.mapNodes(node -> node.online() ? unprobed(after, node, changed) : node);
    }

    private static NodeRecord unprobed(ClusterState state, NodeRecord node, List<ResourceId> changed) {
        NodeRecord next = node;
        for (ResourceId id : changed) {
            if (History.saysOnlyStopped(state, node, id)) {
                next = next.with(id, node.resources().get(id).awaitingProbeOfChange());
            }
        }
        return next;
    }
}
