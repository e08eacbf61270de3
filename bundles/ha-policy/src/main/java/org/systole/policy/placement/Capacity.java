package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RuntimeResource;

/**
 * What nodes have left of what resources need (Pacemaker Explained, Utilization and Placement Strategy). With the
 * strategy {@code default} nothing counts.
 */
final class Capacity {
    /** The values of {@code placement-strategy}. */
    enum Strategy {
        DEFAULT,
        UTILIZATION,
        BALANCED,
        MINIMAL;

        static Strategy of(ClusterSnapshot snapshot) {
            String word = snapshot.configuration().options().get("placement-strategy", "default");
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "utilization" -> UTILIZATION;
                case "balanced" -> BALANCED;
                case "minimal" -> MINIMAL;
                default -> DEFAULT;
            };
        }
    }

    private final Strategy strategy;

    private final Pins pins;
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;

    /** By node, the healthy instances that are there or moving there. Empty if a start may displace them. */
    private final Map<NodeId, List<Instance>> running = new TreeMap<>();

    /** By node name, the instances that are migrating there. No step could free their capacity before they arrive. */
    private final Map<String, List<Instance>> arriving = new TreeMap<>();

    private final List<SortedMap<String, Integer>> left = new ArrayList<>();
    private final Map<ResourceId, SortedMap<String, Integer>> needs = new LinkedHashMap<>();

    Capacity(ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Pins pins) {

        this.pins = pins;
        this.snapshot = snapshot;
        this.health = health;
        this.strategy = Strategy.of(snapshot);
        for (NodeStatus node : health.nodes()) {
            left.add(numbers(node.report().utilization()));
        }
        if (counts()) {
            instances.units().forEach(this::contain);
        }
        if (counts() && snapshot.origin().staysWithoutStickiness()) {
            instances
                    .all()
                    .filter(one -> !need(one).isEmpty())
                    .forEach(one -> homes(one)
                            .forEach(home -> running.computeIfAbsent(home, node -> new ArrayList<>())
                                    .add(one)));
            instances
                    .all()
                    .forEach(one -> one.active().stream()
                            .flatMap(state -> state.migrationTarget().stream())
                            .forEach(target -> arriving.computeIfAbsent(target, node -> new ArrayList<>())
                                    .add(one)));
        }
    }

    /** The node on which the instance runs without a failure, and the one to which a move that has begun leads. */
    private Stream<NodeId> homes(Instance instance) {
        List<ResourceState> active = instance.active();
        if (active.size() > 1 || active.stream().anyMatch(ResourceState::failed)) {
            return Stream.empty();
        }
        return Stream.concat(active.stream().map(ResourceState::node), snapshot.returning(instance.id()).stream())
                .distinct();
    }

    /** What runs inside a container takes its room where the container is, and none in it. */
    private void contain(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Clone clones) {
            clones.copies().forEach(this::contain);
        } else if (unit instanceof RuntimeResource.Replica replica && replica.inner() != null) {
            SortedMap<String, Integer> all = new TreeMap<>();
            replica.instances().forEach(i -> need(i).forEach((n, v) -> all.merge(n, v, Integer::sum)));
            replica.instances().forEach(i -> needs.put(i.id(), new TreeMap<>()));
            replica.hosted()
                    .filter(i -> !i.primitive().connection())
                    .reduce((a, b) -> b)
                    .ifPresent(container -> needs.put(container.id(), all));
        }
    }

    private static SortedMap<String, Integer> numbers(SortedMap<String, String> texts) {
        SortedMap<String, Integer> numbers = new TreeMap<>();
        texts.forEach((name, text) -> numbers.put(name, number(text)));
        return numbers;
    }

    /** Leading digits as far as they go; capacities may be larger than scores, but not absurdly so. */
    private static int number(String text) {
        String digits = text.strip().replaceFirst("^(-?\\d{0,9}).*$", "$1");
        return digits.matches("-?\\d+") ? Integer.parseInt(digits) : 0;
    }

    /** Whether resources choose in an order that depends on where they would rather be. */
    boolean counts() {
        return strategy != Strategy.DEFAULT;
    }

    Strategy strategy() {
        return strategy;
    }

    private SortedMap<String, Integer> need(Instance instance) {
        return needs.computeIfAbsent(
                instance.id(), i -> numbers(instance.primitive().utilization()));
    }

    private SortedMap<String, Integer> need(Set<Instance> instances) {
        SortedMap<String, Integer> all = new TreeMap<>();
        instances.forEach(one -> need(one).forEach((name, amount) -> all.merge(name, amount, Integer::sum)));
        return all;
    }

    void take(Instance instance, NodeStatus node) {
        change(instance, node, -1);
    }

    void release(Instance instance, NodeStatus node) {
        change(instance, node, 1);
    }

    private void change(Instance instance, NodeStatus node, int sign) {
        if (counts()) {
            SortedMap<String, Integer> free = left.get(node.index());
            need(instance).forEach((name, n) -> free.merge(name, sign * n, Integer::sum));
        }
    }

    /** The need of the claimants, plus what instances on the node keep from them until they are placed. */
    private SortedMap<String, Integer> plusKept(
            SortedMap<String, Integer> need, Set<Instance> claimants, NodeStatus node, Assignments table) {
        Set<Instance> keepers = new LinkedHashSet<>();
        pins.all().stream().filter(pinned -> pins.holds(pinned, node)).forEach(keepers::add);
        keepers.addAll(arriving.getOrDefault(node.id().value(), List.of()));
        // What needs a new place can choose early, and must not stop another service of its priority.
        List<Instance> here = running.getOrDefault(node.id(), new ArrayList<>());
        if (!here.isEmpty() && claimants.stream().anyMatch(one -> isNewcomer(one, node))) {
            here.removeIf(table::decided);
            int priority = claimants.stream().mapToInt(this::priority).max().orElseThrow();
            here.stream().filter(one -> priority(one) >= priority).forEach(keepers::add);
        }
        SortedMap<String, Integer> sum = keepers.isEmpty() ? need : new TreeMap<>(need);
        keepers.stream()
                .filter(keeper -> !table.decided(keeper) && !claimants.contains(keeper))
                .forEach(keeper -> need(keeper)
                        .forEach((name, kept) -> sum.computeIfPresent(name, (key, own) -> own > 0 ? own + kept : own)));
        return sum;
    }

    /** Whether the instance needs a place, and has not been stopped in order to start on this node. */
    private boolean isNewcomer(Instance instance, NodeStatus node) {
        return !snapshot.returning(instance.id()).equals(Optional.of(node.id()))
                && instance.active().stream()
                        .noneMatch(state -> health.node(state.node()).canRun());
    }

    private int priority(Instance instance) {
        return snapshot.configuration()
                .resource(instance.top())
                .map(Resource::priority)
                .orElse(0);
    }

    private boolean fits(SortedMap<String, Integer> need, NodeStatus node) {
        return need.entrySet().stream()
                .allMatch(e -> e.getValue()
                        <= left.get(node.index()).getOrDefault(e.getKey(), e.getValue() > 0 ? 0 : e.getValue()));
    }

    /**
     * The allowed nodes that have capacity for the instance alone; empty if that is all of them, or none.
     *
     * @param allowed by node index; null for all
     */
    Optional<boolean[]> narrow(Instance instance, Assignments table, NodeStatuses health, boolean[] allowed) {
        if (!counts()) {
            return Optional.empty();
        }
        List<NodeStatus> nodes = health.nodes().stream()
                .filter(node -> node.canRun() && (allowed == null || allowed[node.index()]))
                .toList();
        List<NodeStatus> fitting = nodes.stream()
                .filter(node -> fits(plusKept(need(instance), Set.of(instance), node, table), node))
                .toList();
        boolean[] narrowed = new boolean[left.size()];
        fitting.forEach(node -> narrowed[node.index()] = true);
        return fitting.isEmpty() || fitting.size() == nodes.size() ? Optional.empty() : Optional.of(narrowed);
    }

    /**
     * Excludes nodes that have not enough left for the instance together with all that must be with it and has no
     * place yet. If no node has enough for all, the need of those that run beside it counts, so that none of them
     * stops for a preference.
     *
     * @return whether it must do without the others
     */
    boolean restrict(
            Instance instance,
            ResolvedColocations links,
            Assignments table,
            NodeStatuses health,
            int[] scores,
            Causes causes) {
        if (!counts()) {
            return false;
        }
        Set<Instance> company = company(instance, links, table);
        boolean together = health.nodes().stream().anyMatch(node -> canHost(node, company, scores, table));
        Set<Instance> counted = together ? company : runningPart(instance, company, scores, table);
        SortedMap<String, Integer> all = need(counted);
        for (NodeStatus node : health.nodes()) {
            SortedMap<String, Integer> needed = pins.holds(instance, node)
                    ? plusKept(need(instance), Set.of(instance), node, table)
                    : plusKept(all, counted, node, table);
            if (scores[node.index()] > Score.MINUS_INFINITY && !fits(needed, node)) {
                scores[node.index()] = Score.MINUS_INFINITY;
                causes.add(
                        instance,
                        node,
                        "UTILIZATION",
                        "placement-strategy",
                        Score.MINUS_INFINITY,
                        "node " + node.id() + " has " + left.get(node.index()) + " left, and " + needed + " is needed");
            }
        }
        return !together;
    }

    /** Those of the company that run beside the instance, if they can all stay there; otherwise the instance alone. */
    private Set<Instance> runningPart(Instance instance, Set<Instance> company, int[] scores, Assignments table) {
        if (!snapshot.origin().staysWithoutStickiness()
                || instance.active().size() != 1
                || snapshot.returning(instance.id()).isPresent()) {
            return Set.of(instance);
        }
        NodeStatus home = health.node(instance.active().getFirst().node());
        Set<Instance> part = new LinkedHashSet<>(company);
        part.removeIf(one -> homes(one).noneMatch(home.id()::equals));
        return part.contains(instance) && canHost(home, part, scores, table) ? part : Set.of(instance);
    }

    private boolean canHost(NodeStatus node, Set<Instance> claimants, int[] scores, Assignments table) {
        return node.canRun()
                && scores[node.index()] >= 0
                && fits(plusKept(need(claimants), claimants, node, table), node);
    }

    /**
     * The instance and all that must be where it is and has no place yet; of a clone one copy. What is no clone and
     * goes with a clone further on finds another copy there. Seen by experiment with Pacemaker.
     */
    private static Set<Instance> company(Instance instance, ResolvedColocations links, Assignments table) {
        Set<Instance> company = new LinkedHashSet<>(Set.of(instance));
        List<Instance> open = new ArrayList<>(List.of(instance));
        while (!open.isEmpty()) {
            Instance next = open.remove(open.size() - 1);
            List<Instance> near = new ArrayList<>();
            links.to(next.id()).stream().filter(Capacity::together).forEach(l -> near.add(l.dependent()));
            if (next.primitive().cloned()) {
                links.to(next.top()).stream()
                        .filter(l -> together(l) && (next == instance || links.copies(l) > 0))
                        .forEach(l -> near.add(l.dependent()));
            }
            links.from(next).stream()
                    .filter(Capacity::together)
                    .filter(l -> l.primary() instanceof RuntimeResource.Single)
                    .forEach(l -> near.add(((RuntimeResource.Single) l.primary()).instance()));
            near.stream().filter(i -> !table.decided(i) && company.add(i)).forEach(open::add);
        }
        return company;
    }

    private static boolean together(ResolvedColocation link) {
        return link.mandatory() && !link.aboutRole() && link.attribute().equals("#uname");
    }

    /** Positive where the first node has more left in more respects than the second. */
    int compare(NodeStatus one, NodeStatus two) {
        SortedMap<String, Integer> a = left.get(one.index());
        SortedMap<String, Integer> b = left.get(two.index());
        Set<String> names = new LinkedHashSet<>(a.keySet());
        names.addAll(b.keySet());
        return names.stream()
                .mapToInt(n -> Integer.compare(a.getOrDefault(n, 0), b.getOrDefault(n, 0)))
                .sum();
    }
}
