package org.systole.simulator;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.core.controller.PolicyBrain;
import org.systole.core.request.Verb;

/**
 * Takes a {@link Site} through ordinary incidents. The services must return while a fault lasts. The operator then
 * repairs only the hardware: there is no cleanup, no confirmation and no release of the circuit breaker.
 */
final class AvailabilitySimulation {
    private static final int INCIDENTS = 5;

    /** More fencings of running nodes within ten minutes are a fence loop, which the circuit breaker must stop. */
    private static final int FENCINGS_FOR_AGENTS = 2;

    /** After these, another incident may follow before the repair. */
    private static final Set<Incident> FIRST_OF_TWO = EnumSet.of(Incident.POWER_CUT, Incident.REBOOT, Incident.STANDBY);

    private static final List<Incident> SECOND_OF_TWO =
            List.of(Incident.DAEMON_CRASH, Incident.STORAGE_OUTAGE, Incident.FAILED_STOP_WITHOUT_SHUTDOWN);

    final Site site;
    final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    final AvailabilityCheck check;
    final SiteOperator operator;
    private final List<Incident> played = new ArrayList<>();
    private int fencingsForAgents;
    private List<Incident> choices = List.of(Incident.values());

    enum Incident {
        POWER_CUT,
        POWER_CUT_AND_PAUSE,
        POWER_CUT_WITH_DEVICE,
        POWER_CUT_OF_ALL,
        POWER_CUT_IN_MAINTENANCE,
        UNPLUG,
        LINK_CUT,
        SHUTDOWN_DURING_TAKEOVER,
        STAGGERED_RESTART,
        SWITCH_OUTAGE,
        PROCESS_CRASH,
        PAUSE,
        DAEMON_CRASH,
        FAILED_STOP,
        FAILED_STOP_IN_SHUTDOWN_OF_ALL,
        REBOOT,
        REBOOT_OF_ALL,
        TEST_FENCING,
        TEST_FENCING_IN_MAINTENANCE,
        STANDBY,
        JOIN,
        REMOVE,
        STORAGE_OUTAGE,
        SHUTDOWN_WITH_UNMANAGED_GROUP,
        EXECUTOR_CRASH,
        DAEMON_CRASH_WHILE_FENCING_FAILS,
        FAILED_STOP_WITHOUT_SHUTDOWN
    }

    AvailabilitySimulation(long seed) {
        this(Site.of(seed));
    }

    AvailabilitySimulation(Site site) {
        this.site = site;
        simulation = new Simulation(site.options(), PolicyBrain::new, Optional.of(site));
        agenda = simulation.agenda;
        world = simulation.world;
        check = new AvailabilityCheck(simulation, site);
        operator = new SiteOperator(simulation, check);
    }

    /** Plays only the incidents up to this one, so that a seed keeps its meaning when more are added. */
    AvailabilitySimulation upTo(Incident last) {
        choices = choices.subList(0, choices.indexOf(last) + 1);
        return this;
    }

    Simulation.Outcome run() {
        return run(INCIDENTS);
    }

    Simulation.Outcome run(int incidents) {
        OutageCheck outages = new OutageCheck(simulation);
        simulation.log.onCommit = outages::committed;
        check.beginIncident();
        simulation.names().forEach(simulation::boot);
        replicate();
        check.endIncident();
        while (played.size() < incidents && world.violations().isEmpty()) {
            Incident incident = choices.get(agenda.pick(choices.size()));
            NodeId node = simulation.names().get(agenda.pick(simulation.names().size()));
            if (isPossible(incident, node)) {
                played.add(incident);
                simulation.tale("---- " + incident + " " + node);
                check.beginIncident();
                outages.beginIncident(check.active());
                play(incident, node);
                check.expectServices();
                if (FIRST_OF_TWO.contains(incident) && choices.containsAll(SECOND_OF_TWO)) {
                    check.active().ifPresent(active -> playSecond(incident, active));
                }
                operator.repair();
                check.endIncident();
                outages.endIncident(check.active());
            }
        }
        return simulation.outcome();
    }

    /** The circuit breaker delays a fencing that follows a lost node's, and a simulated witness has no drivers. */
    private void playSecond(Incident first, NodeId active) {
        Incident second = SECOND_OF_TWO.get(agenda.pick(SECOND_OF_TWO.size()));
        boolean fences =
                second == Incident.FAILED_STOP_WITHOUT_SHUTDOWN || site.onFail().equals("fence");
        boolean mayFence = first == Incident.STANDBY
                || (first == Incident.REBOOT
                        && simulation.names().size() > 2
                        && !site.has(Site.Feature.WATCHDOG)
                        && !site.has(Site.Feature.WITNESS));
        if (isPossible(second, active) && (mayFence || !fences)) {
            played.add(second);
            simulation.tale("---- and then " + second + " " + active);
            play(second, active);
            check.expectServices();
        }
    }

    List<Incident> played() {
        return List.copyOf(played);
    }

    private void replicate() {
        simulation.log.trickle();
        agenda.after(20, this::replicate);
    }

    /** Leaves out the exceptions that docs/reference/failure-model.md lists. */
    private boolean isPossible(Incident incident, NodeId node) {
        boolean test = incident == Incident.TEST_FENCING || incident == Incident.TEST_FENCING_IN_MAINTENANCE;
        if (test && site.isWitness(node)) {
            return false; // the cluster refuses to fence it
        }
        int nodes = simulation.names().size();
        boolean active = check.active().equals(Optional.of(node));
        boolean fenceable = nodes > 1 && fencingsForAgents < FENCINGS_FOR_AGENTS;
        boolean devices = site.supply() != Options.Supply.WATCHDOG && !site.hasWorkers();
        return switch (incident) {
            case POWER_CUT, POWER_CUT_OF_ALL, PROCESS_CRASH, PAUSE, REBOOT, REBOOT_OF_ALL -> true;
            case UNPLUG, SWITCH_OUTAGE, TEST_FENCING, TEST_FENCING_IN_MAINTENANCE, STANDBY -> nodes > 1;
            case POWER_CUT_IN_MAINTENANCE -> nodes > 1;
            case LINK_CUT, SHUTDOWN_DURING_TAKEOVER, STAGGERED_RESTART -> nodes == 2;
            case POWER_CUT_AND_PAUSE -> nodes == 2 && !site.has(Site.Feature.WATCHDOG);
            case POWER_CUT_WITH_DEVICE -> nodes == 2 && active;
            case DAEMON_CRASH -> active && (fenceable || !site.onFail().equals("fence"));
            case FAILED_STOP, FAILED_STOP_IN_SHUTDOWN_OF_ALL -> active && fenceable;
            case FAILED_STOP_WITHOUT_SHUTDOWN -> active && fenceable;
            case STORAGE_OUTAGE -> active && site.onFail().equals("restart");
            case DAEMON_CRASH_WHILE_FENCING_FAILS -> active
                    && nodes > 2
                    && site.onFail().equals("restart")
                    && !site.has(Site.Feature.THRESHOLD);
            case SHUTDOWN_WITH_UNMANAGED_GROUP -> active && nodes > 1 && site.supply() != Options.Supply.WATCHDOG;
            case EXECUTOR_CRASH -> nodes > 2 && site.supply() != Options.Supply.WATCHDOG && !site.isWitness(node);
            case JOIN -> devices && nodes < simulation.machines().size();
            case REMOVE -> devices && nodes > 1 && !site.has(Site.Feature.WITNESS) && !site.needsDelayOf(node);
        };
    }

    private void play(Incident incident, NodeId node) {
        switch (incident) {
            case POWER_CUT -> operator.cutPower(node);
            case POWER_CUT_AND_PAUSE -> {
                operator.cutPower(peerOf(node));
                check.advance(agenda.pick(8000));
                pause(node);
            }
            case POWER_CUT_WITH_DEVICE -> losePeerAndDevice(node);
            case POWER_CUT_OF_ALL -> simulation.names().forEach(operator::cutPower);
            case UNPLUG -> {
                check.failed.add(node);
                // If only the unplugged one of two nodes may run the services, it is the better survivor.
                check.mayReboot.addAll(simulation.names().size() == 2 ? check.standby : Set.of());
                check.mayReboot.add(node);
                isolate(List.of(node), false);
            }
            case LINK_CUT -> {
                check.mayReboot.addAll(simulation.names());
                isolate(List.of(node), true);
                check.advance(45_000);
            }
            case POWER_CUT_IN_MAINTENANCE -> operator.inMaintenance(() -> {
                operator.cutPower(node);
                check.advance(agenda.pick(20_000));
            });
            case SHUTDOWN_DURING_TAKEOVER -> shutDownDuringTakeover(node);
            case STAGGERED_RESTART -> restartBeforePeer(node);
            case SWITCH_OUTAGE -> switchOutage();
            case PROCESS_CRASH -> {
                check.mayReboot.add(node);
                simulation.killProcess(node);
                agenda.within(2000, 8000, () -> simulation.startProcess(node));
            }
            case PAUSE -> {
                check.mayReboot.add(node);
                pause(node);
            }
            case DAEMON_CRASH -> crashDaemon(node);
            case FAILED_STOP -> failStop(node, List.of(node));
            case FAILED_STOP_IN_SHUTDOWN_OF_ALL -> failStop(node, simulation.names());
            case REBOOT -> operator.shutDown(List.of(node));
            case REBOOT_OF_ALL -> operator.shutDown(simulation.names());
            case TEST_FENCING -> operator.fence(node);
            case TEST_FENCING_IN_MAINTENANCE -> operator.inMaintenance(() -> operator.fence(node));
            case STANDBY -> operator.toggleStandby(check.standby.isEmpty() ? node : check.standby.first());
            case JOIN -> operator.join();
            case REMOVE -> operator.remove(node);
            case STORAGE_OUTAGE -> storageOutage(node);
            case SHUTDOWN_WITH_UNMANAGED_GROUP -> shutDownWithUnmanagedGroup(node);
            case EXECUTOR_CRASH -> crashExecutorDuringReboot(node);
            case DAEMON_CRASH_WHILE_FENCING_FAILS -> losePeerAndDevice(node);
            case FAILED_STOP_WITHOUT_SHUTDOWN -> failStopAfterCrash(node);
        }
    }

    private NodeId peerOf(NodeId node) {
        return simulation.names().stream()
                .filter(other -> !other.equals(node))
                .findFirst()
                .orElseThrow();
    }

    void isolate(List<NodeId> nodes, boolean carrier) {
        for (NodeId node : nodes) {
            world.machine(node).group = 1 + simulation.machines().indexOf(node);
            world.machine(node).carrier = carrier;
        }
        simulation.networkChanged();
    }

    /** The fence devices are behind the same switch. */
    private void switchOutage() {
        if (site.has(Site.Feature.WATCHDOG) && simulation.names().size() > 2) {
            check.mayReboot.addAll(simulation.names());
        }
        simulation.powerSwitch.orElseThrow().reachable = false;
        isolate(simulation.names(), false);
        Optional<NodeId> active = check.active();
        check.advance(5000L + agenda.pick(25_000));
        if (site.graceSeconds() > 0
                && !site.has(Site.Feature.WATCHDOG)
                && !check.active().equals(active)) {
            world.violation("A6 a service stopped within the grace period");
        }
        operator.repair();
    }

    /** As with IPMI, the device fails with its node. The survivor must look after what it runs. */
    private void losePeerAndDevice(NodeId survivor) {
        simulation.powerSwitch.orElseThrow().reachable = false;
        operator.cutPower(peerOf(survivor));
        check.advance(5000);
        if (site.onFail().equals("restart") && !site.has(Site.Feature.THRESHOLD)) {
            crashDaemon(survivor);
        }
        check.expect("A1 the survivor runs its own group", 15_000, () -> check.active()
                .isPresent());
        simulation.powerSwitch.orElseThrow().reachable = true;
    }

    private void shutDownDuringTakeover(NodeId survivor) {
        NodeId peer = peerOf(survivor);
        operator.cutPower(peer);
        check.expect("A1 the failed node is switched off", 0, () -> !world.machine(peer)
                .withheld
                .isEmpty());
        check.advance(agenda.pick(2000));
        operator.shutDown(List.of(survivor));
    }

    /** The peer's machine stays on for longer than {@code initdead}, as when it installs updates. */
    private void restartBeforePeer(NodeId first) {
        NodeId peer = peerOf(first);
        operator.shutDown(List.of(peer));
        operator.shutDown(List.of(first));
        world.machine(first).keptDown = false;
        simulation.boot(first);
        int commands = simulation.powerSwitch.orElseThrow().offCommands;
        check.advance(60_000);
        if (simulation.powerSwitch.orElseThrow().offCommands > commands) {
            world.violation("A4 " + peer + " was fenced after a clean shutdown");
        }
    }

    private void pause(NodeId node) {
        Optional.ofNullable(simulation.processes().get(node)).ifPresent(process -> {
            process.pause();
            agenda.after(Watchdogs.DEADTIME, simulation::networkChanged);
            check.advance(4000L + agenda.pick(4000));
            process.resume();
            simulation.networkChanged();
        });
    }

    private void crashDaemon(NodeId node) {
        check.agentFails(node);
        world.stop(node, Site.identity("daemon"));
        if (site.onFail().equals("fence")) {
            fencingsForAgents++;
            check.mayReboot.add(node);
        }
    }

    private void storageOutage(NodeId active) {
        simulation.names().forEach(check::agentFails);
        world.machines().values().forEach(machine -> machine.startsFail = true);
        crashDaemon(active);
        check.advance(5000L + agenda.pick(40_000));
        world.machines().values().forEach(machine -> machine.startsFail = false);
    }

    /** The machine is switched off after the shutdown, so the group must be recovered when it is managed again. */
    private void shutDownWithUnmanagedGroup(NodeId node) {
        operator.setManaged(false);
        int commands = simulation.powerSwitch.orElseThrow().offCommands;
        operator.shutDown(List.of(node));
        check.advance(40_000);
        if (simulation.powerSwitch.orElseThrow().offCommands > commands) {
            world.violation("A4 " + node + " was fenced for an unmanaged resource");
        }
        operator.setManaged(true);
    }

    /** The executor's process ends while its target is off. */
    private void crashExecutorDuringReboot(NodeId target) {
        check.mayReboot.addAll(simulation.names());
        simulation.operators.ask(new Verb.Fence(target, "reboot", "test", "operator"));
        check.expect("A5 the target is switched off", 0, () -> !world.machine(target).power);
        // There is none if the target's watchdog was faster.
        Optional<NodeId> executor = simulation.powerSwitch.orElseThrow().lastExecutor;
        check.advance(agenda.pick(5000));
        executor.ifPresent(node -> {
            simulation.killProcess(node);
            agenda.within(2000, 8000, () -> simulation.startProcess(node));
        });
    }

    private void failStopAfterCrash(NodeId node) {
        int boot = world.machine(node).boot;
        fencingsForAgents++;
        check.mayReboot.add(node);
        check.agentFails(node);
        world.machine(node).stopsFail = true;
        world.stop(node, Site.identity("daemon"));
        check.expect("A5 the reboot is finished", 0, () -> world.machine(node).boot > boot);
    }

    private void failStop(NodeId node, List<NodeId> leaving) {
        fencingsForAgents++;
        check.agentFails(node);
        world.machine(node).stopsFail = true;
        operator.shutDown(leaving);
    }
}
