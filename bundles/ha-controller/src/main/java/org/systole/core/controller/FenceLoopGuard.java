package org.systole.core.controller;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;

/**
 * Pauses the startup fencing of a last voter that loses power soon after the previous one. After a confirmation, both
 * nodes can be last voters. With a broken link, they would fence each other at every boot (docs/internals/pairs.md).
 */
final class FenceLoopGuard {
    /** Longer than two slow boots. It ends, because an unreliable power supply causes the same history. */
    private static final Duration PAUSE = Duration.ofMinutes(30);

    private FenceLoopGuard() {}

    /** The cluster time before which this node must not declare the peer lost, if that is in the future. */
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
                        && attempt.outcome() == Fencing.Outcome.CONFIRMED)
                .toList();
        return fencings.stream()
                .max(Comparator.comparingLong(Fencing::ended))
                .filter(last -> fencings.size() > 1 && !last.executorLife().sameBoot(known.incarnation))
                .map(last -> Instant.ofEpochSecond(last.ended()).plus(PAUSE))
                .filter(end -> known.at() < end.getEpochSecond());
    }
}
