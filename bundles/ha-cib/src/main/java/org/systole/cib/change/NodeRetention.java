package org.systole.cib.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;

/**
 * Keeps the nodes of the cluster in its configuration. The scheduler ignores a node without a {@code <node>} element,
 * so it would neither probe nor stop anything there. A worker outlives its {@code ocf:pacemaker:remote} resource, so
 * if that is deleted while it is disabled, the worker stays in standby.
 */
public final class NodeRetention {
    private final Element cib;
    private final CibRequest request;
    private final Element draft;
    private final List<Element> missing;
    private final List<String> drained;

    /** @param members the names of the nodes that belong to the cluster */
    public NodeRetention(Element cib, CibRequest request, List<String> members) {
        this.cib = cib;
        this.request = request;
        this.draft = CibChanges.draft(cib, request);
        List<String> listed =
                nodes(draft).children("node").map(NodeRetention::name).toList();
        this.missing = nodes(cib)
                .children("node")
                .filter(node -> members.contains(name(node)) && !listed.contains(name(node)))
                .toList();
        List<String> undeclared = resourcesNamedLike(members, cib);
        undeclared.removeAll(resourcesNamedLike(undeclared, draft));
        undeclared.retainAll(nodes(cib)
                .children("node")
                .filter(node -> node.attribute("type", "").equals("remote"))
                .map(NodeRetention::name)
                .collect(Collectors.toCollection(TreeSet::new)));
        if (!undeclared.isEmpty()) {
            undeclared.retainAll(WorkerDeclarations.disabled(Configuration.of(cib)));
        }
        this.drained = undeclared;
    }

    /** The members, as far as the status of a {@code <cib>} shows them. A worker may not have reported yet. */
    public static List<String> membersIn(Element cib) {
        Set<String> members = new TreeSet<>(WorkerDeclarations.registered(cib));
        cib.childOrEmpty("status").children("node_state").forEach(node -> members.add(node.attribute("uname", "")));
        return List.copyOf(members);
    }

    private static List<String> resourcesNamedLike(List<String> nodes, Element cib) {
        Set<String> names = new TreeSet<>(nodes);
        return cib.childOrEmpty("configuration")
                .childOrEmpty("resources")
                .children("primitive")
                .map(Element::id)
                .filter(names::contains)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Applies {@link #request}, unless it deletes a member explicitly. */
    public Outcome apply(List<String> witnesses) {
        boolean deletes = request.operation() == CibRequest.Operation.DELETE
                || request.operation() == CibRequest.Operation.DELETE_ALL;
        return missing.stream()
                .filter(node -> deletes)
                .findFirst()
                .map(NodeRetention::name)
                .<Outcome>map(name -> new Outcome.Refused(
                        Outcome.INVALID,
                        name + " is a node of this cluster, so it cannot be deleted from the configuration. Stop"
                                + " Systole on it, then run 'systole remove " + name + "'"))
                .orElseGet(() -> CibChanges.apply(cib, request(), witnesses));
    }

    /** The request, with the members that it left out put back. */
    public CibRequest request() {
        if (missing.isEmpty() && drained.isEmpty()) {
            return request;
        }
        Element nodes = nodes(draft);
        for (Element node : missing) {
            nodes = nodes.and(node.with("id", freeId(nodes, node)));
        }
        nodes = nodes.mapChildren(node -> drained.contains(name(node)) ? inStandby(node) : node);
        Element complete = draft.replacing(draft.childOrEmpty("configuration").replacing(nodes));
        return new CibRequest(
                CibRequest.Operation.REPLACE,
                "",
                Optional.of(complete),
                request.user(),
                request.client(),
                request.reason());
    }

    private static Element inStandby(Element node) {
        Predicate<Element> isStandby = pair -> pair.attribute("name", "").equals("standby");
        if (node.children("instance_attributes").flatMap(Element::descendants).anyMatch(isStandby)) {
            return node.mapChildren(set -> set.name().equals("instance_attributes")
                    ? set.mapChildren(pair -> isStandby.test(pair) ? pair.with("value", "on") : pair)
                    : set);
        }
        Element set = node.child("instance_attributes")
                .filter(first -> first.child("rule").isEmpty()
                        && first.attribute("id-ref").isEmpty())
                .orElse(Element.of("instance_attributes", "id", "nodes-" + node.id() + "-drained"));
        List<Element> children = new ArrayList<>(node.children());
        int position = Math.max(0, children.indexOf(set));
        children.remove(set);
        children.add(
                position, set.and(Element.of("nvpair", "id", set.id() + "-standby", "name", "standby", "value", "on")));
        return node.withChildren(children);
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
