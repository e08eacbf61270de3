package org.systole.policy.steps;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.DiscoveryScopes;
import org.systole.cib.view.resource.CloneSet;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.Ordering;
import org.systole.policy.steps.actions.ResourceActions;
import org.systole.policy.steps.actions.WholeOrder;

/**
 * Keeps a clone on workers from passing the wait for a fencing on to other nodes. An independent clone's instances do
 * not wait at all, because each node may run one whatever the others do. With any other anonymous clone, only what
 * needs a new instance waits. A clone on voters alone may be a lock manager, which hangs until the fencing. None of
 * this applies while no node is unclean.
 */
final class IndependentClones {
    /**
     * Where a clone is active.
     *
     * @param changing the nodes on which an instance starts, stops or is lost
     * @param remains whether enough instances keep running on healthy nodes
     */
    private record Spread(Set<NodeId> nodes, Set<NodeId> changing, boolean remains, boolean independent) {}

    private final Map<ResourceId, Spread> clones = new LinkedHashMap<>();
    private final Map<ResourceId, ResourceActions> works;

    IndependentClones(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Map<ResourceId, ResourceActions> works) {
        this.works = works;
        List<NodeId> unclean = health.nodes().stream()
                .filter(NodeStatus::unclean)
                .map(NodeStatus::id)
                .toList();
        if (!snapshot.origin().scopesFencing() || unclean.isEmpty()) {
            return;
        }
        DiscoveryScopes scopes = snapshot.configuration().scopes();
        for (RuntimeResource unit : instances.units()) {
            if (unit instanceof RuntimeResource.Clone clone && !clone.config().unique()) {
                List<ResourceActions> all = worksOf(clone).toList();
                if (all.stream().anyMatch(IndependentClones::isOnWorker)) {
                    Set<NodeId> possible = new TreeSet<>(unclean);
                    possible.removeIf(node ->
                            clone.config().primitives().noneMatch(primitive -> scopes.includes(primitive.id(), node)));
                    clones.put(
                            clone.id(),
                            spread(clone.config(), all, possible, health.nodes().size()));
                }
            }
        }
    }

    private Stream<ResourceActions> worksOf(RuntimeResource unit) {
        return unit.instances().map(one -> works.get(one.id()));
    }

    /** @param unclean the unclean nodes that may be running an instance, whatever their records say */
    private static Spread spread(CloneSet clone, List<ResourceActions> all, Set<NodeId> unclean, int clusterSize) {
        Set<NodeId> nodes = new TreeSet<>();
        Set<NodeId> changing = new TreeSet<>();
        for (ResourceActions work : all) {
            work.places.forEach(place -> nodes.add(place.id()));
            if (work.wants(Act.STOP)
                    || work.lost()
                    || work.instance.notable().stream().anyMatch(ResourceState::busy)) {
                work.places.forEach(place -> changing.add(place.id()));
            }
            if (work.start && work.assignment.assigned()) {
                changing.add(work.assignment.node().id());
            }
        }
        long remaining = nodes.stream().filter(node -> !changing.contains(node)).count();
        long atMost = Stream.of(nodes, changing, unclean)
                .flatMap(Set::stream)
                .distinct()
                .count();
        boolean independent = !clone.hasCoupledInstances()
                && atMost <= clone.max(clusterSize)
                && hasSettledRoles(clone, all)
                && !((clone.ordered() || clone.promotable())
                        && all.stream().anyMatch(IndependentClones::isInterrupted));
        return new Spread(nodes, changing, remaining >= Math.max(1, clone.min()), independent);
    }

    /** A promotion must wait for the fencing, so a promotable clone counts only while it keeps its primaries. */
    private static boolean hasSettledRoles(CloneSet clone, List<ResourceActions> all) {
        List<ResourceActions> primaries = all.stream()
                .filter(work -> work.instance.active().stream().anyMatch(state -> state.role() == Role.PROMOTED))
                .toList();
        return primaries.isEmpty() != clone.promotable()
                && all.stream().noneMatch(work -> work.promote)
                && primaries.stream().noneMatch(work -> work.demote || work.wants(Act.STOP) || work.lost());
    }

    /** Whether an operation may still be in progress on an unclean node. */
    private static boolean isInterrupted(ResourceActions work) {
        return work.places.stream().anyMatch(place -> place.unclean() && work.busyOn(place) != null);
    }

    private static boolean isOnWorker(ResourceActions work) {
        return work.places.stream().anyMatch(place -> place.report().node().worker())
                || (work.assignment.assigned()
                        && work.assignment.node().report().node().worker());
    }

    boolean contains(ResourceId topLevelResource) {
        return clones.containsKey(topLevelResource)
                && clones.get(topLevelResource).independent();
    }

    /** Whether the instances that keep running are all that the start of the dependent needs of the clone. */
    boolean suffices(Ordering order) {
        return order.firstAct() == Act.START
                && order.thenAct() == Act.START
                && order.renewal() != Ordering.Renewal.ALWAYS
                && order.first().stream().allMatch(first -> suffices(first.instance.top(), order.then()));
    }

    /** The same between wholes. A dependent clone restarts with any instance, unless the two are interleaved. */
    boolean suffices(WholeOrder order) {
        if (order.firstAct() != Act.START
                || order.thenAct() != Act.START
                || order.first().size() != 1) {
            return false;
        }
        ResourceId clone = order.first().get(0).id();
        return clones.containsKey(clone)
                && (order.then() instanceof RuntimeResource.Clone
                        ? order.neighbours()
                        : worksOf(order.then()).allMatch(work -> suffices(clone, work)));
    }

    private boolean suffices(ResourceId clone, ResourceActions dependent) {
        Spread spread = clones.get(clone);
        return spread != null
                && spread.remains()
                && !(dependent.assignment.assigned()
                        && spread.changing()
                                .contains(dependent.assignment.node().id()));
    }

    /**
     * Whether an instance may stop before a dependent resource on another node has. Another instance must outlast that
     * resource: the one on its own node, or one that does not stop at all.
     */
    boolean mayStopBefore(ResourceActions instance, Action stop, ResourceActions dependent, Action dependentStop) {
        Spread spread = clones.get(instance.instance.top());
        if (spread == null || !spread.independent() || !(stop instanceof Action.ResourceAction own)) {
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
