package org.systole.simulator;

import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;

/**
 * Another machine boots under the name of a node. Once both have been heard together, it enters the views whenever the
 * real machine is absent. S19: it never becomes the member.
 */
final class SecondMachine {
    private static final Incarnation INCARNATION = new Incarnation("second", "second-boot", 1);
    /** In this time, a quiet cluster has noticed both machines. */
    private static final int SECONDS_TOGETHER = 9;

    private final Simulation simulation;
    private final Agenda agenda;
    private final boolean unnoticed;
    private final NodeId name;
    private Incarnation member;
    private int secondsTogether;
    private boolean switchedOff;
    boolean competed;

    /** @param unnoticed whether no voter is told of it, as in 0.2.0 */
    SecondMachine(Simulation simulation, boolean unnoticed) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.unnoticed = unnoticed;
        this.name = simulation.machines().get(agenda.pick(simulation.options.nodes()));
    }

    void begin() {
        simulation.viewFilter = this::enter;
        agenda.within(1000, 3000, this::tick);
    }

    private boolean competes() {
        return secondsTogether >= SECONDS_TOGETHER && !switchedOff;
    }

    private void tick() {
        ClusterState state = simulation.log.committed();
        if (!switchedOff && (!simulation.troubled() || (competes() && agenda.chance(0.03)))) {
            switchedOff = true;
            simulation.networkChanged();
        }
        if (switchedOff) {
            identify(state);
        } else {
            announce(state);
        }
        if (state.node(name).incarnation().filter(INCARNATION::equals).isPresent()) {
            simulation.world.violation("S19 a second machine has inherited the name " + name);
        }
        agenda.after(1000, this::tick);
    }

    private void announce(ClusterState state) {
        if (!competes()) {
            SimulatedNode real = simulation.processes().get(name);
            boolean together = real != null
                    && !real.paused
                    && real.incarnation().equals(member)
                    && state.node(name).isLiving(member)
                    && simulation.processes().values().stream()
                            .allMatch(process -> process.controller().quorate());
            member = real == null ? null : real.incarnation();
            secondsTogether = together ? secondsTogether + 1 : 0;
        }
        competed |= competes();
        for (SimulatedNode voter : List.copyOf(simulation.processes().values())) {
            if (!unnoticed && !simulation.isWorker(voter.node)) {
                voter.tell(new Event.OutsiderHeard(new Outsider(name, INCARNATION.uuid(), "", List.of())));
            }
        }
    }

    /** A voter's place in the view is also guarded by the transport, which is not simulated. */
    private void enter(SortedMap<NodeId, Incarnation> members) {
        boolean refused = DuplicateMachines.refusal(simulation.log.committed(), name, INCARNATION.uuid())
                .isPresent();
        if (competes() && (simulation.isWorker(name) || !refused)) {
            members.putIfAbsent(name, INCARNATION);
        }
    }

    private void identify(ClusterState state) {
        if (DuplicateMachines.isUnresolved(state, name)) {
            simulation.operators.ask(
                    new Verb.ChangeNodes(new NodesChange.Identify(name, "uuid-" + name), "operator", "simulator"));
        }
    }
}
