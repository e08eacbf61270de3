package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.request.Verb;

/** A running {@link Site} with chassis: what its operator does, and what the machines must then show. */
final class ChassisCluster {
    /** Covers a slow device behind a dead one, and a reboot. */
    static final long BOUND_MILLIS = 120_000;

    private static final String USER = "operator";

    final Simulation simulation;

    /** Nodes that may be fenced or reset before the next repair. */
    final SortedSet<NodeId> mayReboot = new TreeSet<>();

    private final SortedMap<NodeId, Integer> boots = new TreeMap<>();
    private final Site site;
    private final World world;

    ChassisCluster(long seed) {
        site = Site.withChassis(seed);
        simulation = new Simulation(site.options(), PolicyBrain::new, Optional.of(site));
        world = simulation.world;
    }

    void start() {
        simulation.names().forEach(simulation::boot);
        replicate();
        expectHealth();
    }

    private void replicate() {
        simulation.log.trickle();
        simulation.agenda.after(20, this::replicate);
    }

    // ---- faults and the operator

    void cutPower(NodeId node) {
        mayReboot.add(node);
        world.machine(node).keptDown = true;
        simulation.powerCut(node);
    }

    void isolate(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            world.machine(node).group = 1 + simulation.machines().indexOf(node);
        }
        simulation.networkChanged();
    }

    /** The worker loses its power, and no device covers it any more. */
    void loseUnfenceable(NodeId worker) {
        simulation.tale("---- " + worker + " fails and cannot be fenced");
        String hosts = simulation.machines().stream()
                .filter(other -> !other.equals(worker))
                .map(NodeId::value)
                .collect(Collectors.joining(" "));
        for (String device : Configurations.devices(simulation.options)) {
            modify("<instance_attributes id='" + device + "-i'>" + Site.pair(device, "pcmk_host_check", "static-list")
                    + Site.pair(device, "pcmk_host_list", hosts) + "</instance_attributes>");
            advance(500);
        }
        cutPower(worker);
        advance(10_000);
    }

    void setStandby(NodeId node, boolean on) {
        String id = simulation
                .log
                .committed()
                .configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(element -> element.attribute("uname", "").equals(node.value()))
                .findFirst()
                .orElseThrow()
                .id();
        modify("<node id='%1$s'><instance_attributes id='n%1$s'>%2$s</instance_attributes></node>"
                .formatted(id, Site.pair("n" + id, "standby", on)));
    }

    private void modify(String xml) {
        simulation.operators.ask(new Verb.ChangeConfiguration(
                new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(Changes.xml(xml)), USER, "test", ""),
                USER));
    }

    /**
     * Reconnects the network and starts the machines, but switches no outlet on that the cluster has switched off.
     * There is no cleanup, no confirmation and no release of the circuit breaker.
     */
    void repair() {
        simulation.tale("---- repair");
        for (World.Machine machine : world.machines().values()) {
            boolean start = machine.keptDown && machine.withheld.isEmpty();
            machine.group = 0;
            machine.keptDown = false;
            if (start) {
                simulation.boot(machine.node);
            }
        }
        simulation.networkChanged();
        expectHealth();
    }

    // ---- checks

    /** A1: the services run within the bound, and keep running. */
    void expectServices() {
        expect(
                "A1 the services run",
                5000,
                () -> places().entrySet().stream()
                        .noneMatch(service -> service.getValue().isEmpty()));
    }

    /** A2: every node is online. A3: there is no fail count, as no agent fails. A4: no fencing lacks a cause. */
    private void expectHealth() {
        expect(
                "A2 all nodes are online",
                15_000,
                () -> simulation.names().stream().allMatch(this::isOnline));
        expectServices();
        for (NodeId node : simulation.names()) {
            Set<String> attributes =
                    simulation.log.committed().node(node).attributes().keySet();
            if (attributes.stream().anyMatch(name -> name.startsWith("fail-count-"))) {
                world.violation("A3 " + node + " has a fail count, but no agent has failed there");
            }
            int boot = world.machine(node).boot;
            if (!mayReboot.remove(node) && boot != boots.getOrDefault(node, 1)) {
                world.violation("A4 " + node + " was fenced or reset without a fault");
            }
            boots.put(node, boot);
        }
    }

    private boolean isOnline(NodeId node) {
        SimulatedNode process = simulation.processes().get(node);
        return process != null && simulation.log.committed().node(node).isLiving(process.incarnation());
    }

    /** From the machines: where each service runs completely, and where the clone is promoted. */
    SortedMap<String, List<String>> places() {
        SortedMap<String, List<String>> places = new TreeMap<>();
        places.put(
                "web",
                nodes(machine -> Site.GROUP.stream().map(Site::identity).allMatch(machine.running.keySet()::contains)));
        if (site.has(Site.Feature.PROMOTABLE)) {
            places.put("p", nodes(machine -> !machine.promoted.isEmpty()));
        }
        WorkerLayout.services()
                .forEach(id -> places.put(id, nodes(machine -> machine.running.containsKey(Site.identity(id)))));
        return places;
    }

    private List<String> nodes(Predicate<World.Machine> runs) {
        return world.machines().values().stream()
                .filter(runs)
                .map(machine -> machine.node.value())
                .toList();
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
