package org.systole.core.controller.local;

import java.util.Optional;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.machine.Reprobe;

/** Submits this node's {@link Reprobe} until the state shows it. */
final class ReprobeRequester {
    private static final long RETRY_MILLIS = 1000;

    private final Knowledge known;
    private Optional<Reprobe> request = Optional.empty();
    private long notBefore = Long.MIN_VALUE;

    ReprobeRequester(Knowledge known) {
        this.known = known;
    }

    boolean isPossible() {
        return known.me().mayFence(known.incarnation);
    }

    /** Returns true once the request has taken effect. Until then, the node must begin no committed operation. */
    boolean advance() {
        if (request.isEmpty()) {
            Alone.logQuorumRegained(known);
            request = Optional.of(new Reprobe(known.self(), known.incarnation, known.position.index()));
        }
        if (request.get().isApplied(known.state)) {
            return true;
        }
        if (known.nowMillis >= notBefore) {
            notBefore = known.nowMillis + RETRY_MILLIS;
            known.submit(request.get().entry(known.at()), result -> {});
        }
        return false;
    }

    void reset() {
        request = Optional.empty();
    }
}
