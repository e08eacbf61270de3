package org.systole.core.transport.protocol;

import java.util.List;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;

/**
 * Two nodes that reach each other only through others.
 *
 * @param path from this node to the other end
 */
public record BrokenLink(List<NodeId> path) {
    public BrokenLink {
        path = List.copyOf(path);
    }

    NodeId peer() {
        return path.get(path.size() - 1);
    }

    /** The problem as the status shows it. */
    public String message() {
        String relays =
                path.subList(1, path.size() - 1).stream().map(NodeId::value).collect(Collectors.joining(" and "));
        return "the link between " + path.get(0) + " and " + peer() + " is broken; their messages are relayed through "
                + relays + ". Check the switches, routes and firewalls between the two";
    }
}
