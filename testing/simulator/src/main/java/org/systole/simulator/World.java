package org.systole.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;

/**
 * What is really the case: which machine has power, in which boot, and which services run there. Agents and power
 * switches act on it; the cluster under test sees it only through them. Violations are found here, at the moment they
 * happen.
 */
final class World implements SimulatedLog.Environment {
    /** One machine. */
    static final class Machine {
        final NodeId node;
        final SortedMap<Identity, Running> running = new TreeMap<>();

        final SortedSet<Identity> promoted = new TreeSet<>();
        /** What the cluster has merely found running, and may have taken for what is configured. */
        final SortedSet<Identity> found = new TreeSet<>();

        final SortedSet<String> operating = new TreeSet<>();
        /** The node's own records, which end with the boot. */
        final SortedMap<ResourceId, ActiveResource> records = new TreeMap<>();
        /** Devices that withhold their feed. */
        final SortedSet<String> withheld = new TreeSet<>();

        boolean power = true;

        /** Whether it cannot boot until an operator repairs or starts it. */
        boolean keptDown;

        int boot = 1;
        int group;
        /** By how many seconds its clock is ahead. */
        long clockOff;

        Machine(NodeId node) {
            this.node = node;
        }

        void store(Effect.RecordActivity effect) {
            records.compute(
                    effect.resource(), (resource, before) -> effect.record().orElse(null));
        }

        String bootId() {
            return "boot" + boot;
        }

        /** Whether it is in a group of its own without knowing: it hears the others. */
        boolean isMute() {
            return group < 0;
        }
    }

    /**
     * How something runs.
     *
     * @param parameters those that it has taken up
     * @param since when it was decided to start it
     * @param alike whether it was started as one of several copies
     */
    record Running(SortedMap<String, String> parameters, IntentId since, boolean alike) {
        Running with(SortedMap<String, String> now) {
            return new Running(now, since, alike);
        }
    }

    private final SortedMap<NodeId, Machine> machines = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> counted = new ArrayList<>();
    private final Agenda agenda;
    private boolean counting;

    World(Agenda agenda, List<NodeId> nodes) {
        this.agenda = agenda;
        nodes.forEach(n -> machines.put(n, new Machine(n)));
    }

    Machine machine(NodeId node) {
        return machines.get(node);
    }

    SortedMap<NodeId, Machine> machines() {
        return machines;
    }

    @Override
    public void violation(String what) {
        violations.add("at " + agenda.now() + " ms: " + what);
    }

    List<String> violations() {
        return violations;
    }

    /**
     * An agent starts a service on a machine that has power. S1: nowhere else may it be running, but for copies. What
     * was decided before it became one of several copies is the first of them.
     */
    void start(NodeId node, Given given, IntentId since) {
        Identity service = given.identity();
        machine(node).found.remove(service);
        machine(node).running.putIfAbsent(service, new Running(given.parameters(), since, given.alike()));
        List<NodeId> places = places(service);
        boolean copies = places.stream()
                .map(n -> machine(n).running.get(service))
                .sorted(Comparator.comparing(Running::since))
                .skip(1)
                .allMatch(Running::alike);
        if (!copies) {
            violation("S1 " + given.resource() + " (" + service + ") runs on " + places);
        }
    }

    /** What nobody decided, and is no fault of the cluster's. */
    void startByHand(NodeId node, Given given) {
        machine(node).running.put(given.identity(), new Running(given.parameters(), IntentId.NONE, true));
    }

    /** Where a service runs, wanted or not. */
    List<NodeId> places(Identity service) {
        return machines.values().stream()
                .filter(m -> m.running.containsKey(service))
                .map(m -> m.node)
                .toList();
    }

    /**
     * An agent sends a running service to another machine. It is up there from then on, and a copy may be left: these
     * two places, and no other, are what the agent allows.
     *
     * @param stays whether the sender has it afterwards as well
     */
    void send(NodeId from, NodeId to, Identity service, boolean stays) {
        places(service).stream()
                .filter(n -> !n.equals(from))
                .filter(n -> n.equals(to) || !machine(n).running.get(service).alike())
                .forEach(n -> violation(
                        "S1 " + service + " is sent from " + from + " to " + to + " and runs on " + n + " already"));
        machine(to).running.put(service, machine(from).running.get(service));
        if (!stays) {
            stop(from, service);
        }
    }

    void stop(NodeId node, Identity service) {
        machine(node).running.remove(service);
        machine(node).promoted.remove(service);
    }

    /** An agent promotes a copy that runs. S1: no other may be promoted. */
    void promote(NodeId node, Identity service) {
        machine(node).promoted.add(service);
        List<NodeId> places = machines.values().stream()
                .filter(m -> m.promoted.contains(service))
                .map(m -> m.node)
                .toList();
        if (places.size() > 1) {
            violation("S1 " + service + " is promoted on " + places);
        }
    }

    void demote(NodeId node, Identity service) {
        machine(node).promoted.remove(service);
    }

    /** From now on, what changes services is counted. */
    void beginCount() {
        counted.clear();
        counting = true;
    }

    /** What was done since, as operation and service. */
    List<String> counted() {
        return List.copyOf(counted);
    }

    /** S11: an agent is called for one operation at a time on a resource. */
    void beginOperation(NodeId node, String service, String operation) {
        if (counting && !operation.equals("monitor") && !operation.equals(Intent.NOTIFY)) {
            counted.add(operation + " " + service);
        }
        if (!machine(node).operating.add(service)) {
            violation("S11 " + operation + " of " + service + " on " + node + " while another operation is under way");
        }
    }

    void endOperation(NodeId node, String service) {
        machine(node).operating.remove(service);
    }

    /** Everything on the machine is gone at once. */
    void powerOff(NodeId node) {
        Machine machine = machine(node);
        machine.power = false;
        machine.running.clear();
        machine.promoted.clear();
        machine.found.clear();
        machine.records.clear();
        machine.operating.clear();
    }

    void powerOn(NodeId node) {
        Machine machine = machine(node);
        if (!machine.power && !machine.keptDown) {
            machine.power = true;
            machine.withheld.clear();
            machine.boot++;
        }
    }

    @Override
    public boolean isMute(NodeId node) {
        return machine(node).isMute();
    }

    @Override
    public boolean connected(NodeId a, NodeId b) {
        return machine(a).power && machine(b).power && machine(a).group == machine(b).group;
    }
}
