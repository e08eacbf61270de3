package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.ChangeSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/**
 * Makes the configuration what it should be, as a patch: what others change meanwhile stays, and where they change the
 * same, nothing is done. Shows the difference first, and stops running services only with {@code --yes}.
 */
final class ConfigurationEdit {
    private ConfigurationEdit() {}

    /**
     * @param base the {@code <configuration>} that the other was made of
     * @param wanted what it should be
     * @return whether anything was different
     */
    static boolean make(Session session, Element base, Element wanted) throws Refusal {
        Optional<Element> patch = prepare(session, base, wanted);
        if (patch.isPresent()) {
            session.change(Operation.PATCH, patch.get());
        }
        return patch.isPresent();
    }

    /** Shows and checks the difference like {@link #make}, but returns the patch; empty if nothing is different. */
    static Optional<Element> prepare(Session session, Element base, Element wanted) throws Refusal {
        Element now = session.cib();
        Element before = now.replacing(base);
        Element changed = now.replacing(wanted);
        List<String> lines = Alterations.lines(before, changed);
        session.data("difference", lines);
        if (lines.isEmpty() && base.equals(wanted)) {
            session.println("Nothing to do: the configuration is already up to date.");
            return Optional.empty();
        }
        lines.forEach(session::println);
        Element patch = patch(before, changed);
        CibRequest request = new CibRequest(
                Operation.PATCH, "", Optional.of(patch), session.terminal().user(), session.program(), "");
        Outcome outcome = CibChanges.apply(now, request);
        if (outcome instanceof Outcome.Refused refused) {
            throw new Refusal(
                    ExitCode.of(refused.exitCode()).orElse(ExitCode.ERROR),
                    refused.sentence() + new ChangeSubmitter(session).overtaken(refused.exitCode(), request));
        }
        List<Outage> outages = outcome instanceof Outcome.Changed made ? Outage.of(session, made.cib()) : List.of();
        if (!outages.isEmpty()) {
            session.println("This change stops running resources:");
            outages.forEach(o -> session.println("  " + o));
            if (!session.words().has("yes") && !session.words().has("dry-run")) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        "Nothing was changed, because resources would stop. To proceed anyway, add --yes.");
            }
        }
        return Optional.of(patch);
    }

    static Element patch(Element before, Element after) throws Refusal {
        try {
            return CibPatch.between(before, after);
        } catch (IllegalArgumentException e) {
            throw new Refusal(ExitCode.DATA, "Cannot compute a patch: " + e.getMessage());
        }
    }
}
