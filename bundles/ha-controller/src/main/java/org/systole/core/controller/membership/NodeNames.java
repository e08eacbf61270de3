package org.systole.core.controller.membership;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.state.ClusterState;

/**
 * Refuses a new node whose name differs from another only in letter case. Location constraints and fence devices
 * ignore case, so they would take one node for the other. Only the coordinator checks this, so that logs of earlier
 * versions still apply.
 */
public final class NodeNames {
    private NodeNames() {}

    public static Optional<String> conflict(ClusterState state, NodesChange change) {
        if (change instanceof NodesChange.Replace replace) {
            List<NodeId> remaining = state.nodes().keySet().stream()
                    .filter(node -> !node.equals(replace.old()) || node.equals(replace.next()))
                    .toList();
            return conflict(remaining, List.of(replace.next()));
        }
        return change instanceof NodesChange.AddWorkers workers
                ? conflict(state.nodes().keySet(), workers.nodes())
                : Optional.empty();
    }

    public static Optional<String> conflict(Collection<NodeId> existing, List<NodeId> added) {
        Map<String, NodeId> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        existing.forEach(node -> names.put(node.value(), node));
        for (NodeId node : added) {
            NodeId other = names.putIfAbsent(node.value(), node);
            if (other != null && !other.equals(node) && !existing.contains(node)) {
                return Optional.of(node + " differs from the node " + other + " only in letter case, which"
                        + " constraints and fence devices ignore; give it another name");
            }
        }
        return Optional.empty();
    }
}
