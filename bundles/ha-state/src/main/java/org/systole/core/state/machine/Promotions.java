package org.systole.core.state.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * No more copies of a resource are promoted than its clone allows. Like the rule that nothing starts twice it rests on
 * what is known of every node and not on a plan: a copy counts until it is certain that it is not promoted.
 */
final class Promotions {
    private Promotions() {}

    /** Why no further copy may be promoted; empty if one may. */
    static Optional<String> refusal(ClusterState state, Intent intent) {
        int allowed = state.facts().promotedMax(intent.resource());
        List<NodeId> others = state.nodes().values().stream()
                .filter(n -> !n.node().equals(intent.node()))
                .filter(n -> mayHavePromoted(state, n, intent.resource()))
                .map(NodeRecord::node)
                .toList();
        return others.size() < allowed
                ? Optional.empty()
                : Optional.of("it may still be promoted on " + words(others)
                        + (allowed == 1 ? "" : ", and only " + allowed + " may be promoted"));
    }

    private static String words(List<NodeId> nodes) {
        return String.join(" and ", nodes.stream().map(NodeId::toString).toList());
    }

    private static boolean mayHavePromoted(ClusterState state, NodeRecord node, ResourceId resource) {
        if (!state.scopeOf(resource).test(node.node())
                && node.resources().entrySet().stream()
                        .noneMatch(e -> state.facts().sameResource(e.getKey(), resource)
                                && !e.getValue().certainlyInactive())) {
            return false;
        }
        return switch (node.life()) {
            case DOWN ->
                node.resources().entrySet().stream()
                        .anyMatch(e -> state.facts().sameResource(e.getKey(), resource)
                                && !node.certainlyInactive(e.getKey())
                                && mayBePromoted(e.getValue()));
            case UNSEEN, UNCLEAN -> true;
            case ONLINE -> {
                List<ResourceRecord> copies = node.resources().entrySet().stream()
                        .filter(e -> state.facts().sameResource(e.getKey(), resource))
                        .map(Map.Entry::getValue)
                        .toList();
                yield copies.isEmpty() ? !node.witness() : copies.stream().anyMatch(Promotions::mayBePromoted);
            }
        };
    }

    private static boolean mayBePromoted(ResourceRecord copy) {
        return copy.known().perhapsPromoted()
                || copy.pending()
                        .filter(p -> p.intent().operation().equals("promote"))
                        .isPresent();
    }
}
