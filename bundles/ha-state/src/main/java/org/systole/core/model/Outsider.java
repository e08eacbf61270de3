package org.systole.core.model;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;

/**
 * A machine that has the cluster's key but may be no member: its name is unknown, or another machine uses it too.
 *
 * @param machine the UUID of its {@link Incarnation}
 * @param address where it was heard from, for the operator; may be empty
 * @param resources what it says that it may be running
 * @param boot set only for a worker that reports resources from a boot that the Raft log does not have
 */
public record Outsider(NodeId node, String machine, String address, List<ResourceId> resources, String boot) {
    public Outsider(NodeId node, String machine, String address, List<ResourceId> resources) {
        this(node, machine, address, resources, "");
    }

    public Outsider {
        resources = List.copyOf(resources);
    }
}
