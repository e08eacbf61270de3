package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.core.request.Verb;

/** Operators who have machines join, leave for good, take each other's place, and only vote. */
final class ComeAndGo {
    private static final String WHO = "operator";
    private static final String BY = "simulator";

    private final Simulation simulation;
    private final Agenda agenda;
    private final Operators operators;

    ComeAndGo(Simulation simulation, Operators operators) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.operators = operators;
    }

    void act(NodeId node) {
        List<NodeId> now = simulation.names();
        Optional<NodeId> outside =
                simulation.machines().stream().filter(n -> !now.contains(n)).findFirst();
        int what = agenda.pick(6);
        if (what == 0) {
            change(new Pace(500, 2000 + 1000L * agenda.pick(4)));
            simulation.names().forEach(n -> agenda.within(1000, 5000, () -> simulation.speak(n)));
        } else if (what == 1) {
            SortedSet<NodeId> witnesses = simulation.log.committed().roll().witnesses();
            NodeId other = witnesses.isEmpty() ? node : witnesses.first(); // one at a time, so that services have room
            onceGone(other, new Verb.ChangeNodes(new Witness(other, witnesses.isEmpty()), WHO, BY));
            agenda.within(2000, 6000, () -> simulation.boot(other));
        } else if (what < 4) {
            NodeId next = outside.orElse(node);
            onceGone(node, new Verb.ChangeNodes(new Replace(node, next, List.of("10.0.0.9"), false), WHO, BY));
            agenda.within(2000, 6000, () -> simulation.boot(next));
        } else if (outside.isPresent()) {
            operators.ask(new Verb.AddNode(outside.get(), List.of(), WHO, BY));
            agenda.within(50, 2000, () -> simulation.boot(outside.get()));
        } else {
            onceGone(node, new Verb.RemoveNode(node, WHO, BY));
        }
    }

    private void change(NodesChange change) {
        operators.ask(new Verb.ChangeNodes(change, WHO, BY));
    }

    /** Lets the node leave, and asks until it has; it may be cut off, lost or back meanwhile. */
    private void onceGone(NodeId node, Verb verb) {
        operators.ask(new Verb.Drain(node, BY));
        for (int again = 1; again < 4; again++) {
            agenda.within(again * 500, again * 1500, () -> operators.ask(verb));
        }
    }
}
