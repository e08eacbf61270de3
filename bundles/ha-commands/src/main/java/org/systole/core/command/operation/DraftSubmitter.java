package org.systole.core.command.operation;

import java.util.Set;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/** Submits the configuration that commands have edited as one patch, after its review. */
public record DraftSubmitter(Session session) {
    public ExitCode submit(Element before, Element after) throws Refusal {
        return submit(before, after, Set.of());
    }

    /** See {@link ChangeReview#approve(ProposedChange, Set)} for what can be forced. */
    public ExitCode submit(Element before, Element after, Set<String> forced) throws Refusal {
        if (before.equals(after) && session.secrets().isEmpty()) {
            ConfigurationEdit.reportUnchanged(session);
            return ExitCode.OK;
        }
        return review().approve(new ProposedChange(before, after), forced)
                .change(CibRequest.Operation.PATCH, ConfigurationEdit.patch(before, after));
    }

    public ChangeReview review() {
        return new ChangeReview(session, ChangeReview.Policy.COMMAND);
    }
}
