package org.systole.core.command.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.Mistakes;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.ChangeReview.Policy;
import org.systole.core.command.session.ChangeSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.support.SecretRule;

/**
 * Makes the configuration what it should be, as a patch: what others change meanwhile stays, and where they change the
 * same, nothing is done. Shows the difference first, and stops running services only with {@code --yes}.
 */
public final class ConfigurationEdit {
    private ConfigurationEdit() {}

    /** A change that has passed its review, and the session in which to submit it. */
    public record Approved(Session session, Element patch) {
        public void submit() throws Refusal {
            session.change(Operation.PATCH, patch);
        }

        /** Submits it as the return to an earlier configuration, which the history then names. */
        public void submitAsRollback(String target) throws Refusal {
            String given = session.reason().map(text -> ": " + text).orElse("");
            session.change(
                    Operation.PATCH,
                    "",
                    Optional.of(patch),
                    CibRequest.ROLLBACK_REASON + target + SecretRule.masked(given));
        }
    }

    /**
     * @param base the {@code <configuration>} that the other was made of
     * @param wanted what it should be
     * @return whether anything was different
     */
    public static boolean make(Session session, Policy policy, Element base, Element wanted) throws Refusal {
        Optional<Approved> change = prepare(session, policy, base, wanted);
        if (change.isPresent()) {
            change.get().submit();
        }
        return change.isPresent();
    }

    static void reportUnchanged(Session session) throws Refusal {
        session.unchanged("Nothing to do: the configuration is already up to date.");
    }

    /** Shows and checks the difference like {@link #make}, but does not submit it; empty if nothing is different. */
    public static Optional<Approved> prepare(Session session, Policy policy, Element base, Element wanted)
            throws Refusal {
        Element now = session.cib();
        Element before = now.replacing(base);
        Element changed = Secrets.restored(before, now.replacing(wanted));
        List<String> lines = Alterations.lines(before, changed);
        session.data("difference", lines);
        if (lines.isEmpty() && before.equals(changed) && session.secrets().isEmpty()) {
            reportUnchanged(session);
            return Optional.empty();
        }
        Element patch = patch(before, changed);
        CibRequest request = session.request(Operation.PATCH, "", Optional.of(patch), "");
        Outcome outcome = CibChanges.apply(now, request);
        if (outcome instanceof Outcome.Refused refused) {
            refuseErrors(before, changed);
            throw new Refusal(
                    ExitCode.of(refused.exitCode()).orElse(ExitCode.ERROR),
                    refused.sentence() + new ChangeSubmitter(session).overtaken(refused.exitCode(), request));
        }
        // A patch does not know the lines of the file, so its result is used only if others have made changes.
        Element after = outcome instanceof Outcome.Changed made && !before.equals(now)
                ? made.cib()
                : Secrets.restored(now, changed);
        return Optional.of(
                new Approved(new ChangeReview(session, policy).approve(new ProposedChange(now, after)), patch));
    }

    /** Names the lines of the errors, which the refusal of a patch cannot. */
    private static void refuseErrors(Element before, Element after) throws Refusal {
        List<Finding> errors = Verifier.addedBy(before, after).stream()
                .filter(Finding::isError)
                .limit(20)
                .toList();
        if (!errors.isEmpty()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    errors.stream()
                            .map(Finding::toString)
                            .collect(Collectors.joining("\n  ", "Nothing was changed:\n  ", "")),
                    Mistakes.invalid(errors, after));
        }
    }

    public static Element patch(Element before, Element after) throws Refusal {
        try {
            return CibPatch.changes(before, after);
        } catch (IllegalArgumentException e) {
            throw new Refusal(ExitCode.DATA, "Cannot compute a patch: " + e.getMessage());
        }
    }
}
