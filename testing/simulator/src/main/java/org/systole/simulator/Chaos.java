package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.core.request.Verb;

/** What befalls a simulated cluster, one fault after the other. */
final class Chaos {
    private final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    private boolean over;
    private int colours;

    Chaos(Simulation simulation) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.world = simulation.world;
    }

    void end() {
        over = true;
    }

    void strike() {
        if (over) {
            return;
        }
        if (simulation.options.hindersMigrations() && agenda.chance(0.8)) {
            prefer();
            agenda.within(100, 1200, this::strike);
            return;
        }
        NodeId victim = simulation.names().get(agenda.pick(simulation.names().size()));
        if (simulation.watchdogs.isPresent() && agenda.chance(0.4)) {
            tryWatchdogs(simulation.watchdogs.get(), victim);
            return;
        }
        note(victim);
        if (agenda.chance(0.15)) {
            simulation.releaseBrake();
        }
        simulation.operators.act();
        if (simulation.options.hasWorkers() && agenda.chance(0.3)) {
            change(WorkerLayout.scope(
                    List.of("g0", "g1", "v0").get(agenda.pick(3)),
                    agenda.pick(2),
                    1 + agenda.pick(simulation.options.nodes())));
        }
        if (simulation.options.hasChassis() && agenda.chance(0.3)) {
            failChassis(WorkerLayout.chassis(agenda.pick(WorkerLayout.CHASSIS)));
        }
        switch (agenda.pick(19)) {
            case 0, 1 -> {
                simulation.powerCut(victim);
                agenda.within(500, 8000, () -> simulation.boot(victim));
            }
            case 2 -> {
                simulation.killProcess(victim);
                agenda.within(100, 4000, () -> simulation.startProcess(victim));
            }
            case 3, 4 -> pause(victim);
            case 5, 6, 7 -> split();
            case 8, 9 -> mend();
            case 10, 11 -> {
                simulation.deploy(victim, false);
                agenda.within(300, 5000, () -> simulation.deploy(victim, true));
            }
            case 12 -> paint();
            case 13, 14, 15, 16 -> prefer();
            case 17 -> ask(new Verb.Fence(victim, "reboot", "simulated request", "simulator"));
            default ->
                ask(
                        agenda.chance(0.5)
                                ? new Verb.Drain(victim, "simulator")
                                : new Verb.CleanUp(
                                        new org.systole.api.model.ResourceId("g0a"), Optional.empty(), "simulator"));
        }
        // Two nodes survive only one fault at a time.
        agenda.within(
                100,
                simulation.options.nodes() == 2 ? 9000 : simulation.options.hasWorkers() ? 4000 : 1200,
                this::strike);
    }

    private void failChassis(List<NodeId> workers) {
        boolean power = agenda.chance(0.6);
        simulation.tale("the chassis of " + workers + " loses its " + (power ? "power" : "network"));
        for (NodeId worker : workers) {
            if (power) {
                simulation.powerCut(worker);
                agenda.within(3000, 20_000, () -> simulation.boot(worker));
            } else {
                world.machine(worker).group = 2;
            }
        }
        simulation.networkChanged();
    }

    /** What only matters to watchdogs; often nothing more happens for as long as the others wait for one. */
    private void tryWatchdogs(Watchdogs watchdogs, NodeId victim) {
        switch (agenda.pick(6)) {
            case 0 -> watchdogs.mute(victim);
            case 1 -> watchdogs.countOn(agenda.chance(0.6));
            case 2 -> watchdogs.lendAHand();
            default -> mend();
        }
        agenda.within(100, agenda.chance(0.5) ? 1200 : 40_000, this::strike);
    }

    /** What may befall a migration: its target is lost or fenced, its source, or who decides about both. */
    void hinder(NodeId from, NodeId to) {
        if (over) {
            return;
        }
        switch (simulation.options.hindersMigrations() ? 0 : agenda.pick(6)) {
            case 0, 1 -> {
                simulation.powerCut(to);
                agenda.within(100, 1500, () -> simulation.boot(to));
            }
            case 2 -> ask(new Verb.Fence(to, "reboot", "simulated request", "simulator"));
            case 3 -> ask(new Verb.Fence(from, "reboot", "simulated request", "simulator"));
            case 4 ->
                simulation.log.leader().ifPresent(leader -> {
                    simulation.killProcess(leader);
                    agenda.within(100, 4000, () -> simulation.startProcess(leader));
                });
            default -> split();
        }
    }

    /** Counts whether the coming fault meets a situation that matters. */
    private void note(NodeId victim) {
        boolean operating = world.machines().values().stream().anyMatch(m -> !m.operating.isEmpty());
        if (operating && simulation.log.leader().filter(victim::equals).isPresent()) {
            simulation.coverage.leaderLossDuringOperation++;
        }
    }

    private void pause(NodeId victim) {
        SimulatedNode process = simulation.processes().get(victim);
        if (process != null && !process.paused) {
            simulation.tale(victim + " stops for a while");
            process.pause();
            agenda.after(1000, simulation::networkChanged);
            agenda.within(200, 6000, () -> {
                process.resume();
                simulation.networkChanged();
            });
        }
    }

    private void split() {
        if (!simulation.log.committed().fencings().isEmpty()) {
            simulation.coverage.partitionDuringFencing++;
        }
        List<NodeId> names = simulation.names();
        int side = 1 + agenda.pick(names.size() - 1);
        int first = agenda.pick(names.size());
        for (int i = 0; i < names.size(); i++) {
            int place = (i + first) % names.size();
            world.machine(names.get(place)).group = i < side ? 0 : 1;
        }
        int majority = names.size() / 2 + 1;
        names.stream()
                .filter(n -> (world.machine(n).group == 0 ? side : names.size() - side) < majority)
                .forEach(n -> simulation.causes.add(n, "it was cut off"));
        simulation.tale("the network splits: "
                + names.stream().map(n -> n + "=" + world.machine(n).group).toList());
        simulation.networkChanged();
    }

    private void mend() {
        simulation.names().forEach(n -> world.machine(n).group = 0);
        simulation.tale("the network is whole");
        simulation.networkChanged();
    }

    /** An operator changes a parameter that its service takes up while it runs. */
    private void paint() {
        List<String> services = Configurations.services(simulation.options);
        change(Configurations.colour(services.get(agenda.pick(services.size())), String.valueOf(++colours)));
    }

    /** An operator would rather have a service that migrates somewhere else. */
    void prefer() {
        int node = 1 + agenda.pick(simulation.names().size());
        List<String> travellers = Configurations.travellers(simulation.options);
        change(Configurations.home(travellers.get(agenda.pick(travellers.size())), node, 1000));
    }

    private void change(String element) {
        simulation.operators.change(CibRequest.Operation.MODIFY, Changes.xml(element));
    }

    private void ask(Verb verb) {
        simulation.operators.ask(verb);
    }
}
