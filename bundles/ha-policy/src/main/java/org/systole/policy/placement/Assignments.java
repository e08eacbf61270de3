package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/** Who sits where so far; the one thing that changes while a placement is made. */
final class Assignments {
    private final Map<ResourceId, Assignment> assignments = new LinkedHashMap<>();
    private final Map<ResourceId, int[]> scores = new LinkedHashMap<>();
    private final Set<ResourceId> blocked = new LinkedHashSet<>();
    /** Who got a place, in that order; one that was tried more than once is there as often. */
    private final List<Instance> placed = new ArrayList<>();

    private final Map<ResourceId, Integer> liked = new LinkedHashMap<>();
    private final Map<ResourceId, List<RuntimeResource>> ranked = new LinkedHashMap<>();
    /** Hundreds of resources may be colocated with one clone. Cleared when an instance of any clone changes. */
    private final Map<Object, List<Assignment>> ofClones = new LinkedHashMap<>();

    private final int[] assigned;
    /** Services by node and, in it, by the resource of the top level they belong to. */
    private final List<Map<ResourceId, Integer>> load = new ArrayList<>();

    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Capacity capacity;
    /** Whether anybody asks what burdens a node: only while one is out of service. */
    private final boolean burdens;

    Assignments(ClusterSnapshot snapshot, NodeStatuses health, List<Instance> all, Capacity capacity) {
        this.snapshot = snapshot;
        this.capacity = capacity;
        this.health = health;
        this.assigned = new int[health.nodes().size()];
        this.burdens = health.nodes().stream().anyMatch(NodeStatus::outOfService);
        health.nodes().forEach(n -> load.add(new LinkedHashMap<>()));
        all.forEach(i -> expect(i, 1));
    }

    /** While nothing is decided for it, an instance burdens the nodes on which it runs, or is about to start again. */
    private void expect(Instance instance, int count) {
        if (!burdens) {
            return;
        }
        for (ResourceState state : instance.active()) {
            burden(instance, health.node(state.node()), count);
        }
        if (instance.active().isEmpty()) {
            snapshot.returning(instance.id()).ifPresent(node -> burden(instance, health.node(node), count));
        }
    }

    /** A fence device is no burden, as it does nothing until a node must be fenced; a clone's copy is everywhere. */
    private void burden(Instance instance, NodeStatus node, int count) {
        if (burdens && !instance.primitive().fencing() && !instance.primitive().cloned()) {
            load.get(node.index()).merge(instance.top(), count, (a, b) -> a + b == 0 ? null : Integer.valueOf(a + b));
        }
    }

    /** What the assignments so far have left of the nodes' capacity. */
    Capacity capacity() {
        return capacity;
    }

    /** The assignment, or null while none is decided. */
    Assignment assignment(Instance instance) {
        return assignments.get(instance.id());
    }

    /** The assignment of the instance of that id, or null while none is decided. */
    Assignment assignment(ResourceId id) {
        return assignments.get(id);
    }

    boolean decided(Instance instance) {
        return assignments.containsKey(instance.id());
    }

    void put(Instance instance, Assignment assignment) {
        forget(instance);
        assignments.put(instance.id(), assignment);
        placed.add(instance);
        expect(instance, -1);
        if (assignment.assigned()) {
            assigned[assignment.node().index()]++;
            burden(instance, assignment.node(), 1);
            capacity.take(instance, assignment.node());
        }
    }

    /** The same with the scores that led there, which are not to be changed. */
    void keep(Instance instance, Assignment assignment, int[] byNode) {
        scores.put(instance.id(), byNode);
        put(instance, assignment);
    }

    /** Who got a place so far, in that order; one that was tried more than once is there as often. */
    List<Instance> placed() {
        return placed;
    }

    private void changed(Instance instance) {
        if (instance.primitive().cloned() || instance.primitive().implied() || instance.inside() != null) {
            ofClones.clear();
        }
    }

    void forget(Instance instance) {
        changed(instance);
        Assignment before = assignments.remove(instance.id());
        if (before != null) {
            expect(instance, 1);
        }
        if (before != null && before.assigned()) {
            assigned[before.node().index()]--;
            burden(instance, before.node(), -1);
            capacity.release(instance, before.node());
        }
    }

    /** Instances assigned to the node so far. */
    int assigned(NodeStatus node) {
        return assigned[node.index()];
    }

    /** Below 0 if the first node comes before the other, as more is left on it and that counts. */
    int roomier(NodeStatus one, NodeStatus other) {
        return capacity.strategy() == Capacity.Strategy.BALANCED ? -capacity.compare(one, other) : 0;
    }

    /** What is assigned to the node so far. */
    List<ResourceId> on(NodeStatus node) {
        List<ResourceId> all = new ArrayList<>();
        assignments.forEach((id, assignment) -> {
            if (assignment.assigned() && assignment.node().index() == node.index()) {
                all.add(id);
            }
        });
        return all;
    }

    /** Keeps what the chosen node scored, which counts for what may be promoted. */
    void like(Instance instance, int score) {
        if (instance.primitive().promotable()) {
            liked.put(instance.id(), score);
        }
    }

    /** What the instance's node scored. */
    int liked(Instance instance) {
        return liked.getOrDefault(instance.id(), 0);
    }

    /** What the promoted copies on the node scored it. */
    int liking(RuntimeResource.Clone clones, NodeStatus node) {
        return clones.copies().stream()
                .flatMap(c -> c.instances().limit(1))
                .filter(i -> assignments.get(i.id()) != null
                        && assignments.get(i.id()).role() == Role.PROMOTED)
                .filter(i -> assignments.get(i.id()).node().index() == node.index())
                .mapToInt(this::liked)
                .reduce(0, Score::add);
    }

    /** How many other services will be on the node so far: assigned to it, or there and undecided. */
    int otherServices(NodeStatus node, Instance instance) {
        Map<ResourceId, Integer> services = load.get(node.index());
        return services.size() - (services.containsKey(instance.top()) ? 1 : 0);
    }

    /** Takes note that nothing may be placed near the instance, because it failed and may not be touched. */
    void block(Instance instance) {
        changed(instance);
        blocked.add(instance.id());
    }

    /** Where the container is, in the role of what is inside. */
    private Optional<Assignment> replica(RuntimeResource.Replica replica) {
        Optional<Assignment> host = replica.hosted()
                .filter(i -> !i.primitive().connection())
                .reduce((a, b) -> b)
                .map(this::assignment)
                .filter(Assignment::assigned);
        boolean promoted = replica.roles()
                .map(this::assignment)
                .anyMatch(s -> s != null && s.role() == org.systole.policy.state.Role.PROMOTED);
        return promoted ? host.map(Assignment::promoted) : host;
    }

    /** The node on which the copy is by constraints' lights: of a bundle's replica, that of its container. */
    NodeStatus place(RuntimeResource copy, NodeStatus node) {
        return copy instanceof RuntimeResource.Replica r
                ? replica(r).map(Assignment::node).orElse(node)
                : node;
    }

    /** Keeps in which order the copies were fit for promotion: so they count from then on, as wishes may clash. */
    void rank(RuntimeResource.Clone clones, List<RuntimeResource> copies) {
        ofClones.clear();
        ranked.put(clones.id(), copies);
    }

    /** The assignments of a clone's copies that work: of a group the first member's, wherever it gets to. */
    List<Assignment> assignments(RuntimeResource.Clone clones) {
        return assignments(clones, i -> !blocked(i));
    }

    /** Whether nothing may be placed near the instance, because it failed and may not be touched. */
    boolean blocked(Instance instance) {
        return blocked.contains(instance.id());
    }

    /** The same of those copies of which each member counts. */
    List<Assignment> assignments(RuntimeResource.Clone clones, Predicate<Instance> counts) {
        List<Assignment> all = new ArrayList<>();
        for (RuntimeResource copy : ranked.getOrDefault(clones.id(), clones.copies())) {
            if (copy instanceof RuntimeResource.Replica replica) {
                replica(replica).ifPresent(all::add);
                continue;
            }
            List<Instance> members = copy.instances().toList();
            Assignment assignment =
                    members.isEmpty() ? null : assignments.get(members.get(0).id());
            boolean works = members.stream().allMatch(counts);
            if (assignment != null && assignment.assigned() && works) {
                all.add(assignment);
            }
        }
        return all;
    }

    /** The same, computed once for all callers whose {@code key} is equal. The key must determine {@code counts}. */
    List<Assignment> assignments(RuntimeResource.Clone clones, Object key, Predicate<Instance> counts) {
        return ofClones.computeIfAbsent(List.of(clones.id(), key), unused -> assignments(clones, counts));
    }

    /** Takes note of the scores an instance was placed by, the newest if it was tried more than once. */
    void scored(ResourceId instance, int[] byNode) {
        scores.put(instance, byNode.clone());
    }

    /** Scores by node index, in the order in which instances were first tried. */
    Map<ResourceId, int[]> scores() {
        return scores;
    }

    Map<ResourceId, Assignment> all() {
        return assignments;
    }
}
