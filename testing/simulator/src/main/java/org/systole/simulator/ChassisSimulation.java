package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.request.Verb;

/** Takes a site with 16 workers and a clone on all nodes through the loss of several. */
final class ChassisSimulation {
    enum Incident {
        CHASSIS_LOSES_POWER,
        CHASSIS_IS_CUT_OFF,
        PAIR_IS_CUT_OFF,
        CASCADE,
        UNFENCEABLE_WORKER
    }

    private static final long CASCADE_STEP_MILLIS = 8500;

    private final ChassisCluster cluster;
    private final Simulation simulation;
    private final Incident incident;

    ChassisSimulation(long seed) {
        cluster = new ChassisCluster(seed);
        simulation = cluster.simulation;
        incident = Incident.values()[Math.floorMod(seed, Incident.values().length)];
    }

    Simulation.Outcome run() {
        cluster.start();
        if (simulation.world.violations().isEmpty()) {
            simulation.tale("---- " + incident);
            play(WorkerLayout.chassis(simulation.agenda.pick(WorkerLayout.CHASSIS)));
            cluster.repair();
        }
        return simulation.outcome();
    }

    private void play(List<NodeId> chassis) {
        switch (incident) {
            case CHASSIS_LOSES_POWER -> {
                for (NodeId worker : chassis) {
                    cluster.cutPower(worker);
                    cluster.advance(simulation.agenda.pick(1500));
                }
                cluster.expectServices();
            }
            case CHASSIS_IS_CUT_OFF -> cutOff(chassis);
            case PAIR_IS_CUT_OFF -> cutOff(List.of(WorkerLayout.node(6), WorkerLayout.node(7)));
            case CASCADE -> cascade(chassis);
            case UNFENCEABLE_WORKER -> failOverBesideUnfenceableWorker();
        }
    }

    /** The workers keep serving, and so does all that depends on them. The voters can still be drained and restored. */
    private void cutOff(List<NodeId> workers) {
        SortedMap<String, String> before = starts();
        cluster.isolate(workers);
        cluster.advance(40_000);
        NodeId voter = WorkerLayout.node(1 + simulation.agenda.pick(WorkerLayout.VOTERS));
        cluster.setStandby(voter, true);
        cluster.expect("C2 the clone stops on " + voter, 0, () -> !runs(voter, WorkerLayout.NETWORK));
        cluster.setStandby(voter, false);
        cluster.expect("C2 the clone starts on " + voter, 0, () -> runs(voter, WorkerLayout.NETWORK));
        cluster.repair();
        if (!starts().equals(before)) {
            simulation.world.violation("C3 a service was interrupted: " + before + " became " + starts());
        }
    }

    private void cascade(List<NodeId> workers) {
        cluster.mayReboot.addAll(workers.subList(0, 3));
        for (NodeId worker : workers) {
            cluster.isolate(List.of(worker));
            cluster.advance(CASCADE_STEP_MILLIS);
        }
        cluster.advance(60_000);
    }

    /** Each node of another pair fails and returns, so the clone must start there again. */
    private void failOverBesideUnfenceableWorker() {
        cluster.loseUnfenceable(WorkerLayout.node(8));
        int first = 10 + 2 * simulation.agenda.pick(4);
        String service = WorkerLayout.service(first);
        for (int number : List.of(first, first + 1, first)) {
            NodeId node = WorkerLayout.node(number);
            NodeId partner = WorkerLayout.node(number ^ 1);
            cluster.cutPower(node);
            cluster.expect("C4 " + service + " runs on " + partner, 40_000, () -> runs(partner, service));
            simulation.world.machine(node).keptDown = false;
            simulation.boot(node);
            cluster.expect("C2 the clone starts on " + node, 1000, () -> runs(node, WorkerLayout.NETWORK));
        }
        // Its next boot could be a copy, so it joins only after a confirmation.
        simulation.operators.ask(new Verb.ConfirmDown(WorkerLayout.node(8), "test"));
        cluster.advance(1000);
    }

    private boolean runs(NodeId node, String service) {
        return simulation.world.machine(node).running.containsKey(Site.identity(service));
    }

    /** For each service, its node and the operation that started it, so that a restart shows. */
    private SortedMap<String, String> starts() {
        List<String> services = new ArrayList<>(WorkerLayout.services());
        services.addAll(Site.GROUP);
        SortedMap<String, String> starts = new TreeMap<>();
        for (String service : services) {
            Identity identity = Site.identity(service);
            for (NodeId node : simulation.world.places(identity)) {
                starts.put(
                        service + " on " + node,
                        simulation
                                .world
                                .machine(node)
                                .running
                                .get(identity)
                                .since()
                                .toString());
            }
        }
        return starts;
    }
}
