package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.placement.Cause;
import org.systole.policy.placement.Placement;
import org.systole.policy.state.Discovery;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.Change;
import org.systole.policy.steps.actions.Event;
import org.systole.policy.steps.actions.MandatoryDependents;
import org.systole.policy.steps.actions.OrderingUpdates;
import org.systole.policy.steps.actions.Orderings;
import org.systole.policy.steps.actions.PossiblyActive;
import org.systole.policy.steps.actions.RequiredActions;
import org.systole.policy.steps.actions.ResourceActions;
import org.systole.policy.steps.actions.Unfencing;

/**
 * What is done with each instance: first what its own place, failures and definition ask for, then what that means
 * for the others.
 */
public final class Decisions {
    private final Map<ResourceId, ResourceActions> works;
    private final Orderings relations;
    private final Unfencing unfencing;
    private final OrphanOrder orphans;
    private final List<Change> changes;

    private Decisions(
            Map<ResourceId, ResourceActions> works, Orderings relations, Unfencing unfencing, OrphanOrder orphans) {
        this.orphans = orphans;
        this.unfencing = unfencing;
        this.changes = works.values().stream().map(Change::of).toList();
        this.works = Collections.unmodifiableMap(works);
        this.relations = relations;
    }

    public static Decisions of(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Placement placement, UpToDate calm) {
        return of(snapshot, instances, health, placement, calm, Set.of());
    }

    /** The same, but nothing restarts because of a start or promotion of the instances in {@code assumedRunning}. */
    public static Decisions of(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Placement placement,
            UpToDate calm,
            Set<ResourceId> assumedRunning) {
        Map<ResourceId, ResourceActions> works = new LinkedHashMap<>();
        Discovery discovery = new Discovery(snapshot);
        Unfencing unfencing = Unfencing.of(snapshot, instances, health);
        List<Instance> all = new ArrayList<>(instances.all().toList());
        all.addAll(instances.orphans());
        boolean defersStops = Placement.defersStops(snapshot, health);
        for (Instance instance : all) {
            Management management =
                    Management.of(instance, health, snapshot.configuration().options());
            ResourceActions work =
                    new ResourceActions(instance, placement.assignment(instance), management, calm.is(instance));
            work.assumedRunning = assumedRunning.contains(instance.id());
            RequiredActions.begin(work, snapshot, health);
            if (work.managed() && work.atHome() && unfencing.renews(instance.primitive(), work.assignment.node())) {
                work.requireStop(Unfencing.RESTART);
            }
            work.mustStop = !placement.mayStay(instance) || needsOwnRestart(work);
            work.mustDemote = work.mustStop || !placement.mayKeepRole(instance);
            work.mayKeepRunning = defersStops && !work.mustStop && !notifies(work, instances);
            if (work.start && work.places.isEmpty()) { // what runs is known: nobody else need be asked before it moves
                siblings(instance, instances)
                        .filter(i ->
                                discovery.silent(snapshot, instances, health, i).isPresent())
                        .reduce((one, next) -> next)
                        .filter(i -> !i.equals(instance))
                        .ifPresent(i -> work.makeStartUnrunnable(
                                BlockReason.unrunnable(new Event(i.id().value(), Event.What.MONITOR))));
                discovery
                        .silent(snapshot, instances, health, instance)
                        .ifPresent(n -> work.makeStartUnrunnable(unanswered(work.instance, n, snapshot)));
            }
            works.put(instance.id(), work);
        }
        works.values().forEach(w -> restartContainer(w, works));
        works.values().forEach(w -> holdConnection(w, works));
        new PossiblyActive(snapshot, instances).keepFromStarting(works, health);
        Orderings relations = Orderings.of(snapshot, instances, works);
        MandatoryDependents followers = MandatoryDependents.of(snapshot, instances, works);
        OrderingUpdates.run(List.copyOf(works.values()), relations.all(), followers);
        OrphanOrder orphans = new OrphanOrder(snapshot, works.values());
        if (orphans.requireStops(health.quorate())) {
            OrderingUpdates.run(List.copyOf(works.values()), relations.all(), followers);
        }
        return new Decisions(works, relations, unfencing, orphans);
    }

    private static boolean needsOwnRestart(ResourceActions work) {
        return work.recover || (work.stop && work.assignment.assigned());
    }

    /** The other instances would be told of a stop long before it happens. */
    private static boolean notifies(ResourceActions work, Instances instances) {
        return instances.unit(work.instance.top()).orElse(null) instanceof RuntimeResource.Clone clone
                && clone.config().notifies();
    }

    /** The copies of a unique clone: none starts before all have been asked for, and the last says so. */
    private static Stream<Instance> siblings(Instance copy, Instances instances) {
        return instances
                .unit(copy.top())
                .filter(u -> u instanceof RuntimeResource.Clone clones
                        && clones.config().unique())
                .map(RuntimeResource::instances)
                .orElse(Stream.empty());
    }

    /** The first copy of a clone whose copies have no names asks for all of them, which is a cause for the others. */
    private static BlockReason unanswered(Instance instance, NodeStatus silent, ClusterSnapshot snapshot) {
        String asks = instance.name() + ":0";
        boolean anothers =
                instance.primitive().anonymous() && !instance.id().value().equals(asks);
        return anothers
                ? BlockReason.unrunnable(new Event(asks, Event.What.MONITOR))
                : BlockReason.itself("node " + silent.id() + " has not joined yet");
    }

    /** What failed inside another resource is helped by starting that anew, also if it is only to stop (on-fail). */
    private static void restartContainer(ResourceActions work, Map<ResourceId, ResourceActions> works) {
        ResourceActions container =
                work.instance.primitive().container().map(works::get).orElse(null);
        boolean failed = container != null
                && work.instance.notable().stream()
                        .anyMatch(t -> t.failed()
                                && (t.active() || t.failure().operation().equals("stop")));
        if (container != null && (failed || work.recover) && work.managed()) {
            container.requireStop(BlockReason.NONE);
        }
    }

    /** What is on a remote node and may not be stopped, failed or frozen by a ticket, keeps the connection there. */
    private static void holdConnection(ResourceActions work, Map<ResourceId, ResourceActions> works) {
        boolean holds = Set.of("BLOCKED", "TICKET").contains(work.management.rule());
        for (NodeStatus place : holds ? work.places : List.<NodeStatus>of()) {
            ResourceActions connection = place.remote() == null || place.guest()
                    ? null
                    : works.get(place.remote().remote().connection());
            if (connection != null
                    && connection.unstoppable.none()
                    && connection.places.stream().noneMatch(NodeStatus::unclean)) {
                connection.unstoppable = BlockReason.unrunnable(Event.of(work, Act.STOP));
            }
        }
    }

    /** What happens to each instance, in document order, what is not configured any more last. */
    public List<Change> changes() {
        return changes;
    }

    /** The resources of the top level of which every instance stays where it is and as it is, whatever others do. */
    public Set<ResourceId> resting() {
        Set<ResourceId> resting = new LinkedHashSet<>();
        works.values().forEach(w -> resting.add(w.instance.top()));
        works.values().stream()
                .filter(w -> !w.rests() || !w.causes.isEmpty())
                .forEach(w -> resting.remove(w.instance.top()));
        return resting;
    }

    /** The instances that cannot start, and that do not keep running where they are. */
    public SortedSet<ResourceId> unstartable() {
        SortedSet<ResourceId> unstartable = new TreeSet<>();
        works.values().stream()
                .filter(work -> work.managed() && work.start && !work.startable)
                .filter(work -> !work.active() || (work.unstoppable.none() && (work.stop || !work.atHome())))
                .forEach(work -> unstartable.add(work.instance.id()));
        return unstartable;
    }

    /** What the fate of others means for each instance. */
    public List<Cause> causes() {
        return works.values().stream().flatMap(w -> w.causes.stream()).toList();
    }

    Map<ResourceId, ResourceActions> works() {
        return works;
    }

    Unfencing unfencing() {
        return unfencing;
    }

    Orderings relations() {
        return relations;
    }

    OrphanOrder orphans() {
        return orphans;
    }
}
