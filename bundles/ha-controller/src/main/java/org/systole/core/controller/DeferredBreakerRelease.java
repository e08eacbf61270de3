package org.systole.core.controller;

import java.util.Optional;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.LocalAuthorization;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Brake;
import org.systole.core.state.Entry;

/** Accepts a reset of the circuit breaker without quorum, and commits it when quorum returns. */
final class DeferredBreakerRelease {
    private static final long RETRY_MILLIS = 1000;

    private final Knowledge known;
    private Optional<Verb.ReleaseBrake> pending = Optional.empty();
    private long expires;
    private long notBefore = Long.MIN_VALUE;

    DeferredBreakerRelease(Knowledge known) {
        this.known = known;
    }

    /** Returns false if the request is for the coordinator. */
    boolean handle(long ticket, Verb verb) {
        if (known.inMajority() || !(LocalAuthorization.unwrap(verb) instanceof Verb.ReleaseBrake release)) {
            return false;
        }
        LocalAuthorization.ifAllowed(
                known, ticket, verb, () -> known.effect(new Effect.Reply(ticket, accept(release))));
        return true;
    }

    private Answer accept(Verb.ReleaseBrake release) {
        if (release.reason().isBlank()) {
            return new Answer.Refused(Requests.OUT_OF_DATE, "a reason is required to reset the circuit breaker");
        }
        pending = Optional.of(release);
        // By then the breaker counts only fencings that the operator did not know of.
        expires = known.nowMillis + 1000 * Brake.SECONDS;
        return new Answer.Done("the circuit breaker will be reset when " + known.self()
                + " has quorum again, unless it restarts first");
    }

    void decide() {
        pending = pending.filter(release -> known.nowMillis < expires);
        if (pending.isPresent() && known.quorate() && known.nowMillis >= notBefore) {
            notBefore = Long.MAX_VALUE;
            known.submit(
                    new Entry.ReleaseBrake(pending.get().origin(), pending.get().reason(), known.at()), result -> {
                        pending = pending.filter(release -> result.how() != How.ACCEPTED);
                        notBefore = known.nowMillis + RETRY_MILLIS;
                    });
        }
    }
}
