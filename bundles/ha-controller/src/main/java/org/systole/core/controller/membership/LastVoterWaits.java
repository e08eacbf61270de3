package org.systole.core.controller.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.CleanRestarts;
import org.systole.core.controller.fencing.FencingReadiness;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;

/** Why the restarted last voter of two does not declare its absent peer lost (docs/internals/pairs.md). */
public final class LastVoterWaits {
    /** Longer than two slow boots. It ends, because an unreliable power supply causes the same history. */
    private static final Duration PAUSE = Duration.ofMinutes(30);

    private LastVoterWaits() {}

    public static void add(Knowledge known, NodeRecord peer, long startupEnds, WaitList waits) {
        NodeId self = known.self();
        NodeId node = peer.node();
        Optional<Instant> paused = pausedUntil(known, peer);
        if (peer.isAwaitedAfterCleanStop() && known.state.fencingEnabled()) {
            String reason = "both nodes were shut down, so " + self + " starts resources when " + node
                    + " has joined. To continue without it, run: " + continueCommand(known, node);
            waits.add(Kind.PEER_SHUT_DOWN, node, reason, "");
        } else if (paused.isPresent()) {
            String reason = self + " has rebooted soon after it fenced " + node + " again, so " + node
                    + " may have fenced " + self + " and be serving. Repair the cluster network. " + self
                    + " waits until " + paused.get() + "; to continue now, run: " + continueCommand(known, node);
            waits.addUntil(paused.get(), Kind.FENCE_LOOP, List.of(node), reason);
        } else if (peer.life() == Life.UNSEEN && known.layout().isTwoNodeModeFor(self)) {
            String reason = self + " was the last voter. It starts resources when " + node
                    + " has joined or, after initdead, has been fenced. If you are sure that it is off, run: systole fence confirm "
                    + node;
            waits.addUntil(startupEnds, Kind.LAST_VOTER, List.of(node), reason);
        }
    }

    /** SBD, for example, cannot fence a node that is recorded as down. */
    public static String continueCommand(Knowledge known, NodeId peer) {
        return new FencingReadiness(known.fencingMethods())
                        .of(peer, known.view, known.self())
                        .obstacle()
                        .isEmpty()
                ? "systole fence off " + peer
                : "systole fence confirm " + peer + ", after you have switched it off";
    }

    /**
     * Pauses the startup fencing after a loss of power that follows the previous one closely. After a confirmation,
     * both nodes can be last voters. With a broken link, they would fence each other at every boot.
     */
    static Optional<Instant> pausedUntil(Knowledge known, NodeRecord peer) {
        if (peer.life() != Life.UNSEEN
                || peer.cause() == StateCause.PEER_RESTARTED
                || !known.layout().isAwaitedByLastVoter(peer.node())) {
            return Optional.empty();
        }
        // The peer has not joined between these, so all but the first were startup fencings.
        List<Fencing> fencings = known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(peer.node())
                        && attempt.incarnation().equals(peer.incarnation())
                        && attempt.cuts()
                        && !CleanRestarts.isMarked(attempt.reason())
                        && attempt.outcome() == Fencing.Outcome.CONFIRMED)
                .toList();
        return fencings.stream()
                .max(Comparator.comparingLong(Fencing::ended))
                .filter(last -> fencings.size() > 1 && !last.executorLife().sameBoot(known.incarnation))
                .map(last -> Instant.ofEpochSecond(last.ended()).plus(PAUSE))
                .filter(end -> known.at() < end.getEpochSecond());
    }
}
