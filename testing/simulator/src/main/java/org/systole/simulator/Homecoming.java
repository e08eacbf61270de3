package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.simulator.Options.Check;

/**
 * What is still missing after healing, judged by the newest configuration and what is really there. L1: all nodes are
 * online. L2: every service runs once, one copy is promoted. L3: nothing is left to do. L4: the cluster's time is not
 * ahead of the clocks. L5: nothing else runs, and what runs has the configured values.
 */
final class Homecoming {
    private static final long SECONDS_OFF = 5;

    private final Simulation simulation;
    private final World world;
    private final Given.Reader reader = new Given.Reader();
    private final List<String> missing = new ArrayList<>();

    Homecoming(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
    }

    List<String> missing() {
        missing.clear();
        ClusterState state = simulation.log.committed();
        simulation.names().stream()
                .filter(n -> !state.node(n).online())
                .forEach(n -> missing.add("L1 " + n + " is " + state.node(n).life() + " after healing"));
        resources(reader.view(state.configuration()));
        coordinator();
        long ahead = state.time() - simulation.seconds();
        if (simulation.options.checks(Check.TIME) && ahead > SECONDS_OFF) {
            missing.add("L4 the cluster's time is " + ahead + " s ahead of all clocks");
        }
        return List.copyOf(missing);
    }

    /** Whether the cluster is carrying something out. */
    boolean isBusy() {
        return simulation.log.committed().nodes().values().stream()
                .flatMap(n -> n.resources().values().stream())
                .anyMatch(r -> r.pending().isPresent());
    }

    private void coordinator() {
        SimulatedNode leader =
                simulation.log.leader().map(simulation.processes()::get).orElse(null);
        if (leader == null) {
            missing.add("L1 nobody leads");
        } else if (!leader.controller().problems().isEmpty()) {
            missing.add("L3 the coordinator still waits: " + leader.controller().problems());
        }
    }

    private void resources(Configuration configuration) {
        SortedSet<Identity> wanted = new TreeSet<>();
        for (Resource resource : configuration.resources()) {
            List<Primitive> services =
                    resource.primitives().filter(p -> !p.fencing()).toList();
            for (Primitive service : services) {
                for (ResourceId copy : copies(resource, service)) {
                    Given given = Given.of(service, copy);
                    wanted.add(given.identity());
                    lookAt(given, given.alike() ? alike(resource) : 1);
                }
                if (resource instanceof CloneSet clone && clone.promotable()) {
                    promoted(Given.of(service, service.id()).identity());
                }
            }
        }
        if (simulation.options.checks(Check.EXACTLY)) {
            world.machines()
                    .values()
                    .forEach(m -> m.running.keySet().stream()
                            .filter(s -> !wanted.contains(s))
                            .forEach(s -> missing.add("L5 " + s + " runs on " + m.node + " and is not configured")));
        }
    }

    /** How many copies there are to be of what is the same on all nodes. */
    private int alike(Resource resource) {
        int nodes = simulation.workers();
        return resource instanceof CloneSet clone ? Math.min(nodes, clone.max(nodes)) : nodes;
    }

    private List<ResourceId> copies(Resource resource, Primitive service) {
        if (!service.unique() || !(resource instanceof CloneSet clone)) {
            return List.of(service.id());
        }
        return java.util.stream.IntStream.range(0, clone.max(simulation.workers()))
                .mapToObj(i -> new ResourceId(service.id() + ":" + i))
                .toList();
    }

    private void promoted(Identity service) {
        long promoted = world.machines().values().stream()
                .filter(m -> m.promoted.contains(service))
                .count();
        if (promoted != 1) {
            missing.add("L2 " + promoted + " copies of " + service + " are promoted after healing");
        }
    }

    private void lookAt(Given given, int wanted) {
        Identity service = given.identity();
        List<NodeId> places = world.places(service);
        if (places.size() != wanted) {
            missing.add("L2 " + given.resource() + " (" + service + ") runs in " + places.size()
                    + " places after healing, not in " + wanted);
        }
        for (NodeId place : places) {
            World.Machine machine = world.machine(place);
            SortedMap<String, String> wrong =
                    new TreeMap<>(machine.running.get(service).parameters());
            wrong.entrySet()
                    .removeIf(p -> p.getValue().equals(given.parameters().get(p.getKey())));
            boolean excused = machine.found.contains(service) && !simulation.options.checks(Check.EXACTLY);
            if (!wrong.isEmpty() && !excused) {
                missing.add("L5 " + given.resource() + " on " + place + " runs with " + wrong + ", not with "
                        + given.parameters());
            }
        }
    }
}
