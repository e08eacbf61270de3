package org.systole.policy.steps;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.CloneSet;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/**
 * The clones whose instances do not wait for the fencing of another node, because each node may run one whatever the
 * others do. Only clones on workers count: one on voters alone may be a lock manager, which hangs until the fencing.
 * There are none while no node is unclean.
 */
final class IndependentClones {
    /**
     * Where a clone is active.
     *
     * @param remains whether an instance keeps running on a healthy node
     */
    private record Spread(Set<NodeId> nodes, boolean remains) {}

    private final Map<ResourceId, Spread> clones = new LinkedHashMap<>();

    IndependentClones(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Map<ResourceId, ResourceActions> works) {
        if (!snapshot.origin().scopesFencing() || health.nodes().stream().noneMatch(NodeStatus::unclean)) {
            return;
        }
        for (RuntimeResource unit : instances.units()) {
            if (unit instanceof RuntimeResource.Clone clone
                    && hasUnrelatedInstances(clone.config(), health.nodes().size())) {
                add(clone, clone.instances().map(one -> works.get(one.id())).toList());
            }
        }
    }

    private static boolean hasUnrelatedInstances(CloneSet clone, int nodes) {
        return !clone.unique()
                && !clone.promotable()
                && !clone.ordered()
                && !clone.notifies()
                && clone.min() <= 1
                && clone.max(nodes) >= nodes;
    }

    private void add(RuntimeResource.Clone clone, List<ResourceActions> all) {
        boolean promoted = clone.instances()
                .flatMap(instance -> instance.active().stream())
                .anyMatch(state -> state.role() == Role.PROMOTED);
        if (!promoted && all.stream().anyMatch(IndependentClones::isOnWorker)) {
            Set<NodeId> nodes = new TreeSet<>();
            all.forEach(work -> work.places.forEach(place -> nodes.add(place.id())));
            Set<NodeId> remaining = new TreeSet<>(nodes);
            all.stream()
                    .filter(work -> work.wants(Act.STOP) || work.lost())
                    .forEach(work -> work.places.forEach(place -> remaining.remove(place.id())));
            clones.put(clone.id(), new Spread(nodes, !remaining.isEmpty()));
        }
    }

    private static boolean isOnWorker(ResourceActions work) {
        return work.places.stream().anyMatch(place -> place.report().node().worker())
                || (work.assignment.assigned()
                        && work.assignment.node().report().node().worker());
    }

    boolean contains(ResourceId topLevelResource) {
        return clones.containsKey(topLevelResource);
    }

    /**
     * Whether an instance may stop before a dependent resource on another node has. Another instance must outlast that
     * resource: the one on its own node, or one that does not stop at all.
     */
    boolean mayStopBefore(ResourceActions instance, Action stop, ResourceActions dependent, Action dependentStop) {
        Spread spread = clones.get(instance.instance.top());
        if (spread == null || !(stop instanceof Action.ResourceAction own)) {
            return false;
        }
        NodeId other = own.node();
        if (dependentStop instanceof Action.Pseudo implied && !implied.node().isEmpty()) {
            other = new NodeId(implied.node());
        } else if (dependentStop instanceof Action.ResourceAction real
                && !dependent.instance.primitive().cloned()) {
            other = real.node();
        }
        return !other.equals(own.node()) && (spread.remains() || spread.nodes().contains(other));
    }
}
