package org.systole.core.controller.event;

import java.util.Optional;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.codec.CibRendering;

/** Checks a request that a node handles without a coordinator, against the last state that it knows. */
public final class LocalAuthorization {
    private LocalAuthorization() {}

    public static Verb unwrap(Verb verb) {
        return verb instanceof Verb.OnBehalf other ? other.verb() : verb;
    }

    /** Runs the handler, or replies with a refusal if the caller lacks the right. */
    public static void ifAllowed(Knowledge known, long ticket, Verb verb, Runnable handler) {
        Optional<Answer.Refused> refusal = verb instanceof Verb.OnBehalf other
                ? Rights.of(other.caller(), CibRendering.cib(known.state, false))
                        .refusal(other.verb())
                : Optional.empty();
        refusal.ifPresentOrElse(answer -> known.effect(new Effect.Reply(ticket, answer)), handler);
    }
}
