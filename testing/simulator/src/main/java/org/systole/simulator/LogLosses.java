package org.systole.simulator;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.BackupState;

/**
 * Replaces the Raft log of a simulated cluster while its services run: by an older backup, by rebuilt voters, or by the
 * log of the last voter. The operator does not wait in maintenance mode.
 */
final class LogLosses {
    private final Simulation simulation;
    private final Agenda agenda;
    private final boolean forgetful;
    private Element backup;
    int losses;

    /** @param forgetful whether nodes have no records of their own and added workers count as idle, as in 0.2.0 */
    LogLosses(Simulation simulation, boolean forgetful) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.forgetful = forgetful;
    }

    void begin() {
        agenda.within(3000, 6000, this::next);
    }

    private void next() {
        if (!simulation.troubled()) {
            return;
        }
        ClusterState state = simulation.log.committed();
        if (haveAllJoined(state)) {
            if (backup == null) {
                backup = state.configurationDocument().and(BackupState.of(state));
            } else if (agenda.chance(0.4)) {
                lose(state);
            }
        }
        agenda.within(1000, 5000, this::next);
    }

    private boolean haveAllJoined(ClusterState state) {
        return state.nodes().size() == simulation.options.nodes()
                && state.nodes().values().stream()
                        .allMatch(node -> node.incarnation().isPresent());
    }

    private void lose(ClusterState state) {
        int kind = simulation.options.hasWorkers() ? agenda.pick(3) : 0;
        List<NodeId> voters = state.fullMembers();
        if (kind == 0) {
            replace("the voters are restored from a backup", voters, backup);
        } else if (kind == 1 && runsWithinScopes(state)) {
            rebuild(state);
        } else if (kind == 2) {
            giveUp(voters);
        }
    }

    /** Rebuilt voters take the operator's configuration for true. */
    private boolean runsWithinScopes(ClusterState state) {
        return simulation.world.machines().values().stream()
                .allMatch(machine -> machine.records.keySet().stream()
                        .allMatch(resource -> state.scopeOf(resource).test(machine.node)));
    }

    private void rebuild(ClusterState state) {
        Element cib = state.configurationDocument();
        replace("the voters are rebuilt", state.fullMembers(), cib);
        if (forgetful) {
            state.roll()
                    .workers()
                    .forEach(worker -> agenda.after(
                            4000,
                            () -> simulation.operators.ask(new Verb.ConfirmDown(worker, "assumed by worker add"))));
        }
    }

    private void replace(String what, List<NodeId> voters, Element cib) {
        announce(what);
        for (NodeId voter : voters) {
            simulation.killProcess(voter);
            if (agenda.chance(0.5)) {
                simulation.powerCut(voter);
            }
            agenda.within(100, 2000, () -> simulation.boot(voter));
        }
        simulation.seed = cib;
        simulation.log.truncate(0, voters);
    }

    private void giveUp(List<NodeId> voters) {
        NodeId survivor = voters.get(agenda.pick(voters.size()));
        SimulatedNode process = simulation.processes().get(survivor);
        if (process == null
                || !haveAllJoined(process.controller().state())
                || process.controller().votes().expected() != voters.size()) {
            return;
        }
        announce("all voters but " + survivor + " are given up");
        for (NodeId voter : voters) {
            if (!voter.equals(survivor)) {
                simulation.powerCut(voter);
                agenda.within(5000, 15_000, () -> simulation.boot(voter));
            }
        }
        simulation.log.outlive(survivor);
    }

    private void announce(String what) {
        losses++;
        simulation.tale("---- " + what);
        simulation.logReplaced();
        if (forgetful) {
            simulation.world.machines().values().forEach(machine -> machine.records.clear());
        }
    }
}
