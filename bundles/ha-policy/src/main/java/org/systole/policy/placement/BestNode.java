package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;

/**
 * Chooses a node once an instance's scores are known (Pacemaker Explained, Utilization, placement-strategy default).
 */
final class BestNode {
    private final NodeStatuses health;
    private final Assignments table;
    private final Causes causes;
    /** Whether it is for a cluster of ours. */
    private final boolean ours;

    private final boolean outOfService;
    private final Capacity capacity;
    private final List<NodeStatus> able = new ArrayList<>();
    private final List<NodeStatus> unable = new ArrayList<>();

    /**
     * Begins with no choice made.
     *
     * @param sparesFirst whether a spare node is used before a second service burdens one, as clusters of ours do
     */
    BestNode(NodeStatuses health, Assignments table, Causes causes, Capacity capacity, boolean sparesFirst) {
        this.capacity = capacity;
        this.health = health;
        this.table = table;
        this.causes = causes;
        health.nodes().forEach(n -> (n.canRun() ? able : unable).add(n));
        this.ours = sparesFirst;
        this.outOfService = sparesFirst && unable.stream().anyMatch(NodeStatus::outOfService);
    }

    /**
     * The best node for the instance among those that can run it; nowhere if there is none.
     *
     * @param crowded whether no node has room for it and all that must be with it: then the one with the most is best
     */
    Assignment of(Instance instance, int[] scores, boolean crowded) {
        for (NodeStatus node : unable) {
            if (scores.length <= Preferences.MAX_NODES_WITH_CAUSES
                    || scores[node.index()] > Score.MINUS_INFINITY
                    || (!instance.active().isEmpty() && instance.role(node.id()) != Role.STOPPED)) {
                causes.note(instance, node, node.unavailable(), node.id().value(), node.unavailableSentence());
            }
        }
        int highest = highest(scores);
        if (highest < 0) {
            return offlineGuest(instance, scores)
                    .map(Assignment::at)
                    .orElseGet(() -> Assignment.nowhere("node availability"));
        }
        List<NodeStatus> equal = equal(scores, highest);
        NodeStatus best = equal.size() == 1 ? equal.get(0) : best(instance, equal, highest, crowded);
        table.like(instance, highest);
        return Assignment.at(best);
    }

    /**
     * The node that an instance gets by the scores it got one by before, where capacities do not count.
     *
     * @param scores by node index, of which one that can run anything has 0 or more
     */
    NodeStatus again(Instance instance, int[] scores) {
        int highest = highest(scores);
        List<NodeStatus> equal = equal(scores, highest);
        return equal.size() == 1 ? equal.get(0) : first(instance, equal, highest, false);
    }

    /** A stopped resource that has no other node waits for a guest node that cannot start. */
    private Optional<NodeStatus> offlineGuest(Instance instance, int[] scores) {
        return unable.stream()
                .filter(n ->
                        instance.active().isEmpty() && !instance.primitive().cloned() && scores[n.index()] >= 0)
                .filter(n -> n.guest()
                        && !n.remote().remote().bundle()
                        && !n.unclean()
                        && !n.standby()
                        && n.remote().host() == null)
                .findFirst();
    }

    private int highest(int[] scores) {
        int highest = Score.MINUS_INFINITY;
        for (NodeStatus node : able) {
            highest = Math.max(highest, scores[node.index()]);
        }
        return highest;
    }

    private List<NodeStatus> equal(int[] scores, int score) {
        List<NodeStatus> equal = new ArrayList<>(1); // mostly it is one
        for (NodeStatus node : able) {
            if (scores[node.index()] == score) {
                equal.add(node);
            }
        }
        return equal;
    }

    private NodeStatus best(Instance instance, List<NodeStatus> equal, int high, boolean crowded) {
        NodeStatus best = first(instance, equal, high, crowded);
        causes.note(
                instance,
                best,
                "TIE-BREAK",
                "",
                "nodes " + names(equal) + " have the same score (" + Score.text(high) + "); " + best.id()
                        + " has the fewest resources or comes first");
        equal.stream()
                .filter(n -> n.index() != best.index() && instance.role(n.id()) != Role.STOPPED)
                .forEach(n -> crowding(instance, n, best));
        return best;
    }

    /** With {@code balanced} the node with the most left comes before what else decides, but for staying. */
    private NodeStatus first(Instance instance, List<NodeStatus> equal, int high, boolean crowded) {
        boolean stays = prefersCurrentNode(instance, high) && equal.stream().anyMatch(n -> home(instance, n));
        if (stays || !crowded && capacity.strategy() != Capacity.Strategy.BALANCED) {
            return equal.stream().min(order(instance, high)).orElseThrow();
        }
        NodeStatus best = equal.get(0);
        for (NodeStatus node : equal) {
            int more = capacity.compare(node, best);
            best = more > 0 || more == 0 && order(instance, high).compare(node, best) < 0 ? node : best;
        }
        return best;
    }

    /**
     * Sorts equal nodes: where the score is above 0 the node the instance runs on, then the node with the fewest
     * instances assigned so far, then where it runs, then the first.
     *
     * <p>While a node is out of service, what runs on no node that can run it goes to the node with the fewest
     * other services, whatever was assigned so far, and what is alone on its node stays there: so it does
     * not leave the spare again. Once the lost node is fenced nothing says what ran there, so all that runs nowhere
     * counts as having lost its node.
     */
    private Comparator<NodeStatus> order(Instance instance, int score) {
        Comparator<NodeStatus> away = Comparator.comparing(n -> !home(instance, n));
        Comparator<NodeStatus> order = Comparator.comparing(NodeStatus::id);
        if (capacity.strategy() != Capacity.Strategy.MINIMAL) { // which fills the first node, whatever runs where
            order = Comparator.comparing(table::assigned).thenComparing(away).thenComparing(order);
        }
        List<NodeStatus> homes = instance.active().stream()
                .map(t -> health.node(t.node()))
                .filter(NodeStatus::canRun)
                .toList();
        boolean service =
                !instance.primitive().cloned() && !instance.primitive().fencing();
        if (outOfService && homes.isEmpty() && service) {
            // The minimal strategy still fills the first node once the spares are used.
            int cap = capacity.strategy() == Capacity.Strategy.MINIMAL ? 1 : Integer.MAX_VALUE;
            Comparator<NodeStatus> burdened =
                    Comparator.comparingInt(n -> Math.min(cap, table.otherServices(n, instance)));
            order = burdened.thenComparing(order);
        }
        boolean stays = outOfService && homes.stream().anyMatch(n -> table.otherServices(n, instance) == 0);
        return prefersCurrentNode(instance, score)
                        || stays
                        || instance.primitive().connection() && homes.size() > 1
                ? away.thenComparing(order)
                : order;
    }

    /**
     * Whether the current node wins a tie before the load counts. {@link CloneAssigner} has already kept as many
     * instances of a unique clone as are the node's share, so the others spread. Members of a cloned group do not.
     */
    private static boolean prefersCurrentNode(Instance instance, int score) {
        Primitive primitive = instance.primitive();
        return score > 0
                && !(primitive.unique()
                        && primitive.parent().equals(Optional.of(instance.top()))
                        && primitive.cloned());
    }

    /**
     * Whether it is at home there: what runs on several nodes is on the first of them, as it is stopped on all. What
     * has not arrived yet is still where it was, except in clusters of ours, which would send it to and fro.
     */
    private boolean home(Instance instance, NodeStatus node) {
        List<ResourceState> places = health.places(instance);
        Optional<ResourceState> sender = places.stream()
                .filter(t -> !ours && t.movingTo() != null && places.size() > 1)
                .findFirst();
        if (sender.isPresent() && instance.primitive().connection()) {
            return node.id().equals(sender.get().movingTo());
        }
        return !places.isEmpty() && sender.orElse(places.get(0)).node().equals(node.id());
    }

    /** Where it runs there is more to do than where it goes; without the others there it would stay. */
    private void crowding(Instance instance, NodeStatus node, NodeStatus best) {
        for (ResourceId other : table.on(node)) {
            causes.note(
                    instance,
                    node,
                    "TIE-BREAK",
                    other.value(),
                    "it moves to node " + best.id() + " to balance the load, as " + other + " is also on node "
                            + node.id() + "; resource-stickiness would keep it there");
        }
    }

    private static String names(List<NodeStatus> nodes) {
        return String.join(", ", nodes.stream().map(n -> n.id().value()).toList());
    }
}
