package org.systole.simulator;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * Decides from the injected faults and the operator's actions whether the services must run, and from the machines
 * whether they do. It never asks a controller what is possible, so an outage that the cluster caused is no excuse.
 */
final class AvailabilityCheck {
    /** Covers the slowest site: two delays of a takeover, a slow device behind a dead one, and a reboot. */
    static final long BOUND_MILLIS = 120_000;

    /** Nodes that are dead, shut down or unplugged until the operator repairs them. */
    final SortedSet<NodeId> failed = new TreeSet<>();

    /** Nodes that may be fenced or reset during the current incident. */
    final SortedSet<NodeId> mayReboot = new TreeSet<>();

    final SortedSet<NodeId> standby = new TreeSet<>();

    private final SortedMap<NodeId, Integer> bootOfAgentFailure = new TreeMap<>();
    private final SortedMap<NodeId, Integer> boots = new TreeMap<>();
    private final Simulation simulation;
    private final World world;
    private final Site site;

    AvailabilityCheck(Simulation simulation, Site site) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.site = site;
    }

    void agentFails(NodeId node) {
        bootOfAgentFailure.put(node, world.machine(node).boot);
    }

    private boolean hasAgentFailure(NodeId node) {
        return bootOfAgentFailure.getOrDefault(node, 0) == world.machine(node).boot;
    }

    void beginIncident() {
        mayReboot.clear();
        world.machines().forEach((node, machine) -> boots.put(node, machine.boot));
    }

    /** A1: the services run within the bound, and keep running. */
    void expectServices() {
        expect("A1 the services run", 5000, () -> !mustRun() || servicesRun());
    }

    /** Incidents leave a majority, or one node of a working pair. */
    private boolean mustRun() {
        boolean failureBans = site.onFail().equals("standby");
        return simulation.names().stream()
                .filter(node -> !failed.contains(node) && !standby.contains(node) && site.mayRunGroup(node))
                .anyMatch(node -> !(failureBans && hasAgentFailure(node)));
    }

    private boolean servicesRun() {
        return active().isPresent()
                && (!site.has(Site.Feature.PROMOTABLE) || working().anyMatch(machine -> !machine.promoted.isEmpty()));
    }

    /** The working node that runs the whole group. */
    Optional<NodeId> active() {
        return working()
                .filter(machine -> Site.GROUP.stream().map(Site::identity).allMatch(machine.running.keySet()::contains))
                .map(machine -> machine.node)
                .findFirst();
    }

    private Stream<World.Machine> working() {
        return world.machines().values().stream()
                .filter(machine -> !failed.contains(machine.node) && !standby.contains(machine.node));
    }

    /** A2: every node is back after the repair. A3: no fail count lacks a failure. A4: no fencing lacks a cause. */
    void endIncident() {
        expect("A2 all nodes are online", 15_000, () -> simulation.names().stream()
                .allMatch(this::isOnline));
        expectServices();
        for (NodeId node : simulation.names()) {
            Set<String> attributes =
                    simulation.log.committed().node(node).attributes().keySet();
            if (!hasAgentFailure(node) && attributes.stream().anyMatch(name -> name.startsWith("fail-count-"))) {
                world.violation("A3 " + node + " has a fail count, but no agent has failed there");
            }
            if (!mayReboot.contains(node) && world.machine(node).boot != boots.get(node)) {
                world.violation("A4 " + node + " was fenced or reset without a fault or a request");
            }
        }
    }

    private boolean isOnline(NodeId node) {
        SimulatedNode process = simulation.processes().get(node);
        return process != null && simulation.log.committed().node(node).isLiving(process.incarnation());
    }

    /** Advances time until the condition has held for so long. It must begin to hold within the bound. */
    void expect(String what, long stableMillis, BooleanSupplier condition) {
        long start = simulation.agenda.now();
        long since = start;
        while (world.violations().isEmpty()) {
            long now = simulation.agenda.now();
            if (!condition.getAsBoolean()) {
                since = now;
            } else if (now - since >= stableMillis) {
                return;
            }
            if (since - start > BOUND_MILLIS) {
                world.violation(what + ": not within " + BOUND_MILLIS / 1000 + " s");
            }
            advance(100);
        }
    }

    void advance(long millis) {
        long until = simulation.agenda.now() + millis;
        while (simulation.agenda.now() < until && world.violations().isEmpty()) {
            simulation.agenda.step();
        }
    }
}
