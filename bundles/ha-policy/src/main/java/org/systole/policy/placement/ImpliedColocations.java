package org.systole.policy.placement;

import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.rule.Score;

/**
 * An instance of an interleaved clone can run only beside an instance of the clone that it is ordered after. The
 * placement must know that, or the resources that are colocated with the first would stay on a node that it is about to
 * leave.
 */
final class ImpliedColocations {
    private ImpliedColocations() {}

    /** Those of an asymmetrical order bind only the instances that do not run, because such an order stops nothing. */
    static Stream<Colocation> of(Configuration configuration, boolean symmetrical) {
        return interleavedOrders(configuration, symmetrical)
                .filter(order -> order.firstAction().equals("start"))
                .filter(order -> !areColocated(configuration, order.first().get(0), order.then()))
                .map(order -> new Colocation(
                        order.id(), order.then(), order.first().get(0), Score.INFINITY, "", "", "#uname", "false"));
    }

    /** The mandatory orders that make the start of an instance wait for one prerequisite on the same node. */
    static Stream<Order> interleavedOrders(Configuration configuration, boolean symmetrical) {
        return configuration.orders().stream()
                .filter(order -> order.kind() == Order.Kind.MANDATORY
                        && order.symmetrical() == symmetrical
                        && order.requireAll())
                .filter(order -> order.firstAction().matches("start|promote")
                        && order.thenAction().equals("start"))
                .filter(order -> order.first().size() == 1 && isInterleaved(configuration, order));
    }

    private static boolean isInterleaved(Configuration configuration, Order order) {
        return cloneSet(configuration, order.then())
                        .filter(CloneSet::interleave)
                        .isPresent()
                && cloneSet(configuration, order.first().get(0))
                        .filter(first -> first.min() == 0)
                        .isPresent();
    }

    /** A colocation in the opposite direction would make a loop, and one that is mandatory a repetition. */
    private static boolean areColocated(Configuration configuration, ResourceId first, ResourceId then) {
        return configuration.colocations().stream()
                .anyMatch(given -> given.dependent().equals(first)
                        ? given.primary().equals(then)
                        : given.dependent().equals(then) && given.primary().equals(first) && given.mandatory());
    }

    private static Optional<CloneSet> cloneSet(Configuration configuration, ResourceId id) {
        return configuration.resource(id).filter(CloneSet.class::isInstance).map(CloneSet.class::cast);
    }
}
