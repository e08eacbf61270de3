package org.systole.core.transition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.RemovedResources;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * What the configuration does not have any more and no plan speaks of, as nothing is written of it in the operation
 * history: a node's process was started anew, or somebody cleaned up, while it ran. It is looked for, so that the next
 * plan stops it.
 */
public final class Leftovers {
    private static final long TIMEOUT_MILLIS = 20_000;
    private static final int RC_NOT_RUNNING = 7;

    private Leftovers() {}

    /** The probes that are due, each with what the resource was started with. */
    static List<Intent> probes(ClusterState state, SortedSet<NodeId> present, long at) {
        List<Intent> probes = new ArrayList<>();
        for (NodeRecord node : state.nodes().values()) {
            if (node.online() && present.contains(node.node())) {
                node.resources(Unusual.UNCONFIGURED, state.facts()).forEach((id, record) -> {
                    if (unheard(state, id, record) && record.definition().isPresent()) {
                        probes.add(probe(node, id, at));
                    }
                });
            }
        }
        return probes;
    }

    /**
     * A deleted resource that was ordered after this one, and whose probe on the node is due or in progress. It may
     * still use this one, but no plan has a stop for it yet.
     */
    static Optional<ResourceId> unprobedDependent(
            ClusterState state, NodeRecord node, ResourceId resource, List<Intent> due) {
        String id = RemovedResources.primitiveId(resource.value());
        return node.resources(Unusual.UNCONFIGURED, state.facts()).entrySet().stream()
                .filter(old -> node.awaitsProbeOf(old.getKey()))
                .filter(old -> state.removed()
                        .of(old.getKey().value())
                        .filter(was -> was.prerequisites().contains(id))
                        .isPresent())
                .filter(old -> old.getValue().pending().isPresent()
                        || due.stream()
                                .anyMatch(probe -> probe.resource().equals(old.getKey())
                                        && probe.node().equals(node.node())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether a probe has found a deleted resource between the two records of a node. */
    static boolean isFound(ClusterState now, NodeRecord before, NodeRecord node, ResourceId resource) {
        return now.removed().of(resource.value()).isPresent()
                && before.awaitsProbeOf(resource)
                && !node.awaitsProbeOf(resource);
    }

    private static boolean unheard(ClusterState state, ResourceId id, ResourceRecord record) {
        return record.history().isEmpty()
                && record.pending().isEmpty()
                && !record.certainlyInactive()
                && state.facts().of(id).isEmpty();
    }

    private static Intent probe(NodeRecord node, ResourceId id, long at) {
        return new Intent(
                "monitor", id, node.node(), node.incarnation().orElseThrow(), TIMEOUT_MILLIS, RC_NOT_RUNNING, "", at);
    }

    /** Why something that is not configured cannot be ended, in sentences with the remedy. */
    public static List<String> problems(ClusterState state) {
        List<String> problems = new ArrayList<>();
        for (NodeRecord node : state.nodes().values()) {
            node.resources(Unusual.UNCONFIGURED, state.facts())
                    .forEach((id, record) -> obstacle(state, id, record)
                            .ifPresent(why -> problems.add(id + " may still run on " + node.node() + ": " + why)));
        }
        return problems;
    }

    /** Why nothing can be done about a resource that was deleted while it ran; empty for all others. */
    static Optional<String> obstacle(ClusterState state, ResourceId id, ResourceRecord record) {
        boolean left = state.facts().of(id).isEmpty() && record.pending().isEmpty() && !record.certainlyInactive();
        if (left && record.definition().isEmpty()) {
            return Optional.of("it was deleted while it was running, and the parameters that it was started with are"
                    + " unknown; create it again as it was, then delete it");
        }
        return Optional.empty();
    }
}
