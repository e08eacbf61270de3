package org.systole.core.command.operation;

import java.util.Optional;
import java.util.function.Function;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Increment;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/**
 * Sets an {@code nvpair} of the configuration. An increment travels unevaluated, so that the coordinator applies it to
 * the newest value.
 *
 * @param payload makes the change that sets the pair to a given value
 */
public record PairUpdate(Session session, Operation operation, Function<String, Element> payload) {
    /**
     * Submits the change.
     *
     * @param asked a value or an increment
     * @param before the value that the command has read
     */
    public ExitCode submit(String asked, Optional<String> before) throws Refusal {
        Optional<Increment> increment = Increment.parse(asked);
        if (increment.isEmpty()) {
            return session.change(operation, payload.apply(asked));
        }
        if (before.isPresent() && !Increment.isNumber(before.get())) {
            // The coordinator adds only to numbers. This value is replaced, unless another client was faster.
            Element cib = session.cib();
            Element expected = draft(cib, before.get());
            Element patch =
                    CibPatch.changes(expected, draft(cib, increment.get().applyTo(before)));
            try {
                return session.change(Operation.PATCH, patch);
            } catch (Refusal e) {
                if (e.code() != ExitCode.OLD) {
                    throw e;
                }
            }
        }
        return session.change(operation, payload.apply(increment.get().text()));
    }

    private Element draft(Element cib, String value) {
        return CibChanges.draft(cib, new CibRequest(operation, "", Optional.of(payload.apply(value)), "", "", ""));
    }
}
