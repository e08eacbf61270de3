package org.systole.cib.change;

import java.util.List;
import java.util.Optional;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;

/**
 * Keeps the nodes of the cluster in its configuration. The scheduler ignores a node without a {@code <node>} element,
 * so it would neither probe nor stop anything there.
 */
public final class NodeRetention {
    private final CibRequest request;
    private final Element draft;
    private final List<Element> missing;

    /** @param members the names of the nodes that belong to the cluster */
    public NodeRetention(Element cib, CibRequest request, List<String> members) {
        this.request = request;
        this.draft = CibChanges.draft(cib, request);
        List<String> listed =
                nodes(draft).children("node").map(NodeRetention::name).toList();
        this.missing = nodes(cib)
                .children("node")
                .filter(node -> members.contains(name(node)) && !listed.contains(name(node)))
                .toList();
    }

    /** Why the request must be refused: it deletes a member explicitly. */
    public Optional<String> refusal() {
        boolean deletes = request.operation() == CibRequest.Operation.DELETE
                || request.operation() == CibRequest.Operation.DELETE_ALL;
        return missing.stream()
                .filter(node -> deletes)
                .findFirst()
                .map(NodeRetention::name)
                .map(name -> name + " is a node of this cluster, so it cannot be deleted from the configuration. Stop"
                        + " Systole on it, then run 'systole remove " + name + "'");
    }

    /** The request, with the members that it left out put back. */
    public CibRequest request() {
        if (missing.isEmpty()) {
            return request;
        }
        Element nodes = nodes(draft);
        for (Element node : missing) {
            nodes = nodes.and(node.with("id", freeId(nodes, node)));
        }
        Element complete = draft.replacing(draft.childOrEmpty("configuration").replacing(nodes));
        return new CibRequest(
                CibRequest.Operation.REPLACE,
                "",
                Optional.of(complete),
                request.user(),
                request.client(),
                request.reason());
    }

    private static Element nodes(Element cib) {
        return cib.childOrEmpty("configuration").childOrEmpty("nodes");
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
