package org.systole.core.controller;

import java.util.Optional;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.Rollout;
import org.systole.core.plugin.RolloutResult;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;

/** The coordinator's part in plug-in rollouts: it starts them, ends turns that take too long, and logs the results. */
final class PluginRollouts {
    /** Covers the transfer of a jar and the launcher's time limit for an activation. */
    static final long TURN_LIMIT_MILLIS = 120_000;

    private static final int UNSAFE = 107;
    private static final int SHOWN_MEMBERS = 5;

    private final Knowledge known;
    private Optional<Rollout> watched = Optional.empty();
    private long watchedSinceMillis;

    PluginRollouts(Knowledge known) {
        this.known = known;
    }

    void start(long ticket, Verb.ChangePlugin request) {
        if (!request.set().jars().isEmpty() && !known.layout().isMajority(request.holders()::contains)) {
            known.effect(NodeController.refuse(
                    ticket,
                    UNSAFE,
                    "nothing was changed: the jar must be stored on "
                            + known.layout().majority() + " nodes, but only " + request.holders()
                            + " have it; check the other nodes and their disks, then retry"));
            return;
        }
        String sentence = request.set().describe("installing ", "removing ", SHOWN_MEMBERS);
        known.submit(
                new Entry.Plugins(new PluginChange.Start(request.id(), request.set()), known.at()),
                submission -> known.effect(
                        new Effect.Reply(ticket, Requests.answer(submission, sentence + ", one node at a time"))));
    }

    /** A new coordinator starts the time limit again, so it does not depend on any other node's clock. */
    void decide() {
        if (!known.coordinating() || !known.quorate()) {
            watched = Optional.empty();
            return;
        }
        Optional<Rollout> rollout = known.state.plugins().rollout();
        if (!rollout.equals(watched)) {
            watched.ifPresent(this::logIfEnded);
            watched = rollout;
            watchedSinceMillis = known.nowMillis;
        } else if (rollout.isPresent() && known.nowMillis - watchedSinceMillis >= TURN_LIMIT_MILLIS) {
            watchedSinceMillis = known.nowMillis;
            expire(rollout.get());
        }
    }

    private void expire(Rollout rollout) {
        known.warn("SY-2002 " + rollout.turn().node() + " did not complete its turn in " + rollout.describe()
                + " within " + TURN_LIMIT_MILLIS / 1000 + " s; the turn is ended.");
        PluginChange expired =
                new PluginChange.Progress(rollout.id(), rollout.turn().number(), PluginChange.Step.EXPIRED, "");
        known.submit(new Entry.Plugins(expired, known.at()), submission -> {});
    }

    private void logIfEnded(Rollout rollout) {
        for (RolloutResult result : known.state.plugins().results()) {
            if (result.id().equals(rollout.id()) && result.succeeded()) {
                known.info("Plug-in rollout: " + result.message());
            } else if (result.id().equals(rollout.id())) {
                known.warn("SY-2001 Plug-in rollout: " + result.message());
            }
        }
    }
}
