package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;

/** Executes one process's steps of a two-node takeover, with slow devices and late results. */
final class SimulatedTakeover {
    private final Simulation simulation;
    private final SimulatedNode process;
    private int cancellations;

    SimulatedTakeover(Simulation simulation, SimulatedNode process) {
        this.simulation = simulation;
        this.process = process;
    }

    void execute(TakeoverStep step, Consumer<Submission> then) {
        cancellations += step instanceof TakeoverStep.Cancel ? 1 : 0;
        int atStart = cancellations;
        Optional<NodeId> target = step instanceof TakeoverStep.PowerOff off
                ? Optional.of(off.order().target())
                : Optional.empty();
        target.ifPresent(simulation.causes::takeoverOrdered);
        later(() -> {
            boolean done = process.alive && succeeds(step, cancellations == atStart);
            target.ifPresent(simulation.causes::takeoverEnded);
            later(() -> then.accept(new Submission(done ? How.ACCEPTED : How.REFUSED, "simulated")));
        });
    }

    private void later(Runnable task) {
        simulation.agenda.within(5, simulation.agenda.chance(0.2) ? 4000 : 60, task);
    }

    private boolean succeeds(TakeoverStep step, boolean wanted) {
        if (step instanceof TakeoverStep.PowerOff off) {
            return wanted && !process.paused && powerOff(off.order());
        }
        return !(step instanceof TakeoverStep.BecomeSoleVoter sole) || becomeSoleVoter(sole);
    }

    private boolean powerOff(FencingOrder order) {
        Fencing attempt = new Fencing(IntentId.NONE, order, Fencing.Outcome.PENDING, "", 0);
        List<Fencing.Outcome> outcomes = order.devices().stream()
                .map(device -> simulation.drive(attempt, device))
                .toList();
        return outcomes.stream().allMatch(Fencing.Outcome.CONFIRMED::equals);
    }

    private boolean becomeSoleVoter(TakeoverStep.BecomeSoleVoter step) {
        if (process.paused
                || process.controller().view().number() != step.view()
                || simulation.membersFor(process.node).size() > 1) {
            return false;
        }
        simulation.log.takeOver(step.entry());
        return true;
    }
}
