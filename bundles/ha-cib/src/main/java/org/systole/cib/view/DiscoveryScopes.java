package org.systole.cib.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.Rules;

/**
 * The nodes on which {@code resource-discovery} lets each primitive be probed. Only the configuration counts: a rule
 * that reads the time, or an attribute other than {@code #uname} and {@code #kind}, excludes no node. Immutable.
 */
public final class DiscoveryScopes {
    private static final String EXCLUSIVE = "exclusive";

    private final Configuration configuration;
    private final Map<String, Node> nodesByName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<ResourceId, Set<NodeId>> scopes = new LinkedHashMap<>();

    DiscoveryScopes(Configuration configuration) {
        this.configuration = configuration;
        Map<ResourceId, List<Location>> byPrimitive = new LinkedHashMap<>();
        for (Location location : configuration.locations()) {
            if (location.discovery().equals(EXCLUSIVE) || location.discovery().equals("never")) {
                configuration.resource(location.resource()).stream()
                        .flatMap(Resource::primitives)
                        .forEach(primitive -> byPrimitive
                                .computeIfAbsent(primitive.id(), id -> new ArrayList<>())
                                .add(location));
            }
        }
        configuration.nodes().forEach(node -> nodesByName.put(node.id().value(), node));
        // Constraints ignore letter case, so they cannot separate nodes whose names differ only in that.
        if (nodesByName.size() == configuration.nodes().size()) {
            byPrimitive.forEach((id, locations) -> scopes.put(id, Collections.unmodifiableSet(resolve(locations))));
        }
    }

    private Set<NodeId> resolve(List<Location> locations) {
        List<Location> exclusive = locations.stream()
                .filter(location -> location.discovery().equals(EXCLUSIVE))
                .toList();
        Set<NodeId> scope = new LinkedHashSet<>();
        if (!exclusive.isEmpty() && exclusive.stream().allMatch(DiscoveryScopes::isStatic)) {
            exclusive.stream().flatMap(this::matching).forEach(node -> scope.add(node.id()));
            return scope;
        }
        configuration.nodes().forEach(node -> scope.add(node.id()));
        if (exclusive.isEmpty()) {
            locations.stream()
                    .filter(DiscoveryScopes::isStatic)
                    .flatMap(this::matching)
                    .forEach(node -> scope.remove(node.id()));
        }
        return scope;
    }

    private static boolean isStatic(Location location) {
        return location.rules().stream().allMatch(DiscoveryScopes::isStaticRule);
    }

    private static boolean isStaticRule(Element element) {
        if (element.name().equals("rule")) {
            return element.attribute("id-ref").isEmpty()
                    && element.children().stream().allMatch(DiscoveryScopes::isStaticRule);
        }
        return element.name().equals("expression")
                && List.of("#uname", "#kind").contains(element.attribute("attribute", ""))
                && element.attribute("value-source", "literal").equals("literal");
    }

    private Stream<Node> matching(Location location) {
        if (location.rules().isEmpty()) {
            return Stream.ofNullable(nodesByName.get(location.node()));
        }
        return configuration.nodes().stream().filter(node -> {
            RuleContext context = RuleContext.at(Instant.EPOCH)
                    .onNode(new TreeMap<>(Map.of("#uname", node.id().value(), "#kind", node.kind())));
            return location.rules().stream().anyMatch(rule -> Rules.hold(rule, context));
        });
    }

    public boolean isEmpty() {
        return scopes.isEmpty();
    }

    /** The scope of a primitive or clone instance; empty if no constraint limits it. */
    public Optional<Set<NodeId>> of(ResourceId resource) {
        return scopes.isEmpty()
                ? Optional.empty()
                : configuration.resource(resource).map(found -> scopes.get(found.id()));
    }

    public boolean includes(ResourceId resource, NodeId node) {
        return of(resource).map(scope -> scope.contains(node)).orElse(true);
    }
}
