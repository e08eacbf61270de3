package org.systole.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.NodeController;
import org.systole.core.model.Problem;
import org.systole.core.request.Verb;
import org.systole.core.state.CibRendering;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.status.StatusModel;
import org.systole.core.status.StatusModel.Forecast;
import org.systole.policy.state.ClusterReports;
import org.systole.simulator.SiteChanges.Change;

/** Reads the status after a random history, cuts the power of one node, and compares the machines with the forecast. */
final class ReadinessSimulation {
    private final AvailabilitySimulation history;
    private final Simulation simulation;
    private final SiteChanges changes;

    /** The code of the obstacle, or what was forecast otherwise. */
    private String forecastKind = "";

    ReadinessSimulation(long seed) {
        this(Site.of(seed));
    }

    ReadinessSimulation(Site site) {
        history = new AvailabilitySimulation(site);
        simulation = history.simulation;
        changes = new SiteChanges(history);
    }

    /** See {@link AvailabilitySimulation#upTo}. */
    ReadinessSimulation upTo(AvailabilitySimulation.Incident last) {
        history.upTo(last);
        return this;
    }

    Simulation.Outcome run() {
        history.run(simulation.agenda.pick(3));
        Set<Change> chosen = EnumSet.allOf(Change.class);
        chosen.removeIf(change ->
                !simulation.agenda.chance(change == Change.ADD_SERVICES ? 0.7 : change == Change.PIN ? 0.2 : 0.07));
        if (chosen.contains(Change.UNMANAGE) || chosen.contains(Change.CRASH_DAEMON)) {
            chosen.remove(Change.SHUT_DOWN);
        }
        for (Change change : chosen) {
            changes.apply(change);
            history.check.advance(change == Change.CRASH_DAEMON ? 60_000 : 15_000);
        }
        if (history.site.hasChassis() && simulation.agenda.chance(0.6)) {
            changes.loseUnfenceable(changes.pick(WorkerLayout.chassis(simulation.agenda.pick(WorkerLayout.CHASSIS))));
        }
        simulation.operators.ask(new Verb.ProveDevices("test")); // stands for the hourly device check
        history.check.advance(40_000);
        if (simulation.world.violations().isEmpty() && !simulation.processes().isEmpty()) {
            failOneNode();
        }
        return simulation.outcome();
    }

    String forecastKind() {
        return forecastKind;
    }

    private StatusModel status() {
        NodeController node = simulation.processes().get(changes.runningNode()).controller();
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
        NodeId victim = history.check
                .active()
                .filter(active -> simulation.agenda.chance(0.5))
                .orElseGet(changes::runningNode);
        StatusModel status = status();
        Forecast forecast = status.ifLost(victim.value());
        SortedMap<String, List<String>> before = places();
        forecastKind = forecast.obstacle()
                .map(problem -> problem.code().key())
                .orElse(forecast.survived() ? "survived" : "no target");
        simulation.tale("---- loss of " + victim + " from " + before + ": " + forecast);
        require(
                forecast.survived()
                        || simulation.names().size() == 1
                        || !status.healthWithForecasts().problems().isEmpty(),
                "R1 HEALTHY promises a failover");
        history.operator.cutPower(victim);
        if (forecast.obstacle().isPresent()) {
            expectNoFailover(victim, forecast.obstacle().get(), before);
            return;
        }
        long cut = simulation.agenda.now();
        // A worker is fenced only if that lets something start, which R3 checks.
        if (!simulation.isWorker(victim) || forecast.survived()) {
            history.check.expect("R2 the node is fenced", 0, () -> isDown(victim));
            require(
                    simulation.agenda.now() - cut <= promisedMillis(forecast),
                    "R2 the node is fenced in the forecast time");
        }
        before.values().removeIf(List::isEmpty);
        before.replaceAll((id, nodes) -> forecast.destinations().getOrDefault(id, nodes));
        // The forecast does not count on a target where the group has failed, but a retry there may succeed.
        if (forecast.lostServices().contains("web") && hasGroupFailedElsewhere(status, victim)) {
            before.keySet().removeAll(forecast.lostServices());
        }
        history.check.expect("R3 the services run as forecast " + before, 20_000, () -> places().entrySet()
                .containsAll(before.entrySet()));
    }

    private static boolean hasGroupFailedElsewhere(StatusModel status, NodeId victim) {
        return status.report().failures().stream()
                .anyMatch(failure -> Site.GROUP.contains(failure.resource())
                        && !failure.node().equals(victim.value()));
    }

    private static long promisedMillis(Forecast forecast) {
        return Pattern.compile("(\\d+) s")
                .matcher(forecast.method())
                .results()
                .mapToLong(time -> 1000 * Long.parseLong(time.group(1)))
                .sum();
    }

    private void expectNoFailover(NodeId victim, Problem obstacle, SortedMap<String, List<String>> before) {
        history.check.advance(AvailabilityCheck.BOUND_MILLIS);
        SortedMap<String, List<String>> after = places();
        before.forEach((service, nodes) -> require(
                !nodes.contains(victim.value()) || after.get(service).isEmpty(),
                "R4 " + service + " is not recovered"));
        boolean quorum = simulation.processes().values().stream()
                .anyMatch(process -> process.controller().quorate());
        boolean reasonHolds =
                switch (obstacle.code()) {
                    case NO_QUORUM, FAILOVER_NO_QUORUM, TWO_NODE -> !quorum;
                    case MAINTENANCE -> obstacle.subject().isEmpty()
                            ? simulation.log.committed().options().maintenance()
                            : !isDown(victim);
                    case NODE_UNCLEAN -> !isDown(new NodeId(obstacle.subject()));
                    case FAILOVER_NO_FENCING -> !isDown(victim)
                            && (quorum || simulation.names().size() == 2);
                    default -> false;
                };
        require(reasonHolds, "R5 the reason is true: " + obstacle.cause());
    }

    private boolean isDown(NodeId node) {
        return simulation.log.committed().node(node).life() == Life.DOWN;
    }

    /** From the machines: where each service runs completely, and where the clone is promoted. */
    private SortedMap<String, List<String>> places() {
        SortedMap<String, List<String>> places = new TreeMap<>();
        places.put(
                "web",
                nodes(machine -> Site.GROUP.stream().map(Site::identity).allMatch(machine.running.keySet()::contains)));
        places.put(Site.NEIGHBOR, nodes(machine -> machine.running.containsKey(Site.identity(Site.NEIGHBOR))));
        places.put("p", nodes(machine -> !machine.promoted.isEmpty()));
        Stream.concat(changes.services.stream(), WorkerLayout.services().stream())
                .forEach(id -> places.put(id, nodes(machine -> machine.running.containsKey(Site.identity(id)))));
        return places;
    }

    private List<String> nodes(Predicate<World.Machine> runs) {
        return simulation.world.machines().values().stream()
                .filter(runs)
                .map(machine -> machine.node.value())
                .toList();
    }

    private void require(boolean holds, String rule) {
        if (!holds) {
            simulation.world.violation(rule);
        }
    }
}
