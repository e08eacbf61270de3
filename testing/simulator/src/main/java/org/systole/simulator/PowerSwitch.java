package org.systole.simulator;

import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;

/**
 * The fence devices of a {@link Site}. A command that was accepted takes effect even if its sender dies, and an outlet
 * stays off until a node switches it on.
 */
final class PowerSwitch {
    private static final long DWELL_MILLIS = 5000;
    private static final long TIMEOUT_MILLIS = 2000;

    private final Simulation simulation;
    private final Agenda agenda;
    private final Site site;

    PowerSwitch(Simulation simulation, Site site) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.site = site;
    }

    private boolean responds(FencingOrder order) {
        return order.devices().stream().allMatch(this::responds);
    }

    boolean responds(String device) {
        return site.supply() != Options.Supply.LEVELS || !device.equals("power-a");
    }

    private void off(FencingOrder order, Consumer<Boolean> then) {
        if (!responds(order)) {
            agenda.after(TIMEOUT_MILLIS, () -> then.accept(false));
            return;
        }
        agenda.after(site.switchMillis(), () -> {
            simulation.world.machine(order.target()).withheld.addAll(order.devices());
            simulation.powerCut(order.target());
            agenda.within(5, 1500, () -> then.accept(true));
        });
    }

    /** Follows the rules of the node's own executor of fencing attempts. */
    void fence(SimulatedNode executor, Effect.Fence effect) {
        Fencing attempt = effect.attempt();
        if (!attempt.cuts()) {
            agenda.after(200, () -> {
                boolean on = executor.alive && responds(attempt.order());
                if (on) {
                    switchOn(executor, attempt);
                }
                executor.fenced(attempt, on ? Fencing.Outcome.CONFIRMED : Fencing.Outcome.FAILED, "simulated");
            });
            return;
        }
        Consumer<Boolean> ended = off -> {
            executor.fenced(attempt, off ? Fencing.Outcome.CONFIRMED : Fencing.Outcome.FAILED, "simulated");
            if (off) {
                agenda.after(DWELL_MILLIS, () -> on(executor, attempt));
            }
        };
        agenda.after(0, () -> {
            if (executor.alive
                    && executor.controller().quorate()
                    && executor.controller().state().fencings().containsValue(attempt)) {
                off(attempt.order(), ended);
            } else {
                ended.accept(false);
            }
        });
    }

    private void on(SimulatedNode executor, Fencing attempt) {
        if (!executor.alive) {
            return;
        }
        ClusterState state = executor.controller().state();
        boolean superseded = Stream.concat(state.fencings().values().stream(), state.fencingHistory().stream())
                .anyMatch(other ->
                        other.target().equals(attempt.target()) && other.id().compareTo(attempt.id()) > 0);
        boolean allowed = executor.controller().quorate()
                || state.layout()
                        .maySwitchOnWithoutQuorum(
                                attempt, executor.controller().view().members().keySet());
        if (executor.paused || !(superseded || allowed)) {
            agenda.after(100, () -> on(executor, attempt));
            return;
        }
        if (!superseded) {
            switchOn(executor, attempt);
        }
        executor.tell(new Event.FencingFinished(attempt.id()));
    }

    private void switchOn(SimulatedNode executor, Fencing attempt) {
        simulation.tale(executor.node + " switches " + attempt.target() + " on");
        simulation.world.machine(attempt.target()).withheld.clear();
        simulation.boot(attempt.target());
    }
}
