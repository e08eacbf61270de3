package org.systole.core.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.secret.WorkerView;

/**
 * The part of {@link WorkerRights} about attributes. A worker may set those of its own node. The agents of promotable
 * clones also write for their peers, under names that contain the resource's id; that is permitted within the scope.
 */
record WorkerAttributes(ClusterState state, NodeId worker) {
    /** Of one node's transient attributes, and of one node or all properties in the configuration. */
    static final int MAX_CHARACTERS = 256 << 10;

    private static final Set<String> SETS = Set.of("instance_attributes", "utilization", "cluster_property_set");

    /** Prefixes of Systole's own private attributes, which a resource with a similar id must not make writable. */
    private static final List<String> RESERVED_PRIVATE =
            List.of("by-hand-", "dead-links", "failover-check", "mailbox-lease", "shared-file:");

    /** About a transient attribute. */
    boolean maySet(NodeId node, String name, Optional<String> value) {
        long others = state.node(node).attributes().entrySet().stream()
                .filter(attribute -> !attribute.getKey().equals(name))
                .mapToLong(attribute ->
                        attribute.getKey().length() + attribute.getValue().length())
                .sum();
        return mayName(node, agentsName(name))
                && value.map(text -> others + name.length() + text.length() <= MAX_CHARACTERS)
                        .orElse(true);
    }

    /** The name that an agent has given to {@code attrd_updater --private}. Any other name stays as it is. */
    private static String agentsName(String name) {
        String rest = name.startsWith(NodeRecord.PRIVATE) ? name.substring(NodeRecord.PRIVATE.length()) : name;
        return RESERVED_PRIVATE.stream().anyMatch(rest::startsWith) ? name : rest;
    }

    private boolean mayName(NodeId node, String name) {
        return node.equals(worker)
                || (!name.startsWith("fail-count-")
                        && !name.startsWith("last-failure-")
                        && promotable()
                                .filter(id -> WorkerView.isInScope(state, id, node))
                                .anyMatch(id -> name.equals("master-" + id)
                                        || name.startsWith("master-" + id + ":")
                                        || name.startsWith(id + "-")
                                        || name.startsWith(id + "_")));
    }

    /** As in {@code mysql_REPL_INFO}. No cluster option has an underscore. */
    private boolean mayNameProperty(String name) {
        return promotable().anyMatch(id -> name.startsWith(id + "_"));
    }

    private Stream<ResourceId> promotable() {
        return state.view().resources().stream()
                .filter(resource -> resource instanceof CloneSet clone && clone.promotable())
                .flatMap(Resource::primitives)
                .map(Primitive::id)
                .filter(id -> WorkerView.isInScope(state, id, worker));
    }

    /** Requests are evaluated against this, because the outcome of an XPath or a digest could reveal secrets. */
    Element readableDocument() {
        return state.configurationDocument().replacing(new WorkerView(state, worker, Optional.empty()).configuration());
    }

    /** The change between two readable documents as a patch, if it affects only permitted attributes. */
    Optional<CibRequest> permitted(CibRequest request, Element before, Element after) {
        if (!withoutPermitted(before).equals(withoutPermitted(after)) || grows(before, after)) {
            return Optional.empty();
        }
        return Optional.of(new CibRequest(
                CibRequest.Operation.PATCH,
                "",
                Optional.of(CibPatch.between(before, after)),
                request.user() + "@" + worker,
                request.client(),
                request.reason()));
    }

    private static boolean grows(Element before, Element after) {
        Map<String, Long> earlier = sizes(before);
        return sizes(after).entrySet().stream()
                .anyMatch(size -> size.getValue() > Math.max(MAX_CHARACTERS, earlier.getOrDefault(size.getKey(), 0L)));
    }

    private static Map<String, Long> sizes(Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        return Stream.concat(
                        configuration.children("crm_config"),
                        configuration.childOrEmpty("nodes").children("node"))
                .collect(Collectors.groupingBy(
                        Element::id,
                        Collectors.summingLong(owner -> owner.descendants()
                                .flatMap(part -> part.attributes().values().stream())
                                .mapToLong(String::length)
                                .sum())));
    }

    private Element withoutPermitted(Element cib) {
        return cib.mapChildren(configuration -> configuration.mapChildren(section -> switch (section.name()) {
            case "crm_config" -> without(section, this::mayNameProperty);
            case "nodes" ->
                section.mapChildren(node -> without(
                        node,
                        name -> !node.attribute("uname", "").isEmpty()
                                && mayName(new NodeId(node.attribute("uname", "")), name)));
            default -> section;
        }));
    }

    /** Leaves out the plain pairs with such names, and the plain sets that are then empty. */
    private static Element without(Element owner, Predicate<String> names) {
        List<Element> sets = owner.children().stream()
                .map(set -> set.withChildren(set.children().stream()
                        .filter(pair -> !(isPlain(pair, Set.of("nvpair"), Set.of("id", "name", "value"))
                                && names.test(pair.attribute("name", ""))))
                        .toList()))
                .filter(set -> !isPlain(set, SETS, Set.of("id")))
                .toList();
        return owner.withChildren(sets);
    }

    private static boolean isPlain(Element element, Set<String> names, Set<String> attributes) {
        return names.contains(element.name())
                && element.children().isEmpty()
                && attributes.containsAll(element.attributes().keySet());
    }
}
