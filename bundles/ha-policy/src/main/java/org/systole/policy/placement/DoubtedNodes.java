package org.systole.policy.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;

/**
 * Ranks a node last for a resource that is known not to work there, or whose mandatory dependents are. That never
 * excludes the last node, a node on which any of them is active, or the target of an operator's move. Nor does it send
 * the resource to a node from which it could displace another.
 */
final class DoubtedNodes {
    private static final String MOVE_PREFIX = "cli-prefer-";

    private final Instances instances;
    private final Capacity capacity;
    private final NodeStatuses health;
    private final ResolvedColocations links;
    private final Locations locations;
    private final Causes causes;
    private final List<Map.Entry<NodeStatus, SortedSet<String>>> doubts = new ArrayList<>();

    DoubtedNodes(
            Instances instances,
            NodeStatuses health,
            ResolvedColocations links,
            Locations locations,
            Capacity capacity,
            Causes causes) {
        this.instances = instances;
        this.capacity = capacity;
        this.health = health;
        this.links = links;
        this.locations = locations;
        this.causes = causes;
        for (NodeStatus node : health.nodes()) {
            SortedSet<String> primitives = node.report().doubted();
            if (node.canRun() && !primitives.isEmpty()) {
                doubts.add(Map.entry(node, primitives));
            }
        }
    }

    /** Makes the scores of doubted nodes negative, if another node remains. A clone's agent knows its best nodes. */
    void avoid(Instance instance, int[] scores) {
        if (doubts.isEmpty() || instance.primitive().cloned()) {
            return;
        }
        long candidates = health.nodes().stream()
                .filter(node -> node.canRun() && scores[node.index()] >= 0)
                .count();
        if (candidates < 2) {
            return;
        }
        Set<Instance> bound = boundTo(instance);
        List<Map.Entry<NodeStatus, ResourceId>> avoided = new ArrayList<>();
        for (Map.Entry<NodeStatus, SortedSet<String>> doubt : doubts) {
            NodeStatus node = doubt.getKey();
            Optional<ResourceId> cause = bound.stream()
                    .map(Instance::name)
                    .filter(name -> doubt.getValue().contains(name.value()))
                    .findFirst();
            if (scores[node.index()] >= 0 && bound.stream().noneMatch(one -> isOnOrSentTo(one, node))) {
                cause.ifPresent(name -> avoided.add(Map.entry(node, name)));
            }
        }
        if (avoided.isEmpty()) {
            return;
        }
        List<NodeStatus> others = health.nodes().stream()
                .filter(node -> node.canRun() && scores[node.index()] >= 0)
                .filter(node ->
                        avoided.stream().noneMatch(entry -> entry.getKey().index() == node.index()))
                .toList();
        List<NodeStatus> occupied = occupied(bound, others);
        int best = avoided.stream()
                .mapToInt(entry -> scores[entry.getKey().index()])
                .max()
                .orElseThrow();
        if (occupied.size() < others.size()) {
            occupied.stream().filter(node -> scores[node.index()] <= best).forEach(node -> scores[node.index()] = -1);
            for (Map.Entry<NodeStatus, ResourceId> entry : avoided) {
                NodeStatus node = entry.getKey();
                scores[node.index()] = -1;
                causes.note(
                        instance,
                        node,
                        "TARGET-CHECK",
                        entry.getValue().value(),
                        "node " + node.id() + " is the last choice, because " + entry.getValue()
                                + " fails its check or has no carrier there");
            }
        }
    }

    /** Those of the nodes on which the instances could displace one that runs there and is placed later. */
    private List<NodeStatus> occupied(Set<Instance> bound, List<NodeStatus> nodes) {
        Stream<Instance> avoiding = bound.stream()
                .flatMap(one -> links.to(one.id()).stream())
                .filter(link -> link.score() < 0)
                .map(ResolvedColocation::dependent);
        Stream<Instance> competing = capacity.counts()
                ? instances
                        .all()
                        .filter(other -> !other.primitive().utilization().isEmpty())
                : Stream.empty();
        Set<NodeId> theirs = Stream.concat(avoiding, competing)
                .filter(other -> !bound.contains(other))
                .flatMap(other -> other.active().stream())
                .map(ResourceState::node)
                .collect(Collectors.toCollection(TreeSet::new));
        return nodes.stream()
                .filter(node -> theirs.contains(node.id()))
                .filter(node -> bound.stream().noneMatch(one -> isOnOrSentTo(one, node)))
                .toList();
    }

    /** The instance, and all that must run with it. */
    private Set<Instance> boundTo(Instance instance) {
        Set<Instance> bound = new LinkedHashSet<>();
        Deque<Instance> open = new ArrayDeque<>(List.of(instance));
        while (!open.isEmpty()) {
            Instance next = open.remove();
            if (!next.primitive().cloned() && bound.add(next)) {
                links.to(next.id()).stream()
                        .filter(link -> link.score() >= Score.INFINITY)
                        .forEach(link -> open.add(link.dependent()));
            }
        }
        return bound;
    }

    private boolean isOnOrSentTo(Instance instance, NodeStatus node) {
        return instance.active().stream().anyMatch(state -> state.node().equals(node.id()))
                || health.migrationTargets(instance).anyMatch(node.id()::equals)
                || List.of(instance.name(), instance.top()).stream()
                        .flatMap(owner -> locations.of(owner).stream())
                        .anyMatch(location -> location.id().startsWith(MOVE_PREFIX)
                                && locations.scores(location, instance)[node.index()] > 0);
    }
}
