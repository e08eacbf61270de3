package org.systole.policy.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.policy.ClusterSnapshot;

/** Puts the states of all nodes to the resources of the configuration; what is left over is orphaned. */
final class RuntimeResourceMaker {
    private final ClusterSnapshot snapshot;
    /** The instances of an earlier snapshot; null for none. */
    private final Instances before;
    /** States that no instance has got yet, by name. */
    private final Map<String, List<ResourceState>> states;

    private final CloneCopies copies;
    private final List<Instance> orphans = new ArrayList<>();
    private final Map<String, List<ResourceState>> remains = new LinkedHashMap<>();

    RuntimeResourceMaker(ClusterSnapshot snapshot, ResourceStates sightings, Instances before) {
        this(snapshot, sightings, before, new LinkedHashMap<>(sightings.states()));
    }

    /** The same for some resources only, whose states these are. */
    RuntimeResourceMaker(
            ClusterSnapshot snapshot,
            ResourceStates sightings,
            Instances before,
            Map<String, List<ResourceState>> states) {
        this.snapshot = snapshot;
        this.before = before;
        this.states = states;
        this.copies = new CloneCopies(snapshot, sightings, states, this);
    }

    /** The resources of the top level. */
    List<RuntimeResource> units() {
        return byPriority().stream().map(this::unit).toList();
    }

    /** What exists because of other resources and is not written down. */
    List<RuntimeResource> implied() {
        return snapshot.configuration().implied().stream().map(this::unit).toList();
    }

    /** What became of the states that no unit got: those of what is active. */
    List<Instance> orphans() {
        states.forEach(this::orphan);
        return orphans;
    }

    /** The states of what is neither configured nor active, once orphans were looked for. */
    Map<String, List<ResourceState>> remains() {
        return remains;
    }

    /** The ids under which some history speaks of copies that run nowhere, by copy. */
    Map<ResourceId, String> met() {
        return copies.met();
    }

    /** Those of them of which only histories of remote nodes speak that are not reached. */
    Set<ResourceId> asleep() {
        return copies.asleep();
    }

    /** Higher priority first, then in document order. */
    private List<Resource> byPriority() {
        SortedMap<Integer, List<Resource>> byPriority = new TreeMap<>(Comparator.reverseOrder());
        snapshot.configuration()
                .resources()
                .forEach(r -> byPriority
                        .computeIfAbsent(r.priority(), p -> new ArrayList<>())
                        .add(r));
        return byPriority.values().stream().flatMap(List::stream).toList();
    }

    RuntimeResource unit(Resource resource) {
        if (resource instanceof CloneSet clone) {
            return new RuntimeResource.Clone(clone.id(), clone, copies.of(clone));
        }
        if (resource instanceof Group group) {
            return new RuntimeResource.Group(group.id(), group, held(singles(group, group.id())));
        }
        if (resource instanceof Bundle bundle) {
            return replicas(bundle);
        }
        return single((Primitive) resource, resource.id());
    }

    private RuntimeResource replicas(Bundle bundle) {
        List<RuntimeResource> copies = new ArrayList<>();
        for (Bundle.Replica replica : bundle.replicas()) {
            List<RuntimeResource.Single> hosted =
                    replica.hosted().stream().map(p -> single(p, bundle.id())).toList();
            RuntimeResource.Single inner =
                    bundle.inner().map(p -> inner(bundle, p, replica)).orElse(null);
            copies.add(
                    new RuntimeResource.Replica(new ResourceId(bundle.id() + ":" + replica.number()), hosted, inner));
        }
        bundle.inner().ifPresent(p -> states.remove(p.id().value()));
        return new RuntimeResource.Clone(bundle.id(), bundle.asClone(), copies);
    }

    /** What runs inside a container: of it only the container's own guest node knows anything. */
    private RuntimeResource.Single inner(Bundle bundle, Primitive primitive, Bundle.Replica replica) {
        ResourceId id = new ResourceId(primitive.id() + ":" + replica.number());
        List<ResourceState> found = Stream.of(primitive.id(), id)
                .flatMap(n -> states.getOrDefault(n.value(), List.of()).stream())
                .filter(t -> t.node().equals(replica.guest()))
                .toList();
        states.remove(id.value());
        ResourceId name = primitive.unique() ? id : primitive.id();
        return new RuntimeResource.Single(
                new Instance(id, name, primitive, bundle.id(), false, found, replica.guest()));
    }

    /** A member that runs several times and must not be touched then holds the whole group. */
    private static List<RuntimeResource.Single> held(List<RuntimeResource.Single> members) {
        return members.stream()
                .map(RuntimeResource.Single::instance)
                .filter(Instance::blockedByMultiplicity)
                .findFirst()
                .map(by -> members.stream()
                        .map(m -> new RuntimeResource.Single(m.instance().heldBy(by)))
                        .toList())
                .orElse(members);
    }

    private List<RuntimeResource.Single> singles(Group group, ResourceId top) {
        return group.primitives().map(p -> single(p, top)).toList();
    }

    private RuntimeResource.Single single(Primitive primitive, ResourceId top) {
        List<ResourceState> found = states.remove(primitive.id().value());
        return made(primitive.id(), primitive.id(), primitive, top, false, found == null ? List.of() : found);
    }

    /** What runs on several nodes and is promoted on one of them, counts as promoted on all. */
    private static List<ResourceState> inOneRole(List<ResourceState> found) {
        boolean promoted = found.size() > 1 && found.stream().anyMatch(t -> t.role() == Role.PROMOTED);
        return promoted
                ? found.stream().map(t -> t.active() ? t.as(Role.PROMOTED) : t).toList()
                : found;
    }

    /** The instance of before where nothing about it is new. */
    private RuntimeResource.Single made(
            ResourceId id,
            ResourceId name,
            Primitive primitive,
            ResourceId top,
            boolean extra,
            List<ResourceState> known) {
        List<ResourceState> found = inOneRole(known);
        RuntimeResource earlier = before == null ? null : before.unit(id).orElse(null);
        boolean same =
                earlier instanceof RuntimeResource.Single s && s.instance().isOf(name, primitive, top, extra, found);
        return same
                ? (RuntimeResource.Single) earlier
                : new RuntimeResource.Single(new Instance(id, name, primitive, top, extra, found));
    }

    /** One copy of a clone, from the states that the finder knows of each primitive in it. */
    RuntimeResource copy(CloneSet clone, int number, boolean extra, Function<Primitive, List<ResourceState>> finder) {
        if (clone.child() instanceof Group group) {
            List<RuntimeResource.Single> members = group.primitives()
                    .map(p -> instance(clone, p, number, extra, finder))
                    .toList();
            return new RuntimeResource.Group(new ResourceId(group.id() + ":" + number), group, members);
        }
        return instance(clone, (Primitive) clone.child(), number, extra, finder);
    }

    private RuntimeResource.Single instance(
            CloneSet clone,
            Primitive primitive,
            int number,
            boolean extra,
            Function<Primitive, List<ResourceState>> finder) {
        ResourceId id = new ResourceId(primitive.id() + ":" + number);
        ResourceId name = clone.unique() ? id : primitive.id();
        return made(id, name, primitive, clone.id(), extra, finder.apply(primitive));
    }

    /** A history of something that is not configured: enough is kept in it to stop the thing. */
    private void orphan(String name, List<ResourceState> found) {
        if (found.stream().noneMatch(t -> t.active() || t.busy())) {
            boolean copy = snapshot.configuration()
                    .primitive(new ResourceId(InstanceIds.withoutNumber(name)))
                    .filter(Primitive::anonymous)
                    .isPresent();
            if (!copy) { // of copies that are all alike one that is not needed now may be again
                remains.put(name, found);
            }
            return;
        }
        String[] agent = found.get(0).agent().split(":", 3);
        Element element = Element.of("primitive", "id", name, "class", agent[0], "type", agent[2])
                .withChildren(snapshot.removed()
                        .of(name)
                        .map(was -> List.of(was.operations()))
                        .orElse(List.of()));
        Element whole = agent[1].isEmpty() ? element : element.with("provider", agent[1]);
        ResourceId id = new ResourceId(name);
        List<ResourceState> known = inOneRole(found);
        orphans.add(new Instance(id, id, snapshot.configuration().unconfigured(whole), id, true, known));
    }
}
