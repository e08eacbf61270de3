package org.systole.simulator;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.core.controller.event.Event;
import org.systole.core.settings.WatchdogSettings;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.simulator.Options.Bug;

/**
 * Machines that nobody can switch off: each resets itself when its watchdog is not fed, and the others wait for that.
 * S17: nothing runs on a machine in a boot that is taken for ended.
 */
final class Watchdogs {
    static final long DEADTIME = 3000;

    private static final long LOOK = 100;

    private final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    private final Duration timeout;
    private final SortedMap<NodeId, Meal> meals = new TreeMap<>();

    /** Who fed a running watchdog last, and when. */
    private record Meal(SimulatedNode from, long at) {}

    Watchdogs(Simulation simulation) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.world = simulation.world;
        this.timeout = Duration.ofSeconds(Math.floorMod(simulation.options.seed(), 5L) == 0 ? 3 : 10);
    }

    void feed(SimulatedNode process) {
        boolean opens = !isOpen(process);
        Meal meal = new Meal(process, agenda.now());
        meals.put(process.node, meal);
        agenda.after(timeout.toMillis(), () -> {
            if (meals.remove(process.node, meal)) {
                reset(process.node);
            }
        });
        if (opens) {
            agenda.after(1, () -> simulation.speak(process.node));
        }
    }

    private boolean isOpen(SimulatedNode process) {
        return meals.containsKey(process.node) && meals.get(process.node).from() == process;
    }

    private void reset(NodeId node) {
        simulation.tale("the watchdog of " + node + " resets it");
        simulation.powerCut(node);
        agenda.within(300, 30_000, () -> simulation.boot(node));
    }

    /** A process that leaves in order stops what it has opened; one that is killed does not. */
    void left(SimulatedNode process) {
        if (isOpen(process)) {
            meals.remove(process.node);
        }
    }

    void powerLost(NodeId node) {
        meals.remove(node);
    }

    /** What a process says of its watchdog. */
    List<String> words(SimulatedNode process) {
        Duration needed = new WatchdogSettings(null, timeout, false).certainlyOff(Duration.ofMillis(DEADTIME));
        Duration said = simulation.options.has(Bug.WAIT_FOR_TIMEOUT_ONLY) ? timeout : needed;
        return isOpen(process)
                ? List.of(
                        Capabilities.WATCHDOG + said.toMillis(),
                        Capabilities.WATCHDOG_BOOT + process.incarnation().boot())
                : List.of();
    }

    /** The executor waits as long as it is told, and has to have a majority all the while. */
    void await(SimulatedNode executor, Fencing attempt) {
        simulation.coverage.fencings++;
        look(executor, attempt, agenda.now() + attempt.order().timeoutMillis());
    }

    private void look(SimulatedNode executor, Fencing attempt, long until) {
        ClusterState state = executor.controller().state();
        Fencing pending = state.fencings().get(attempt.target());
        boolean wanted = executor.controller().quorate()
                && pending != null
                && pending.id().equals(attempt.id())
                && state.node(attempt.target()).incarnation().equals(attempt.incarnation());
        if (!wanted) {
            executor.fenced(attempt, Fencing.Outcome.FAILED, "not waited for to the end");
        } else if (agenda.now() >= until) {
            executor.fenced(attempt, Fencing.Outcome.CONFIRMED, "its watchdog has reset it");
        } else if (executor.alive) {
            agenda.after(LOOK, () -> look(executor, attempt, until));
        }
    }

    /** S17, after every event. */
    void check() {
        for (NodeId node : simulation.names()) {
            World.Machine machine = world.machine(node);
            String ended = simulation.log.committed().node(node).barredBoot();
            if (ended.equals(machine.bootId()) && !machine.running.isEmpty()) {
                world.violation("S17 " + node + " is taken for off, and runs " + machine.running.keySet());
            }
        }
    }

    /** Nobody hears it any more. Its view stands still, and all it gets are signs that the others have another. */
    void mute(NodeId node) {
        simulation.tale("nobody hears " + node);
        world.machine(node).group = -1 - simulation.machines().indexOf(node);
        simulation.networkChanged();
        agenda.within(500, DEADTIME + 1000, () -> doubt(node));
    }

    private void doubt(NodeId node) {
        SimulatedNode process = simulation.processes().get(node);
        if (process != null && world.machine(node).isMute() && !simulation.options.has(Bug.TRUST_THE_VIEW)) {
            TreeSet<NodeId> others = new TreeSet<>(simulation.names());
            others.remove(node);
            process.tell(new Event.OutOfTouch(others));
            agenda.after(1000, () -> doubt(node));
        }
    }

    /** An operator has the nodes count on each other's watchdogs, or no longer. */
    void countOn(boolean wanted) {
        simulation.operators.change(CibRequest.Operation.MODIFY, Changes.xml(Configurations.watchdogTimeout(wanted)));
    }

    /** An operator has watchdogs counted on, and resets machines that are to be fenced and have none running. */
    void lendAHand() {
        countOn(true);
        simulation.names().stream()
                .filter(node -> !meals.containsKey(node) && world.machine(node).power)
                .filter(node -> !simulation.log.committed().node(node).online())
                .filter(node -> simulation.processes().containsKey(node))
                .filter(node -> simulation.processes().get(node).controller().quorate())
                .forEach(node -> {
                    simulation.tale("an operator resets " + node);
                    simulation.powerCut(node);
                    simulation.boot(node);
                });
    }
}
