package org.systole.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The cluster at one moment, as one node sees it. Immutable. It contains no parameters of resources, and no secrets.
 *
 * <p>The state can be out of date, especially without quorum. Never use it to decide that something is not running
 * elsewhere.
 *
 * @param name the name of the cluster; empty if it has none
 * @param localNode the name of this node
 * @param coordinator the name of the coordinator; empty if there is none
 * @param quorate whether this node has quorum
 * @param maintenance whether the cluster is in maintenance mode
 * @param nodes in the order of the configuration
 * @param resources groups and clones come before their members
 * @param problems what {@code systole status} reports, most severe first
 */
public record ClusterStatus(
        String name,
        String localNode,
        String coordinator,
        boolean quorate,
        boolean maintenance,
        List<Node> nodes,
        List<Resource> resources,
        List<String> problems) {
    public ClusterStatus {
        Objects.requireNonNull(name);
        Objects.requireNonNull(localNode);
        Objects.requireNonNull(coordinator);
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        problems = List.copyOf(problems);
    }

    /** Returns the node with this name. */
    public Optional<Node> node(String nodeName) {
        return nodes.stream().filter(node -> node.name().equals(nodeName)).findFirst();
    }

    /** Returns the primitive, group or clone with this id. */
    public Optional<Resource> resource(String id) {
        return resources.stream().filter(resource -> resource.id().equals(id)).findFirst();
    }

    /**
     * A configured node.
     *
     * @param name as in {@code ha.cf}
     * @param online whether it is a member of the cluster
     * @param standby whether it is in standby, and so runs no resources
     * @param maintenance whether it is in maintenance mode
     * @param unclean whether it is lost and not yet fenced
     * @param attributes its node attributes, with secrets masked
     */
    public record Node(
            String name,
            boolean online,
            boolean standby,
            boolean maintenance,
            boolean unclean,
            Map<String, String> attributes) {
        public Node {
            Objects.requireNonNull(name);
            attributes = Map.copyOf(attributes);
        }
    }

    /**
     * A primitive, group or clone.
     *
     * @param id as in the configuration
     * @param parent the id of the group or clone that contains it; empty if there is none
     * @param agent {@code class:provider:type}; empty for a group or clone
     * @param role such as {@code Started}, {@code Stopped}, {@code Promoted}, {@code Unreachable} if its address has no
     *     link to the clients, or {@code Unknown} on a lost node. A group is {@code Started} only while all its members
     *     run, and a clone while one whole copy does; with fewer they are {@code Partial}
     * @param nodes the names of the nodes on which it is active
     * @param disabled whether it is stopped on purpose
     * @param failed whether it has failed and is not yet recovered
     */
    public record Resource(
            String id, String parent, String agent, String role, List<String> nodes, boolean disabled, boolean failed) {
        public Resource {
            Objects.requireNonNull(id);
            Objects.requireNonNull(parent);
            Objects.requireNonNull(agent);
            Objects.requireNonNull(role);
            nodes = List.copyOf(nodes);
        }
    }
}
