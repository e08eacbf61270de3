package org.systole.simulator;

import java.util.List;
import org.systole.api.model.NodeId;

/** After ordinary incidents, takes a site with workers through a failure that only such sites have. */
final class WorkerSimulation {
    private final AvailabilitySimulation history;
    private final Simulation simulation;
    private final AvailabilityCheck check;
    private final List<NodeId> voters;
    private final List<NodeId> workers;

    WorkerSimulation(long seed) {
        history = new AvailabilitySimulation(Site.of(seed).withWorkers());
        simulation = history.simulation;
        check = history.check;
        voters = simulation.names().subList(0, WorkerLayout.VOTERS);
        workers = simulation.names().subList(WorkerLayout.VOTERS, WorkerLayout.NODES);
    }

    Simulation.Outcome run() {
        history.run(2);
        check.beginIncident();
        int incident = simulation.agenda.pick(6);
        simulation.tale("---- worker incident " + incident);
        switch (incident) {
            case 0 -> withoutInterruption(() -> simulation.log.leader().ifPresent(history.operator::cutPower));
            case 1 -> withoutInterruption(() -> voters.forEach(history.operator::cutPower));
            case 2 -> withoutInterruption(() -> history.isolate(workers, true));
            case 3 -> crashDaemonWithoutVoters();
            case 4 -> withoutInterruption(() -> history.operator.shutDown(voters));
            default -> failOverBesideUnfenceableWorker();
        }
        return simulation.outcome();
    }

    private void withoutInterruption(Runnable fault) {
        String before = servicesOnWorkers();
        fault.run();
        check.advance(45_000);
        for (NodeId worker : workers) {
            simulation.world.machine(worker).group = 0;
            simulation.networkChanged();
            check.advance(simulation.agenda.pick(5000));
        }
        history.operator.repair();
        check.endIncident();
        if (!servicesOnWorkers().equals(before)) {
            simulation.world.violation(
                    "W1 a service on a worker was interrupted: " + before + " became " + servicesOnWorkers());
        }
    }

    /** Includes the operation that started each service, so a restart shows. */
    private String servicesOnWorkers() {
        return workers.stream()
                .map(worker -> simulation.world.machine(worker).running)
                .toList()
                .toString();
    }

    private void crashDaemonWithoutVoters() {
        voters.forEach(history.operator::cutPower);
        check.advance(5000);
        check.active()
                .filter(node -> history.site.onFail().equals("restart") && !history.site.has(Site.Feature.THRESHOLD))
                .ifPresent(node -> {
                    check.agentFails(node);
                    simulation.world.stop(node, Site.identity("daemon"));
                    check.expect(
                            "W2 a worker restarts its failed service without the voters", 10_000, () -> check.active()
                                    .isPresent());
                });
        history.operator.repair();
        check.endIncident();
    }

    private void failOverBesideUnfenceableWorker() {
        NodeId unfenceable = WorkerLayout.node(6);
        SiteChanges changes = new SiteChanges(history);
        Configurations.devices(simulation.options).forEach(device -> changes.omitHost(device, unfenceable));
        history.isolate(List.of(unfenceable), true);
        check.advance(10_000);
        check.active().ifPresent(history.operator::cutPower);
        check.expectServices();
    }
}
