package org.systole.cib.view;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;

/**
 * A node of the configuration.
 *
 * @param id its name
 * @param uuid its id, which need not be the name
 * @param type {@code member}, {@code ping}, {@code remote} or {@code guest}
 * @param attributes permanent attributes
 * @param utilization capacities, by name
 * @param listed whether it stands among the nodes, and is not merely implied by a resource
 * @param score the location score that every resource starts with on it, in a symmetric cluster
 */
public record Node(
        NodeId id,
        String uuid,
        String type,
        SortedMap<String, String> attributes,
        SortedMap<String, String> utilization,
        boolean listed,
        int score) {
    public Node {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        utilization = Collections.unmodifiableSortedMap(new TreeMap<>(utilization));
    }

    /** One that stands among the nodes. */
    public Node(
            NodeId id,
            String uuid,
            String type,
            SortedMap<String, String> attributes,
            SortedMap<String, String> utilization) {
        this(id, uuid, type, attributes, utilization, true, 0);
    }

    /** Whether it is reached through a resource. */
    public boolean remote() {
        return type.equals("remote") || type.equals("guest");
    }

    /** Whether it is a worker of a running Systole cluster. Only {@link MembersOnly} assigns that type. */
    public boolean worker() {
        return type.equals("worker");
    }

    /** The value of the attribute {@code #kind}. */
    public String kind() {
        return switch (type) {
            case "guest" -> "container";
            case "remote", "worker" -> "remote";
            default -> "cluster";
        };
    }
}
