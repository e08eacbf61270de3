package org.systole.core.transport;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.model.NodeRanges;

/**
 * A network that does not connect this node with all members, although they are still members.
 *
 * @param self this node
 * @param name what the network is called here
 * @param first whether it is the first in {@code ha.cf}
 * @param nodes whom it does not connect with this node
 * @param covered whether another network connects this node with each of them
 */
public record LostNetwork(NodeId self, String name, boolean first, SortedSet<NodeId> nodes, boolean covered) {
    public LostNetwork {
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }

    /** What an operator has to know. */
    public String sentence() {
        String loss = name + " has lost the connection between " + self + " and "
                + NodeRanges.list(nodes.stream().map(NodeId::value).toList(), ", ");
        if (!covered) {
            return loss + ". Check its cables and its switch";
        }
        return loss
                + (first ? "; messages use another network" : "; another network still connects them")
                + ". Check its cables and its switch: if the other network also fails, no fallback is left";
    }
}
