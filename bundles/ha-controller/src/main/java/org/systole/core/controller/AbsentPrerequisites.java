package org.systole.core.controller;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Order;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Intent;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.Known;
import org.systole.core.state.NodeRecord;

/**
 * Holds the starts and promotions that are ordered after a resource on an absent node. After a cold start, such a node
 * counts as online for up to {@code initdead}, with the records that it had before the outage.
 */
final class AbsentPrerequisites {
    private AbsentPrerequisites() {}

    /** Which intents wait until their prerequisite's node has returned, or has been declared lost. */
    static Predicate<Intent> holds(ClusterState state, Map<NodeId, Incarnation> view) {
        // The records of a node that is back in a new incarnation are outdated until it has joined.
        Predicate<NodeRecord> present = node -> node.incarnation().equals(Optional.ofNullable(view.get(node.node())));
        List<NodeRecord> online =
                state.nodes().values().stream().filter(NodeRecord::online).toList();
        if (online.stream().allMatch(present)) {
            return intent -> false;
        }
        Set<String> unconfirmed = new TreeSet<>();
        online.stream()
                .filter(present.negate())
                .flatMap(AbsentPrerequisites::done)
                .forEach(unconfirmed::add);
        online.stream().filter(present).flatMap(AbsentPrerequisites::done).forEach(unconfirmed::remove);
        Set<String> held = new TreeSet<>();
        for (Order order : state.view().orders()) {
            boolean waits = order.kind() == Order.Kind.MANDATORY
                    && order.first().stream()
                            .flatMap(first -> actions(state, order.firstAction(), first))
                            .anyMatch(unconfirmed::contains);
            if (waits) {
                actions(state, order.thenAction(), order.then()).forEach(held::add);
            }
        }
        return intent -> intent.activates() && held.contains(action(intent.operation(), intent.resource()));
    }

    /** The starts and promotions that the node's records show as in effect. */
    private static Stream<String> done(NodeRecord node) {
        return node.resources().entrySet().stream()
                .filter(entry -> entry.getValue().runs())
                .flatMap(entry -> (entry.getValue().known() == Known.PROMOTED
                                ? Stream.of("start", "promote")
                                : Stream.of("start"))
                        .map(operation -> action(operation, entry.getKey())));
    }

    private static Stream<String> actions(ClusterState state, String operation, ResourceId resource) {
        return state.view().resource(resource).stream()
                .flatMap(Resource::primitives)
                .map(Primitive::id)
                .map(primitive -> action(operation, primitive));
    }

    private static String action(String operation, ResourceId instance) {
        return operation + " " + KeptSecrets.owner(instance);
    }
}
