package org.systole.policy.placement;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/**
 * An asymmetrical order does not bind a running instance of an interleaved clone to its prerequisite. But a move needs
 * a start, so the instance leaves a usable node only for one on which the prerequisite is healthy,
 * and promoted if the order asks for that.
 */
final class InterleavedMoves {
    private final List<Order> orders;
    private final Instances instances;
    private final NodeStatuses health;
    private final Causes causes;

    InterleavedMoves(ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Causes causes) {
        this.orders = snapshot.origin().placesInterleaved()
                ? ImpliedColocations.interleavedOrders(snapshot.configuration(), false)
                        .filter(order -> !movesTogether(snapshot.configuration(), order))
                        .toList()
                : List.of();
        this.instances = instances;
        this.health = health;
        this.causes = causes;
    }

    /** A mandatory colocation brings both to the new node in one plan. */
    private static boolean movesTogether(Configuration configuration, Order order) {
        ResourceId first = order.first().getFirst();
        boolean anyRole = !needsPromotion(order);
        return configuration.colocations().stream()
                .filter(Colocation::mandatory)
                .anyMatch(given -> given.dependent().equals(first)
                        ? given.primary().equals(order.then()) && (anyRole || given.dependentPromoted())
                        : given.dependent().equals(order.then())
                                && given.primary().equals(first)
                                && (anyRole || given.primaryPromoted()));
    }

    private static boolean needsPromotion(Order order) {
        return order.firstAction().equals("promote");
    }

    /** Bans the nodes to which the instance cannot move. */
    void restrict(Instance instance, int[] scores) {
        if (orders.isEmpty() || instance.active().size() != 1) {
            return;
        }
        NodeStatus home = health.node(instance.active().getFirst().node());
        if (home.canRun() && scores[home.index()] >= 0) {
            orders.stream()
                    .filter(order -> order.then().equals(instance.top()))
                    .forEach(order -> restrict(instance, home, order, scores));
        }
    }

    private void restrict(Instance instance, NodeStatus home, Order order, int[] scores) {
        ResourceId first = order.first().getFirst();
        String lack = needsPromotion(order) ? " is not promoted on node " : " does not run on node ";
        Set<NodeId> ready = instances.unit(first).stream()
                .flatMap(RuntimeResource::instances)
                .flatMap(prerequisite -> prerequisite.active().stream())
                .filter(state -> !state.failed() && (!needsPromotion(order) || state.role() == Role.PROMOTED))
                .map(ResourceState::node)
                .collect(Collectors.toCollection(TreeSet::new));
        for (NodeStatus node : health.nodes()) {
            if (node.index() != home.index() && scores[node.index()] >= 0 && !ready.contains(node.id())) {
                scores[node.index()] = Score.MINUS_INFINITY;
                causes.add(
                        instance,
                        node,
                        "ORDER",
                        order.id(),
                        Score.MINUS_INFINITY,
                        first + lack + node.id() + " (" + order.id() + ")");
            }
        }
    }
}
