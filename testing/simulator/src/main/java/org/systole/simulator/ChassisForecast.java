package org.systole.simulator;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.NodeController;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.status.StatusModel;
import org.systole.core.status.StatusModel.Forecast;
import org.systole.policy.state.ClusterReports;

/** Reads the status of a site with chassis, cuts the power of one node, and compares the machines with the forecast. */
final class ChassisForecast {
    private final ChassisCluster cluster;
    private final Simulation simulation;

    ChassisForecast(long seed) {
        cluster = new ChassisCluster(seed);
        simulation = cluster.simulation;
    }

    Simulation.Outcome run() {
        cluster.start();
        if (simulation.agenda.chance(0.6)) {
            cluster.loseUnfenceable(pick(WorkerLayout.chassis(simulation.agenda.pick(WorkerLayout.CHASSIS))));
        }
        simulation.operators.ask(new Verb.ProveDevices("test")); // stands for the hourly device check
        cluster.advance(40_000);
        if (simulation.world.violations().isEmpty()) {
            failOneNode();
        }
        return simulation.outcome();
    }

    private NodeId pick(Collection<NodeId> nodes) {
        return List.copyOf(nodes).get(simulation.agenda.pick(nodes.size()));
    }

    private StatusModel status() {
        NodeController node = simulation
                .processes()
                .get(pick(simulation.processes().keySet()))
                .controller();
        ClusterState state = node.state();
        StatusModel.Input input = new StatusModel.Input(
                CibRendering.cib(node.displayedState(), node.quorate()),
                state.evaluationTime(node.time()),
                node.votes(),
                simulation.processes().values().stream()
                        .flatMap(process -> process.controller().problems().stream())
                        .toList(),
                new TreeMap<>(),
                Optional.of(() -> new FailoverReadiness(state, node.view(), node.time())));
        ClusterReport.Surroundings surroundings = new ClusterReport.Surroundings("systole", "", agent -> "", List.of());
        return new StatusModel(input, ClusterReports.of(input.cib(), surroundings, input.time()));
    }

    private void failOneNode() {
        SortedMap<String, List<String>> places = cluster.places();
        NodeId victim = places.get("web").stream()
                .map(NodeId::new)
                .findFirst()
                .filter(active -> simulation.agenda.chance(0.5))
                .orElseGet(() -> pick(simulation.processes().keySet()));
        StatusModel status = status();
        Forecast forecast = status.ifLost(victim.value());
        simulation.tale("---- loss of " + victim + " from " + places + ": " + forecast);
        // A forecast that depends on future promotion scores says so, and is no problem. R3 still judges it.
        boolean recovers = forecast.survived()
                || (forecast.unknown().isPresent() && forecast.lostServices().isEmpty());
        require(recovers || !status.healthWithForecasts().problems().isEmpty(), "R1 HEALTHY promises a failover");
        require(forecast.obstacle().isEmpty(), "R4 a worker that cannot be fenced hinders no other failover");
        cluster.cutPower(victim);
        long cut = simulation.agenda.now();
        // A worker is fenced only if that lets something start, which R3 checks.
        if (!simulation.isWorker(victim) || recovers) {
            cluster.expect(
                    "R2 the node is fenced",
                    0,
                    () -> simulation.log.committed().node(victim).life() == Life.DOWN);
            require(
                    simulation.agenda.now() - cut <= promisedMillis(forecast),
                    "R2 the node is fenced in the forecast time");
        }
        places.values().removeIf(List::isEmpty);
        places.replaceAll((id, nodes) -> forecast.destinations().getOrDefault(id, nodes));
        cluster.expect(
                "R3 the services run as forecast " + places,
                20_000,
                () -> cluster.places().entrySet().containsAll(places.entrySet()));
    }

    private static long promisedMillis(Forecast forecast) {
        return Pattern.compile("(\\d+) s")
                .matcher(forecast.method())
                .results()
                .mapToLong(time -> 1000 * Long.parseLong(time.group(1)))
                .sum();
    }

    private void require(boolean holds, String rule) {
        if (!holds) {
            simulation.world.violation(rule);
        }
    }
}
