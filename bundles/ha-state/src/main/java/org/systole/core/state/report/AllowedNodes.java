package org.systole.core.state.report;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Location;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.Rules;
import org.systole.cib.view.rule.Score;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.support.Booleans;

/**
 * Whether the configuration lets a resource run on a node at all. It considers the target role, location constraints,
 * groups and mandatory colocations, but nothing temporary such as standby or failures.
 */
public final class AllowedNodes {
    private final Configuration configuration;
    private final RuleContext rules;
    private final Map<ResourceId, List<Location>> locations;
    private final Map<ResourceId, List<Colocation>> colocations;

    public AllowedNodes(Configuration configuration, RuleContext rules) {
        this.configuration = configuration;
        this.rules = rules;
        this.locations = configuration.locations().stream()
                .filter(location -> !location.promotedOnly())
                .collect(Collectors.groupingBy(Location::resource));
        this.colocations = configuration.colocations().stream()
                .filter(c -> c.mandatory()
                        && !c.dependentPromoted()
                        && c.nodeAttribute().equals("#uname"))
                .collect(Collectors.groupingBy(Colocation::dependent));
    }

    /** Takes the cluster time in seconds since the epoch. */
    public static AllowedNodes at(ClusterState state, long seconds) {
        EvaluationTime time = state.evaluationTime(seconds);
        return new AllowedNodes(state.view(), RuleContext.at(time.instant(), time.zone()));
    }

    /** Whether the node is neither in standby nor in maintenance. */
    public boolean takesResources(NodeRecord node) {
        SortedMap<String, String> attributes = attributes(node);
        return !RebootTurn.isStandby(attributes) && !Booleans.isTrue(attributes.getOrDefault("maintenance", ""));
    }

    /** Whether the configuration lets the resource run on the node. */
    public boolean allows(Primitive primitive, NodeRecord node) {
        return primitive.targetRole() != TargetRole.STOPPED && allowsIfEnabled(primitive, node);
    }

    /** The same regardless of the target role. */
    public boolean allowsIfEnabled(Primitive primitive, NodeRecord node) {
        return configuration.scopes().includes(primitive.id(), node.node()) && allows(primitive, node, new TreeSet<>());
    }

    /** The parameters that the resource would have on this node. */
    public SortedMap<String, String> parameters(Primitive primitive, NodeRecord node) {
        return primitive.parametersVary()
                ? primitive.parameters(rules.onNode(attributes(node)))
                : primitive.parameters();
    }

    private boolean allows(Resource resource, NodeRecord node, Set<ResourceId> visited) {
        Resource top = top(resource);
        if (top instanceof Primitive && !locations.containsKey(top.id()) && !colocations.containsKey(top.id())) {
            return configuration.options().symmetric();
        }
        if (!visited.add(top.id())) {
            return true;
        }
        List<Location> constraints = top.all()
                .flatMap(part -> locations.getOrDefault(part.id(), List.of()).stream())
                .toList();
        List<Location> exclusive = constraints.stream()
                .filter(location -> location.discovery().equals("exclusive"))
                .toList();
        boolean everywhere = configuration.options().symmetric() && exclusive.isEmpty();
        if (scores(constraints, top, node).anyMatch(score -> score <= Score.MINUS_INFINITY)
                || (!everywhere
                        && scores(exclusive.isEmpty() ? constraints : exclusive, top, node)
                                .noneMatch(score -> score >= 0))) {
            return false;
        }
        return top.all()
                .flatMap(part -> colocations.getOrDefault(part.id(), List.of()).stream())
                .flatMap(colocation -> configuration.resource(colocation.primary()).stream())
                .allMatch(primary -> allows(primary, node, visited));
    }

    private Resource top(Resource resource) {
        return resource.parent().flatMap(configuration::resource).map(this::top).orElse(resource);
    }

    private IntStream scores(List<Location> constraints, Resource resource, NodeRecord node) {
        return constraints.stream().flatMapToInt(location -> {
            if (location.rules().isEmpty()) {
                boolean named = location.node().equalsIgnoreCase(node.node().value());
                return named ? IntStream.of(location.score()) : IntStream.empty();
            }
            SortedMap<String, String> attributes = attributes(node);
            SortedMap<String, String> parameters =
                    resource instanceof Primitive primitive ? primitive.parameters() : new TreeMap<>();
            RuleContext context = rules.onNode(attributes).withValues(parameters, resource.meta());
            return location.rules().stream()
                    .filter(rule -> Rules.hold(rule, context))
                    .mapToInt(rule -> rule.attribute("score-attribute")
                            .map(name -> Score.of(attributes.getOrDefault(name, ""), Score.MINUS_INFINITY))
                            .orElseGet(() -> Score.of(rule.attribute("score", "0"), 0)));
        });
    }

    private SortedMap<String, String> attributes(NodeRecord node) {
        TreeMap<String, String> all = new TreeMap<>(node.attributes());
        configuration.nodes().stream().filter(n -> n.id().equals(node.node())).forEach(configured -> {
            configured.attributes().forEach(all::putIfAbsent);
            all.put("#id", configured.uuid());
            all.put("#kind", configured.kind());
        });
        all.put("#uname", node.node().value());
        all.putIfAbsent("#kind", "cluster");
        return all;
    }
}
