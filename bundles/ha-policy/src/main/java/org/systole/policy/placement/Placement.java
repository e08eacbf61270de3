package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/** Where everything should be, and why. */
public final class Placement {
    private final Map<ResourceId, Assignment> assignments;
    private final List<Cause> causes;
    private final Map<ResourceId, int[]> scores;
    private final NodeStatuses health;
    private final List<ResourceId> order;
    private final Map<ResourceId, Turn> turns;
    private final Set<ResourceId> kept;
    private final Staying staying;

    /** The instances that may stay on their nodes, and those of them that must not stay promoted. */
    private record Staying(Set<ResourceId> instances, Set<ResourceId> demoted) {}

    private Placement(
            Assignments table,
            List<Cause> causes,
            NodeStatuses health,
            List<ResourceId> order,
            Map<ResourceId, Turn> turns,
            Set<ResourceId> kept,
            Staying staying) {
        this.staying = staying;
        this.turns = turns;
        this.kept = Collections.unmodifiableSet(kept);
        this.order = List.copyOf(order);
        this.health = health;
        this.assignments = Collections.unmodifiableMap(table.all());
        this.causes = causes;
        this.scores = Collections.unmodifiableMap(table.scores());
    }

    /** One after the other; who comes first has more choice. */
    public static Placement of(ClusterSnapshot snapshot, Instances instances, NodeStatuses health) {
        return CrashBans.place(snapshot, instances, health, bans -> of(snapshot, instances, health, bans));
    }

    /**
     * The same as without, but sooner.
     *
     * @param before an earlier placement
     * @param untouched resources of the top level that run since then where they should, and that nothing else matters
     *     to that is other now
     */
    public static Placement of(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Placement before,
            Set<ResourceId> untouched) {
        Map<ResourceId, Turn> known = new LinkedHashMap<>();
        untouched.forEach(id -> known.put(id, before.turns.get(id)));
        return CrashBans.place(snapshot, instances, health, bans -> {
            Placement placement =
                    known.isEmpty() ? null : of(snapshot, instances, health, known, bans, UnaryOperator.identity());
            return placement == null ? of(snapshot, instances, health, bans) : placement;
        });
    }

    private static Placement of(ClusterSnapshot snapshot, Instances instances, NodeStatuses health, CrashBans bans) {
        return PrerequisiteRoom.place(
                snapshot, instances, reorder -> of(snapshot, instances, health, Map.of(), bans, reorder));
    }

    /** Null if one of those whose turns are known would now choose otherwise. */
    private static Placement of(
            ClusterSnapshot snapshot,
            Instances whole,
            NodeStatuses health,
            Map<ResourceId, Turn> known,
            CrashBans bans,
            UnaryOperator<List<RuntimeResource>> reorder) {
        List<Instance> all = new ArrayList<>(whole.all().toList());
        all.addAll(whole.orphans());
        Instances instances = whole.without(known.keySet());
        Causes causes = new Causes(all.size());
        Pins pins = new Pins(snapshot, whole, health);
        Capacity capacity = new Capacity(snapshot, instances, health, pins);
        Assigner.Corrections corrections = new Assigner.Corrections(pins, bans);
        Assignments table = new Assignments(snapshot, health, all, capacity);
        ResolvedColocations links = ResolvedColocations.of(snapshot, instances);
        Assigner begin = new Assigner(snapshot, instances, health, links, table, causes, corrections);
        // A running cluster reaches none, and plans what would connect it as any other resource.
        List<RemoteNode> remotes = new AssignmentOrder(snapshot, health, capacity, begin)
                .connections(
                        snapshot.configuration().remotes().stream()
                                .filter(remote -> health.knows(remote.node()))
                                .toList(),
                        instances);
        remotes.stream()
                .filter(r -> !r.guest())
                .forEach(r -> instances.unit(r.connection()).ifPresent(begin::assign));
        boolean guests = remotes.stream().anyMatch(r -> r.guest() && !r.bundle());
        if (guests) { // which may be inside of something on a remote node, or go with it
            NodeStatuses reached = health.remotesConnected(seated(table));
            Assigner inner = new Assigner(snapshot, instances, reached, links, table, causes, corrections);
            remotes.stream()
                    .filter(r -> r.guest() && !r.bundle())
                    .forEach(r -> instances.unit(r.connection()).ifPresent(inner::assign));
        }
        Set<ResourceId> seated = remotes.isEmpty() ? new TreeSet<>() : seated(table);
        remotes.stream()
                .filter(r -> r.guest() && !r.bundle() && stuck(r, instances, health))
                .forEach(r -> seated.remove(r.connection()));
        remotes.stream().filter(RemoteNode::bundle).forEach(r -> seated.add(r.connection())); // seen to one by one
        NodeStatuses connected = remotes.isEmpty() ? health : health.connected(seated);
        Assigner assigner = remotes.isEmpty()
                ? begin
                : new Assigner(snapshot, instances, connected, links, table, causes, corrections);
        AssignmentOrder precedence = new AssignmentOrder(snapshot, health, capacity, assigner);
        List<RuntimeResource> units = new ArrayList<>(whole.units());
        units.addAll(instances.implied());
        instances.orphans().forEach(o -> units.add(new RuntimeResource.Single(o)));
        List<RuntimeResource> sorted = reorder.apply(precedence.sorted(units));
        Turns turns = new Turns(assigner, table, causes);
        for (RuntimeResource unit : sorted) {
            Turn turn = known.get(unit.id());
            if (turn == null) {
                turns.take(unit);
            } else if (!turns.again(unit, turn)) {
                return null;
            }
        }
        Set<ResourceId> reached = remotes.isEmpty() ? new TreeSet<>() : seated(table);
        remotes.stream()
                .filter(r -> r.bundle() && !reached.contains(r.container().orElseThrow()))
                .forEach(r -> reached.remove(r.connection())); // it cannot be made without the container
        NodeStatuses end = remotes.isEmpty() ? health : health.connected(reached);
        List<ResourceId> order = sorted.stream().map(RuntimeResource::id).toList();
        Staying staying = defersStops(snapshot, end) || awaitsProbes(snapshot, whole, end)
                ? staying(instances, end, table, assigner)
                : new Staying(Set.of(), Set.of());
        return new Placement(table, causes.all(), end, order, turns.all(), known.keySet(), staying);
    }

    private static boolean awaitsProbes(ClusterSnapshot snapshot, Instances instances, NodeStatuses health) {
        return snapshot.origin().stopsAfterProbes()
                && health.quorate()
                && instances
                        .all()
                        .anyMatch(one -> one.active().isEmpty()
                                && !instances.probedBy(one, health.nodes().size()));
    }

    /** Whether healthy resources keep running while a node waits to be fenced. */
    public static boolean defersStops(ClusterSnapshot snapshot, NodeStatuses health) {
        return snapshot.origin().scopesFencing()
                && health.quorate()
                && health.nodes().stream().anyMatch(NodeStatus::unclean);
    }

    /** An instance that must not run at all has no scores. */
    private static Staying staying(Instances instances, NodeStatuses health, Assignments table, Assigner assigner) {
        Map<ResourceId, int[]> scored = table.scores();
        Staying found = new Staying(new TreeSet<>(), new TreeSet<>());
        instances
                .all()
                .filter(one -> one.active().size() == 1 && !one.active().get(0).failed())
                .filter(one -> scored.containsKey(one.id()))
                .filter(one ->
                        assigner.bearable(one, health.node(one.active().get(0).node())))
                .forEach(one -> {
                    found.instances().add(one.id());
                    NodeStatus node = health.node(one.active().get(0).node());
                    if (one.role(node.id()) == Role.PROMOTED && !assigner.promotable(one, node)) {
                        found.demoted().add(one.id());
                    }
                });
        return found;
    }

    /**
     * Whether the instance is healthy, and its own constraints let it stay on its node. Always false unless a stop
     * can be deferred for a fencing or a probe.
     */
    public boolean mayStay(Instance instance) {
        return staying.instances().contains(instance.id());
    }

    /** Whether it {@link #mayStay may stay}, and its own constraints also let it keep its role. */
    public boolean mayKeepRole(Instance instance) {
        return mayStay(instance) && !staying.demoted().contains(instance.id());
    }

    /** Whether what contains the guest has failed and cannot be started anew, so that the guest does not come back. */
    private static boolean stuck(RemoteNode remote, Instances instances, NodeStatuses health) {
        boolean failed = health.node(remote.node()).unclean();
        return failed
                && instances
                        .unit(remote.container().orElseThrow())
                        .map(u -> u.instances()
                                .anyMatch(i -> i.notable().stream().anyMatch(t -> t.answer() == OnFail.BLOCK)))
                        .orElse(false);
    }

    private static Set<ResourceId> seated(Assignments table) {
        Set<ResourceId> seated = new TreeSet<>();
        table.all().forEach((id, assignment) -> {
            if (assignment.assigned()) {
                seated.add(id);
            }
        });
        return seated;
    }

    /** The resources of the top level that are placed as before, nothing having touched them. */
    public Set<ResourceId> kept() {
        return kept;
    }

    /** The resources of the top level, in the order in which they chose. */
    public List<ResourceId> order() {
        return order;
    }

    /** The nodes, now that it is known which remote ones will be reached. */
    public NodeStatuses health() {
        return health;
    }

    public Assignment assignment(Instance instance) {
        Assignment assignment = assignments.get(instance.id());
        if (assignment == null) {
            throw new IllegalStateException("instance " + instance.id() + " was never placed");
        }
        return assignment;
    }

    public Map<ResourceId, Assignment> assignments() {
        return assignments;
    }

    /** The scores each instance was placed by, by node index, without regard to which nodes can run anything. */
    public Map<ResourceId, int[]> scores() {
        return scores;
    }

    /** What led to it, in the order in which it counted. */
    public List<Cause> causes() {
        return causes;
    }
}
