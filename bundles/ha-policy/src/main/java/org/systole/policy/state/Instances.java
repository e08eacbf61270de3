package org.systole.policy.state;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;

/**
 * All resources at run time, each with what the histories say about it.
 * {@link RuntimeResourceMaker} puts states to resources, {@link CloneCopies} numbers the copies of clones.
 */
public final class Instances {
    private final List<RuntimeResource> units;
    private final List<Instance> orphans;
    private final List<Instance> all;
    private final Map<String, List<ResourceState>> remains;
    private final Map<ResourceId, RuntimeResource> byId;
    private final List<RuntimeResource> implied;
    private final Map<ResourceId, String> met;
    private final Set<ResourceId> asleep;
    private final ResourceStates sightings;
    private final MemberResourceStates readings;

    private Instances(
            ClusterSnapshot snapshot, MemberResourceStates readings, ResourceStates sightings, Instances before) {
        this.readings = readings;
        this.sightings = sightings;
        RuntimeResourceMaker maker = new RuntimeResourceMaker(snapshot, sightings, before);
        this.units = maker.units();
        this.implied = maker.implied();
        this.orphans = List.copyOf(maker.orphans());
        this.remains = Collections.unmodifiableMap(maker.remains());
        this.met = Collections.unmodifiableMap(maker.met());
        this.asleep = Collections.unmodifiableSet(maker.asleep());
        Map<ResourceId, RuntimeResource> names = new LinkedHashMap<>();
        units.forEach(u -> index(u, names));
        implied.forEach(u -> index(u, names));
        this.byId = Collections.unmodifiableMap(names);
        this.all = Stream.concat(this.units.stream(), this.implied.stream())
                .flatMap(RuntimeResource::instances)
                .toList();
    }

    private static void index(RuntimeResource unit, Map<ResourceId, RuntimeResource> names) {
        names.put(unit.id(), unit);
        if (unit instanceof RuntimeResource.Group group) {
            group.members().forEach(m -> index(m, names));
        } else if (unit instanceof RuntimeResource.Replica replica) {
            replica.members().forEach(m -> index(m, names));
            if (replica.inner() != null) {
                index(replica.inner(), names);
            }
        } else if (unit instanceof RuntimeResource.Clone clones) {
            clones.copies().forEach(c -> index(c, names));
        }
    }

    public static Instances of(ClusterSnapshot snapshot) {
        return of(snapshot, null);
    }

    /**
     * The same as without, but sooner where little has changed.
     *
     * @param before the instances of an earlier snapshot; null for none
     */
    public static Instances of(ClusterSnapshot snapshot, Instances before) {
        MemberResourceStates readings = MemberResourceStates.of(snapshot, before == null ? null : before.readings);
        ResourceStates sightings = ResourceStates.of(snapshot, readings);
        List<RuntimeResource> news = readings.renewed() ? Renewal.of(snapshot, sightings, before) : null;
        return news == null
                ? new Instances(snapshot, readings, sightings, before)
                : new Instances(before, readings, sightings, news);
    }

    /** For a status, not for a plan: the histories of these absent nodes count too. */
    static Instances including(ClusterSnapshot snapshot, Set<NodeId> absent) {
        MemberResourceStates readings = MemberResourceStates.including(snapshot, absent);
        return new Instances(snapshot, readings, ResourceStates.of(snapshot, readings), null);
    }

    /** The same without some units of the top level, as if they were not configured. */
    public Instances without(Set<ResourceId> left) {
        return left.isEmpty() ? this : new Instances(this, left);
    }

    private Instances(Instances whole, Set<ResourceId> left) {
        this.readings = whole.readings;
        this.sightings = whole.sightings;
        this.implied = whole.implied;
        this.orphans = whole.orphans;
        this.remains = whole.remains;
        this.met = whole.met;
        this.asleep = whole.asleep;
        this.units = whole.units.stream().filter(u -> !left.contains(u.id())).toList();
        Map<ResourceId, RuntimeResource> names = new LinkedHashMap<>();
        units.forEach(u -> index(u, names));
        implied.forEach(u -> index(u, names));
        this.byId = Collections.unmodifiableMap(names);
        this.all = Stream.concat(units.stream(), implied.stream())
                .flatMap(RuntimeResource::instances)
                .toList();
    }

    /** The same but for some units of the top level. */
    private Instances(
            Instances before, MemberResourceStates readings, ResourceStates sightings, List<RuntimeResource> news) {
        this.readings = readings;
        this.sightings = sightings;
        this.implied = before.implied;
        this.orphans = before.orphans;
        this.remains = before.remains;
        this.met = before.met;
        this.asleep = before.asleep;
        Map<ResourceId, RuntimeResource> names = new LinkedHashMap<>(before.byId);
        Map<ResourceId, Instance> fresh = new LinkedHashMap<>();
        for (RuntimeResource unit : news) {
            index(unit, names);
            unit.instances().forEach(i -> fresh.put(i.id(), i));
        }
        this.byId = Collections.unmodifiableMap(names);
        this.units = news.isEmpty()
                ? before.units
                : before.units.stream().map(u -> names.get(u.id())).toList();
        this.all = news.isEmpty()
                ? before.all
                : before.all.stream().map(i -> fresh.getOrDefault(i.id(), i)).toList();
    }

    /** The resources of the top level: higher priority first, then in document order. */
    public List<RuntimeResource> units() {
        return units;
    }

    /** What exists because of other resources and is not written down, in document order of these. */
    public List<RuntimeResource> implied() {
        return implied;
    }

    ResourceStates sightings() {
        return sightings;
    }

    /** How a node stands; a remote node that nothing connects to any more is not there. */
    Membership membership(NodeReport report) {
        return sightings.membership(report);
    }

    /** How the remote nodes stand. */
    public Map<NodeId, RemoteNodeState> lives() {
        return sightings.lives();
    }

    /** What runs or ran, and is not in the configuration any more. */
    public List<Instance> orphans() {
        return orphans;
    }

    /** The unit of that id; for the id of a cloned resource without number there is none. */
    public Optional<RuntimeResource> unit(ResourceId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Every instance of the configuration, in document order, what is implied last. */
    public Stream<Instance> all() {
        return all.stream();
    }

    /** Histories of what is neither configured nor active, by name: states that are left of it. */
    public Map<String, List<ResourceState>> remains() {
        return remains;
    }

    /** Whether the node has answered whether it runs the resource. */
    public boolean probed(Instance instance, NodeId node) {
        return sightings
                .probed()
                .getOrDefault(instance.name().value(), Set.of())
                .contains(node);
    }

    /** Whether so many nodes have answered whether they run the resource. */
    public boolean probedBy(Instance instance, int nodes) {
        return sightings
                        .probed()
                        .getOrDefault(instance.name().value(), Set.of())
                        .size()
                >= nodes;
    }

    /**
     * The name under which some history speaks of a copy that runs nowhere: the first idle copy of an anonymous clone
     * is what a node has a history of that does not run one.
     */
    public Optional<ResourceId> met(Instance instance) {
        return Optional.ofNullable(met.get(instance.id())).map(ResourceId::new);
    }

    /** Whether a node that is reached has a history of the copy, which runs nowhere. */
    public boolean known(Instance idle) {
        return met.containsKey(idle.id()) && !asleep.contains(idle.id());
    }

    /** What nodes know of the resource of that name, also of what runs nowhere. */
    public List<ResourceState> states(ResourceId name) {
        return sightings.states().getOrDefault(name.value(), List.of());
    }

    /** What the node knows of the resource of that name. */
    public List<ResourceState> states(ResourceId name, NodeId node) {
        return sightings.states().getOrDefault(name.value(), List.of()).stream()
                .filter(t -> t.node().equals(node))
                .toList();
    }
}
