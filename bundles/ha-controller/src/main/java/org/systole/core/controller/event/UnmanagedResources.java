package org.systole.core.controller.event;

import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeAttributes;

/** The settings by which an operator keeps the cluster from stopping a resource. */
public final class UnmanagedResources {
    private UnmanagedResources() {}

    /** Whether the resource is unmanaged, or it, the node or the cluster is in maintenance. */
    public static boolean isUnmanaged(ClusterState state, NodeId node, ResourceId resource) {
        return state.options().maintenance()
                || NodeAttributes.isTrue(state, node, "maintenance")
                || state.view()
                        .primitive(resource)
                        .filter(primitive -> !primitive.managed() || primitive.maintenance())
                        .isPresent();
    }
}
