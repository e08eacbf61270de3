package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.state.Fencing;
import org.systole.core.state.InterruptedUnfencings;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Keeps fabric devices from fencing a node that a late {@code on} could connect again, with its services still running.
 * A power device or the watchdog has to do it, or an operator has to confirm.
 */
final class LateUnfencingGuard {
    private final Knowledge known;

    LateUnfencingGuard(Knowledge known) {
        this.known = known;
    }

    /** The levels whose effect no late order can undo. */
    Levels usable(NodeId target, Levels levels) {
        Optional<Fencing> open = InterruptedUnfencings.of(known.state).stream()
                .filter(attempt -> attempt.target().equals(target) && mayStillBeSent(attempt))
                .findFirst();
        if (open.isEmpty() || known.state.node(target).idle()) {
            return levels;
        }
        List<Level> usable = levels.levels().stream()
                .filter(level -> level.devices().stream().anyMatch(known.fencingMethods()::cutsPower))
                .toList();
        List<String> reasons = new ArrayList<>(levels.unusable());
        if (usable.size() < levels.levels().size()) {
            reasons.add("fabric devices and those of unknown kind are not used, because "
                    + open.get().executor() + " may still send an earlier command to unfence " + target);
        }
        return new Levels(usable, reasons);
    }

    private boolean mayStillBeSent(Fencing attempt) {
        NodeRecord executor = known.state.node(attempt.executor());
        if (executor.online() && known.view.members().containsKey(executor.node())) {
            // It runs, so it cancels the command, or the command times out.
            return (known.at() - attempt.ended()) * 1000 <= attempt.order().timeoutMillis();
        }
        boolean left = executor.incarnation().filter(executor::drained).isPresent();
        return !left && !(executor.life() == Life.DOWN && lostPowerAfter(attempt));
    }

    private boolean lostPowerAfter(Fencing attempt) {
        return known.state.fencingHistory().stream()
                .filter(later -> later.id().compareTo(attempt.id()) > 0 && later.cuts())
                .filter(later -> later.target().equals(attempt.executor()))
                .filter(later -> later.outcome() == Fencing.Outcome.CONFIRMED)
                .filter(later -> !attempt.devices().containsAll(later.devices()))
                .anyMatch(known.fencingMethods()::endedBoot);
    }
}
