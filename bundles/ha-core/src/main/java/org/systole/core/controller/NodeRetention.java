package org.systole.core.controller;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Outcome;
import org.systole.core.state.ClusterState;

/**
 * Keeps the nodes of the cluster in its configuration. The scheduler ignores a node without a {@code <node>} element,
 * so it would neither probe nor stop anything there.
 */
final class NodeRetention {
    private NodeRetention() {}

    /** The edit with the nodes that it left out put back, or a refusal if it deletes one explicitly. */
    static Brain.Edited applyTo(Brain.Edited edited, CibRequest.Operation operation, ClusterState state) {
        Element configuration = edited.cib().childOrEmpty("configuration");
        Element nodes = configuration.childOrEmpty("nodes");
        List<String> listed = nodes.children("node").map(NodeRetention::name).toList();
        List<String> members =
                state.nodes().keySet().stream().map(NodeId::value).toList();
        List<Element> missing = state.configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(node -> members.contains(name(node)) && !listed.contains(name(node)))
                .toList();
        if (edited.code() != 0 || missing.isEmpty()) {
            return edited;
        }
        if (operation == CibRequest.Operation.DELETE || operation == CibRequest.Operation.DELETE_ALL) {
            String name = name(missing.get(0));
            return new Brain.Edited(
                    Outcome.INVALID,
                    edited.cib(),
                    name + " is a node of this cluster, so it cannot be deleted from the configuration. Stop Systole"
                            + " on it, then run 'systole remove " + name + "'");
        }
        for (Element node : missing) {
            nodes = nodes.and(node.with("id", freeId(nodes, node)));
        }
        return new Brain.Edited(0, edited.cib().replacing(configuration.replacing(nodes)), edited.sentence());
    }

    private static String name(Element node) {
        return node.attribute("uname", node.id());
    }

    private static String freeId(Element nodes, Element node) {
        List<String> taken = nodes.children("node").map(Element::id).toList();
        String id = node.id();
        for (int suffix = 1; taken.contains(id); suffix++) {
            id = name(node) + "-" + suffix;
        }
        return id;
    }
}
