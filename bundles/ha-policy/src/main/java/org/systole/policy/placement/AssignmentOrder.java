package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RuntimeResource;

/**
 * Which resource chooses its node first (Pacemaker Explained, Utilization and Placement Strategy, "Which resource is
 * preferred to be assigned first?"): the one of higher priority; where capacities count, then the one that would rather
 * stay where it is, then the one that more wants the node that is used first; then the first in the document.
 */
final class AssignmentOrder {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Capacity capacity;
    private final Assigner assigner;

    AssignmentOrder(ClusterSnapshot snapshot, NodeStatuses health, Capacity capacity, Assigner assigner) {
        this.snapshot = snapshot;
        this.health = health;
        this.capacity = capacity;
        this.assigner = assigner;
    }

    /** What the order of two resources depends on; greater values come first. */
    private record Claim(int priority, int here, int[] wishes) {
        int compare(Claim other, List<NodeStatus> nodes) {
            int order = Integer.compare(other.priority, priority);
            order = order == 0 ? Integer.compare(other.here, here) : order;
            for (int i = 0; order == 0 && i < nodes.size() && wishes.length > 0; i++) {
                int node = nodes.get(i).index();
                order = Integer.compare(other.wishes[node], wishes[node]);
            }
            return order;
        }
    }

    private record Claimant(RuntimeResource unit, Claim claim) {}

    List<RuntimeResource> sorted(List<RuntimeResource> units) {
        List<Claimant> order = new ArrayList<>();
        units.forEach(u -> order.add(new Claimant(u, claim(u))));
        List<NodeStatus> nodes = new ArrayList<>(health.nodes());
        nodes.removeIf(n -> n.remote() != null && n.remote().remote().bundle()); // nobody competes for these
        nodes.sort(Comparator.comparing(NodeStatus::id));
        if (capacity.strategy() == Capacity.Strategy.BALANCED) {
            nodes.sort((a, b) -> capacity.compare(b, a));
        }
        nodes.sort(Comparator.comparing(n -> !n.canRun()));
        order.sort((a, b) -> a.claim.compare(b.claim, nodes));
        return order.stream().map(Claimant::unit).toList();
    }

    /** The remote nodes in the order in which their connections choose. */
    List<RemoteNode> connections(List<RemoteNode> remotes, Instances instances) {
        List<ResourceId> order = sorted(remotes.stream()
                        .filter(r -> !r.bundle())
                        .flatMap(r -> instances.unit(r.connection()).stream())
                        .toList())
                .stream()
                .map(RuntimeResource::id)
                .toList();
        return remotes.stream()
                .sorted(Comparator.comparing(r -> order.indexOf(r.connection())))
                .toList();
    }

    private Claim claim(RuntimeResource unit) {
        int priority = snapshot.configuration()
                .resource(unit.id())
                .map(Resource::priority)
                .orElse(0);
        if (!capacity.counts()) {
            return new Claim(priority, 0, new int[0]);
        }
        if (unit.instances().findFirst().isEmpty()) { // as a clone with clone-max=0, which wants nothing
            return new Claim(priority, 0, new int[health.nodes().size()]);
        }
        int[] wishes = assigner.claim(unit, health);
        // what ran on a lost node wants its place back as much as what still runs where it is
        Stream<NodeId> current = unit.instances()
                .flatMap(i -> health.places(i).stream())
                .limit(1)
                .map(ResourceState::node);
        int here = Stream.concat(current, unit.instances().flatMap(this::destinations))
                .mapToInt(node -> wishes[health.node(node).index()])
                .max()
                .orElse(Score.MINUS_INFINITY);
        return new Claim(priority, here, wishes);
    }

    /** Where a move that has begun leads. It must not lose its turn halfway, or the next plan would undo it. */
    private Stream<NodeId> destinations(Instance instance) {
        return snapshot.origin().staysWithoutStickiness()
                ? Stream.concat(health.migrationTargets(instance), snapshot.returning(instance.id()).stream())
                : Stream.empty();
    }
}
