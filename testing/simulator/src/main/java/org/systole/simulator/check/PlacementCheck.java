package org.systole.simulator.check;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Violation;

/** In the end, what runs is what the configuration allows: by role, bans, tickets, dependencies and capacity. */
public final class PlacementCheck implements Check {
    private final ObservedFacts facts;

    public PlacementCheck(ObservedFacts facts) {
        this.facts = facts;
    }

    @Override
    public Optional<Violation> unmet() {
        return facts.world.machines().stream()
                .flatMap(machine -> machine.services.entrySet().stream()
                        .filter(service -> !service.getValue().hidden)
                        .flatMap(service -> judge(machine, service.getKey()).stream()))
                .findFirst();
    }

    private Optional<Violation> judge(Machine machine, String id) {
        Optional<Resource> primitive = facts.configured().resource(id);
        if (primitive.isEmpty()) {
            return Optional.empty();
        }
        if (!facts.isMember(machine.node)) {
            return expiredLease(machine, primitive.get());
        }
        boolean binding = facts.isMembershipSettled() || facts.lacksTicket(primitive.get(), "fence");
        if (!binding || facts.isHeld(primitive.get())) {
            return Optional.empty();
        }
        Function<String, Function<String, Violation>> as =
                kind -> why -> new Violation(kind, id + " runs on " + machine.node + " although " + why);
        return new Permission(facts, primitive.get(), machine.node, machine.isPromoted(id))
                .prohibition()
                .map(as.apply("misplaced/forbidden"))
                .or(() -> brokenDependency(machine, primitive.get()).map(as.apply("misplaced/dependency")))
                .or(() -> overload(machine, primitive.get()).map(as.apply("misplaced/capacity")))
                .or(() -> outdated(machine, primitive.get())
                        .filter(any -> !facts.hasLostSecret(primitive.get()))
                        .map(as.apply("misplaced/parameters")));
    }

    /** A lease also ends on a node without quorum, if that node has seen it. Direct dependents stop too. */
    private Optional<Violation> expiredLease(Machine machine, Resource primitive) {
        boolean knows = facts.knowsTickets(machine.node);
        boolean held = facts.configured().is("maintenance-mode")
                || facts.isSet(machine.node, "maintenance")
                || facts.configured().related(primitive).stream()
                        .anyMatch(other -> facts.mayBeUnmanaged(other)
                                || facts.failures.of(other).findAny().isPresent()
                                || machine.faults.canFail(other.id()));
        Stream<Resource> prerequisites = facts.configured()
                .needsOf(primitive)
                .filter(need -> need.kind() == Dependency.Kind.ORDER && !need.dependentPromoted())
                .map(Dependency::primary);
        return Stream.concat(Stream.of(primitive), prerequisites)
                .flatMap(leased -> facts.configured().constraintsOn(leased, "rsc_ticket"))
                .filter(constraint -> knows
                        && !held
                        && constraint.attribute("loss-policy", "stop").equals("stop"))
                .map(constraint -> constraint.attribute("ticket", ""))
                .filter(ticket -> facts.world
                        .tickets()
                        .anyMatch(state -> state.id().equals(ticket)
                                && state.attribute("expires").isPresent()
                                && Resource.isTrue(state.attribute("granted", ""))))
                .filter(ticket -> facts.isGranted(ticket).equals(Optional.of(false)))
                .findFirst()
                .map(ticket -> new Violation(
                        "misplaced/lease",
                        primitive.id() + " runs on " + machine.node + " after the lease of " + ticket));
    }

    private Optional<String> brokenDependency(Machine machine, Resource primitive) {
        return facts.configured()
                .needsOf(primitive)
                .filter(dependency -> !dependency.dependentPromoted() || machine.isPromoted(primitive.id()))
                .filter(dependency -> dependency.primary().primitives().stream()
                        .allMatch(other -> facts.failures
                                .answeredWith(other, "ignore")
                                .findAny()
                                .isEmpty()))
                .filter(dependency -> {
                    List<NodeId> places = facts.partialPlaces(dependency.primary(), dependency.primaryPromoted());
                    return switch (dependency.kind()) {
                        case ORDER -> places.isEmpty();
                        case TOGETHER ->
                            !places.contains(machine.node) && !(places.isEmpty() && facts.cannotUnfence(machine.node));
                        case APART -> places.contains(machine.node);
                        case START_ORDER, PREFERENCE -> false;
                    };
                })
                .findFirst()
                .map(dependency -> "it must run as '" + dependency + "'");
    }

    private Optional<String> overload(Machine machine, Resource primitive) {
        List<Resource> running = facts.configured().primitives().stream()
                .filter(other -> machine.runs(other.id()) && !facts.isHeld(other))
                .toList();
        int needed = running.stream().mapToInt(Resource::utilization).sum();
        int capacity = facts.configured().capacity(machine.node);
        return Optional.of(machine.services.keySet() + " need " + needed + " of " + capacity + " CPUs")
                .filter(any -> facts.configured().countsCapacity() && primitive.utilization() > 0 && needed > capacity);
    }

    private static Optional<String> outdated(Machine machine, Resource primitive) {
        SortedMap<String, String> wanted = Resource.pairs(primitive.element(), "instance_attributes");
        SortedMap<String, String> actual = machine.services.get(primitive.id()).parameters;
        return Stream.of("size", "colour", "cidr_netmask", "iflabel", "options", "pidfile")
                .filter(name -> !Objects.equals(wanted.get(name), actual.get(name)))
                .findFirst()
                .map(name -> "it has " + name + "=" + actual.get(name) + " instead of " + wanted.get(name));
    }
}
