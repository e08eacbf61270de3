package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Origin;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;
import org.systole.support.Booleans;

/**
 * All colocations between instances. A group as dependent is bound by its first member, as primary by its last: in
 * between, each member goes where the one before it goes.
 */
final class ResolvedColocations {
    private final Map<ResourceId, List<ResolvedColocation>> byDependent = new LinkedHashMap<>();
    private final Map<ResourceId, List<ResolvedColocation>> byPrimary = new LinkedHashMap<>();
    private final Configuration configuration;
    private final Instances instances;

    private final Origin origin;

    private ResolvedColocations(ClusterSnapshot snapshot, Instances instances) {
        this.configuration = snapshot.configuration();
        this.origin = snapshot.origin();
        this.instances = instances;
    }

    static ResolvedColocations of(ClusterSnapshot snapshot, Instances instances) {
        Configuration configuration = snapshot.configuration();
        ResolvedColocations links = new ResolvedColocations(snapshot, instances);
        configuration.colocations().forEach(c -> links.constraint(c, any -> true));
        if (snapshot.origin().placesInterleaved()) {
            ImpliedColocations.of(configuration, true).forEach(c -> links.constraint(c, any -> true));
            ImpliedColocations.of(configuration, false)
                    .forEach(c -> links.constraint(c, one -> one.active().isEmpty()));
        }
        instances.units().forEach(links::inside);
        configuration.remotes().forEach(links::contained);
        instances.all().forEach(links::inContainer);
        Comparator<ResolvedColocation> order = Comparator.comparing((ResolvedColocation l) -> !l.binding())
                .thenComparing(l -> -l.dependent().primitive().priority())
                .thenComparing(l -> links.rank(l.dependent().top()))
                .thenComparing(l -> l.dependent().id());
        // Mandatory ones first, then by priority (Pacemaker Explained, Resources), kind of resource and name.
        Comparator<ResolvedColocation> first = Comparator.comparing((ResolvedColocation l) -> !l.binding())
                .thenComparing(l -> -links.priority(l.named()))
                .thenComparing(l -> links.rank(l.named()))
                .thenComparing(ResolvedColocation::named);
        links.byDependent.values().stream().filter(l -> l.size() > 1).forEach(l -> {
            if (alone(l.get(0).dependent())) {
                Collections.reverse(l);
            }
            l.sort(first);
        });
        links.byPrimary.values().stream().filter(l -> l.size() > 1).forEach(l -> l.sort(order));
        return links;
    }

    /** Whether it is no part of anything: then of constraints about the same two the later one counts first. */
    private static boolean alone(Instance dependent) {
        return dependent.top().equals(dependent.id());
    }

    /** Colocations of bundles count first, then those of promotable clones, clones, groups and primitives. */
    private int rank(ResourceId id) {
        RuntimeResource unit = unit(id).orElse(null);
        if (unit instanceof RuntimeResource.Clone clones) {
            return bundle(clones) ? 0 : clones.config().promotable() ? 1 : 2;
        }
        return unit instanceof RuntimeResource.Group ? 3 : 4;
    }

    /** The stickiness of the primary as the constraint names it; that of a group's members does not count. */
    int stickiness(ResolvedColocation link) {
        return configuration
                .resource(link.named())
                .map(r -> Score.of(r.meta("resource-stickiness", "0"), 0))
                .orElse(0);
    }

    /** A primary that is a group is placed as a whole before the dependent, even if only its first member counts. */
    Instance lastToPlace(ResolvedColocation link, Instance primary) {
        return !link.mandatory()
                        && unit(link.named()).orElse(null) instanceof RuntimeResource.Group group
                        && group.group().colocated()
                ? group.members().get(group.members().size() - 1).instance()
                : primary;
    }

    private int priority(ResourceId id) {
        return configuration.resource(id).map(Resource::priority).orElse(0);
    }

    /** The links that bind the instance to others. */
    List<ResolvedColocation> from(Instance dependent) {
        return byDependent.getOrDefault(dependent.id(), List.of());
    }

    /** The links that bind others to the instance or clone. */
    List<ResolvedColocation> to(ResourceId primary) {
        return byPrimary.getOrDefault(primary, List.of());
    }

    /** All that is part of the same resource of the top level. */
    Stream<Instance> whole(Instance instance) {
        return instances.unit(instance.top()).stream().flatMap(RuntimeResource::instances);
    }

    /** The other copies of the same primitive. */
    private Stream<Instance> siblings(Instance instance) {
        return whole(instance).filter(i -> i.primitive() == instance.primitive() && !i.id().equals(instance.id()));
    }

    /** Whether the link is between copies of two clones that go in pairs, as all do with the replicas of a bundle. */
    boolean pairs(ResolvedColocation link) {
        boolean anyRole = !link.primaryPromoted() && !link.primaryUnpromoted();
        return anyRole
                && link.primary() instanceof RuntimeResource.Clone
                && instances.unit(link.dependent().top()).orElse(null) instanceof RuntimeResource.Clone several
                && (bundle(link.primary()) || several.config().interleave());
    }

    /** Whether it avoids every instance of the primary. Avoiding only the one beside it would move it without end. */
    boolean avoidsAll(ResolvedColocation link) {
        return origin.placesInterleaved() ? link.score() < 0 : link.score() <= Score.MINUS_INFINITY;
    }

    /** Whether it has replicas: containers with what runs in them. */
    boolean bundle(RuntimeResource unit) {
        return unit instanceof RuntimeResource.Clone clones
                && !clones.copies().isEmpty()
                && clones.copies().get(0) instanceof RuntimeResource.Replica;
    }

    /**
     * Whether a node that is reached speaks of the copy: one that runs, or the first idle one, which stands for where
     * none runs.
     */
    private boolean heardOf(Instance copy) {
        return !copy.states().isEmpty() || instances.known(copy);
    }

    /**
     * Whether a promotion score of the node is another copy's. A score of an anonymous copy counts for the one that
     * runs there, for any while the node has said that none does, and always for copies no history speaks of, which so
     * come before the one that stands for the nodes where none runs. That of a unique copy means nothing on a node that
     * never had to do with it, while others had.
     */
    boolean anothers(Instance copy, NodeStatus node) {
        if (copy.inside() != null || copy.role(node.id()) != Role.STOPPED || !heardOf(copy)) {
            return false;
        }
        return copy.primitive().anonymous()
                ? (instances.states(copy.name(), node.id()).stream().noneMatch(t -> t.known() && !t.ending())
                        || siblings(copy).anyMatch(s -> s.role(node.id()) != Role.STOPPED))
                : copy.on(node.id()).isEmpty();
    }

    /** How many copies of a clone the link binds; none where it binds a single instance, or members to each other. */
    int copies(ResolvedColocation link) {
        return !link.inner()
                        && instances.unit(link.dependent().top()).orElse(null) instanceof RuntimeResource.Clone clones
                ? clones.copies().size()
                : 0;
    }

    private void inside(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Group group && group.group().colocated()) {
            for (int i = 1; i < group.members().size(); i++) {
                add(ResolvedColocation.inGroup(
                        group.group().id().value(),
                        group.members().get(i).instance(),
                        group.members().get(i - 1)));
            }
        } else if (unit instanceof RuntimeResource.Replica replica) {
            for (int i = 1; i < replica.members().size(); i++) {
                Instance member = replica.members().get(i).instance();
                RuntimeResource.Single before = replica.members().get(i - 1);
                ResolvedColocation link =
                        ResolvedColocation.inGroup(replica.id().value(), member, before);
                add(member.primitive().connection() ? link.into(remote(before.instance())) : link);
            }
        } else if (unit instanceof RuntimeResource.Clone clones) {
            clones.copies().forEach(this::inside);
        }
    }

    /** Whether it runs on a remote node. */
    private boolean remote(Instance container) {
        return container.active().stream()
                .anyMatch(t ->
                        configuration.remotes().stream().anyMatch(r -> r.node().equals(t.node())));
    }

    /** The connection to a guest is made where what contains it runs. */
    private void contained(RemoteNode remote) {
        if (remote.bundle()) {
            return; // what belongs to a bundle's replica is together anyway
        }
        Optional<RuntimeResource> connection = instances.unit(remote.connection());
        Optional<RuntimeResource> container = remote.container().flatMap(instances::unit);
        if (connection.isPresent() && container.orElse(null) instanceof RuntimeResource.Single single) {
            connection
                    .get()
                    .instances()
                    .forEach(c -> add(ResolvedColocation.inGroup(single.id().value(), c, single)));
        }
    }

    /** What runs inside another resource is where that is (meta attribute container); a group sees to it itself. */
    private void inContainer(Instance instance) {
        Optional<RuntimeResource> container = instance.primitive().container().flatMap(instances::unit);
        boolean single = container.orElse(null) instanceof RuntimeResource.Single s
                && (instance.primitive().parent().isEmpty()
                        || !instance.primitive()
                                .parent()
                                .equals(s.instance().primitive().parent()));
        if (single) {
            add(ResolvedColocation.inGroup(
                    container.get().id().value(), instance, (RuntimeResource.Single) container.get()));
        }
    }

    private void add(ResolvedColocation link) {
        byDependent(link);
        byPrimary(link);
    }

    private void byDependent(ResolvedColocation link) {
        byDependent
                .computeIfAbsent(link.dependent().id(), d -> new ArrayList<>())
                .add(link);
    }

    private void byPrimary(ResolvedColocation link) {
        byPrimary.computeIfAbsent(link.primary().id(), p -> new ArrayList<>()).add(link);
    }

    private void constraint(Colocation c, Predicate<Instance> bound) {
        boolean idle = (c.dependentPromoted() || c.dependentUnpromoted()) && !promotable(c.dependent())
                || (c.primaryPromoted() || c.primaryUnpromoted()) && !promotable(c.primary());
        if (c.score() == 0 || idle) {
            return; // what can never have the role is not concerned
        }
        boolean role = c.dependentPromoted() || c.dependentUnpromoted();
        List<Instance> dependents =
                dependents(c.dependent(), role).stream().filter(bound).toList();

        for (Instance dependent : dependents) {
            for (RuntimeResource primary : primaries(c.primary(), c.score() >= Score.INFINITY)) {
                if (!primary.id().equals(dependent.id())) {
                    ResolvedColocation link = new ResolvedColocation(
                            c.id(),
                            dependent,
                            primary,
                            c.primary(),
                            c.score(),
                            c.dependentPromoted(),
                            c.dependentUnpromoted(),
                            c.primaryPromoted(),
                            c.primaryUnpromoted(),
                            c.nodeAttribute(),
                            idle(c.primary()) || influences(c.influence(), dependent));
                    byDependent(link);
                    proxies(c).forEach(member -> byDependent(link.of(member)));
                    if (dependent == dependents.get(0) || copies(link) == 0) {
                        byPrimary(link); // a clone draws as one
                    }
                }
            }
        }
    }

    /**
     * The other group members that the colocation binds. The first member chooses the node for the later ones, so it
     * obeys their colocations. An unmanaged member obeys none, so the members after it obey those of the group.
     */
    private Stream<Instance> proxies(Colocation c) {
        ResourceId whole =
                configuration.resource(c.dependent()).flatMap(Resource::parent).orElse(c.dependent());
        if (!(unit(whole).orElse(null) instanceof RuntimeResource.Group group)
                || !group.group().colocated()
                || group.instances().anyMatch(i -> i.id().equals(c.primary()))) {
            return Stream.empty();
        }
        return whole.equals(c.dependent())
                ? group.instances().dropWhile(i -> i.primitive().managed()).skip(1)
                : group.instances().limit(1).filter(i -> !i.id().equals(c.dependent()));
    }

    /** Whether nothing of it runs: then it loses nothing by what those would like that go with it. */
    private boolean idle(ResourceId id) {
        return unit(id).stream()
                .flatMap(RuntimeResource::instances)
                .allMatch(i -> i.active().isEmpty());
    }

    /** Unless the constraint says otherwise, what is not critical draws nothing (Pacemaker Explained, critical). */
    private static boolean influences(String influence, Instance dependent) {
        return influence.isEmpty() ? dependent.primitive().critical() : Booleans.parse(influence, true);
    }

    private boolean promotable(ResourceId id) {
        return configuration.resource(id).stream().flatMap(Resource::primitives).anyMatch(Primitive::promotable);
    }

    /** The unit of that id; what is inside a clone is stood for by the clone. */
    private Optional<RuntimeResource> unit(ResourceId id) {
        Optional<RuntimeResource> found = instances.unit(id);
        if (found.isPresent()) {
            return found;
        }
        Optional<ResourceId> parent = configuration.resource(id).flatMap(Resource::parent);
        return parent.flatMap(this::unit);
    }

    /** Of a bundle's replica what contains the rest is bound, but where the role counts, what is inside. */
    private List<Instance> dependents(ResourceId id, boolean role) {
        RuntimeResource unit = unit(id).orElse(null);
        if (unit instanceof RuntimeResource.Clone clones) {
            return clones.copies().stream()
                    .flatMap(c -> leaders(c, role).stream())
                    .toList();
        }
        return unit == null ? List.of() : leaders(unit, role);
    }

    private static List<Instance> leaders(RuntimeResource unit, boolean role) {
        if (unit instanceof RuntimeResource.Replica replica) {
            return role ? replica.roles().toList() : replica.hosted().limit(1).toList();
        }
        if (unit instanceof RuntimeResource.Group group && !group.members().isEmpty()) {
            return group.group().colocated()
                    ? List.of(group.members().get(0).instance())
                    : group.instances().toList();
        }
        return unit.instances().toList();
    }

    /** What must be with a group is with its last member, as all of it must be there; else as much as possible is. */
    private List<RuntimeResource> primaries(ResourceId id, boolean whole) {
        RuntimeResource unit = unit(id).orElse(null);
        if (unit instanceof RuntimeResource.Group group) {
            int size = group.members().size();
            return size == 0
                    ? List.of()
                    : group.group().colocated()
                            ? List.of(group.members().get(whole ? size - 1 : 0))
                            : List.copyOf(group.members());
        }
        return unit == null ? List.of() : List.of(unit);
    }
}
