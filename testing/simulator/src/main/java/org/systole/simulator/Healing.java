package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.core.request.Verb;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.NodeRecord;
import org.systole.simulator.Options.Check;

/**
 * The end of a simulation: nothing fails any more, operators put right what they can, and the cluster has to come back
 * within the time it is given. Then one service fails, and its recovery is counted; and somebody starts one by hand.
 */
final class Healing {
    private static final long BETWEEN_LOOKS = 1000;

    private final Simulation simulation;
    private final Agenda agenda;
    private final Options options;
    private final Homecoming homecoming;
    private long lastLook;
    private long lastCleanUp;
    private long lastTrickle;
    private int lastSize;
    private boolean back;

    Healing(Simulation simulation) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.options = simulation.options;
        this.homecoming = new Homecoming(simulation);
    }

    void run() {
        heal();
        if (!comesBackWithin(options.quietMillis())) {
            return;
        }
        back = true;
        if (options.checks(Check.ONE_RECOVERY)) {
            Drill drill = new Drill(simulation);
            drill.begin();
            if (comesBackWithin(options.quietMillis())) {
                drill.judge();
                drill.startByHand();
                comesBackWithin(options.quietMillis());
            }
        }
        if (options.checks(Check.SITE) && simulation.world.violations().isEmpty()) {
            SiteStop site = new SiteStop(simulation);
            if (site.end()) {
                site.start();
                if (comesBackWithin(options.quietMillis())) {
                    site.judgeStart();
                }
            }
        }
    }

    private void heal() {
        simulation.tale("---- healing");
        simulation.names().forEach(n -> {
            simulation.world.machine(n).group = 0;
            simulation.world.machine(n).clockOff = 0;
            simulation.deploy(n, true);
            SimulatedNode process = simulation.processes().get(n);
            if (process != null && process.paused) {
                process.resume();
            }
            simulation.boot(n);
        });
        simulation.networkChanged();
        for (long at = 8000; at < options.quietMillis() / 2; at += 8000) {
            agenda.after(at, this::cleanUp);
        }
    }

    private void cleanUp() {
        if (back) {
            return;
        }
        lastCleanUp = agenda.now();
        simulation.releaseBrake();
        simulation.watchdogs.ifPresent(Watchdogs::lendAHand);
        Changes.services(simulation.log.committed().configuration())
                .forEach(s -> simulation.operators.ask(
                        new Verb.CleanUp(new ResourceId(s.id()), Optional.empty(), "simulator")));
        rebootRefusedWorkers();
        simulation.names().forEach(simulation::startProcess);
    }

    /** The manual's remedy for a worker whose fence device has wrongly reported it as off. */
    private void rebootRefusedWorkers() {
        for (SimulatedNode process : List.copyOf(simulation.processes().values())) {
            if (DuplicateMachines.isUncontrolled(simulation.log.committed(), process.node, process.incarnation())) {
                simulation.powerCut(process.node);
                simulation.boot(process.node);
            }
        }
    }

    /** Whether all is as it should be in time; what is not then is a violation. */
    private boolean comesBackWithin(long millis) {
        long until = agenda.now() + millis;
        while (agenda.now() < until && simulation.world.violations().isEmpty() && agenda.step()) {
            trickle();
            if (agenda.now() - lastLook >= BETWEEN_LOOKS && isBack()) {
                return true;
            }
        }
        if (simulation.world.violations().isEmpty()) {
            List<String> missing = homecoming.missing();
            missing.forEach(simulation.world::violation);
            if (missing.isEmpty()) {
                simulation.world.violation("L6 the log goes on growing: " + simulation.log.newest());
            }
        }
        return false;
    }

    /** Now and then: whether the cluster has come back already, so that the rest of the quiet time can be spared. */
    private boolean isBack() {
        lastLook = agenda.now();
        boolean still = simulation.log.size() == lastSize;
        lastSize = simulation.log.size();
        if (!options.habits().isEmpty()) {
            simulation.operators.correct();
        }
        boolean all = simulation.processes().size() == simulation.names().size()
                && simulation.log.committed().nodes().values().stream().noneMatch(NodeRecord::draining);
        // A clean-up that is not in the log yet would erase the history under the drill.
        boolean cleaningUp = agenda.now() - lastCleanUp < BETWEEN_LOOKS;
        boolean calm = still && all && !cleaningUp && !homecoming.isBusy();
        return (calm || !options.checks(Check.CALM)) && homecoming.missing().isEmpty();
    }

    private void trickle() {
        if (agenda.now() - lastTrickle > 50) {
            lastTrickle = agenda.now();
            simulation.log.trickle();
        }
    }
}
