package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Location;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;

/** The scheduler's evaluation of location constraints alone, without stickiness, failures and colocations. */
public final class LocationScores {
    private final NodeStatuses nodes;
    private final Locations locations;
    private final Map<ResourceId, List<Instance>> members = new TreeMap<>();

    public LocationScores(ClusterSnapshot snapshot) {
        Instances instances = Instances.of(snapshot);
        nodes = NodeStatuses.of(snapshot, instances);
        locations = new Locations(snapshot, nodes);
        instances
                .all()
                .filter(instance -> !instance.orphan())
                .forEach(instance -> members.computeIfAbsent(instance.top(), top -> new ArrayList<>())
                        .add(instance));
    }

    /**
     * The node with the highest positive sum of scores for a top-level group or primitive. The current node wins a tie,
     * and then a node that can run resources. Bans do not count, so the caller can explain why the node is not used.
     */
    public Optional<NodeId> preferredNode(ResourceId resource, NodeId current) {
        int[] sums = new int[nodes.nodes().size()];
        List<Instance> instances = members.getOrDefault(resource, List.of());
        instances.forEach(member -> add(member.primitive().id(), member, sums));
        instances.stream()
                .findFirst()
                .filter(first -> !first.primitive().id().equals(resource))
                .ifPresent(first -> add(resource, first, sums));
        return nodes.nodes().stream()
                .filter(node -> sums[node.index()] > 0)
                .max(Comparator.comparingInt((NodeStatus node) -> sums[node.index()])
                        .thenComparing(node -> node.id().equals(current))
                        .thenComparing(NodeStatus::canRun))
                .map(NodeStatus::id);
    }

    private void add(ResourceId owner, Instance instance, int[] sums) {
        for (Location location : locations.of(owner)) {
            int[] scores = location.promotedOnly() ? new int[0] : locations.scores(location, instance);
            for (int i = 0; i < scores.length; i++) {
                if (scores[i] != Locations.ABSENT && scores[i] > Score.MINUS_INFINITY) {
                    sums[i] = Score.add(sums[i], scores[i]);
                }
            }
        }
    }
}
