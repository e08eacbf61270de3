package org.systole.core.command.verification;

import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/** The remedies that have no alternative, as the lines of one batch. */
record Repairs(List<Finding> findings) {
    Repairs {
        findings =
                findings.stream().filter(finding -> !finding.repair().isEmpty()).toList();
    }

    boolean isEmpty() {
        return findings.isEmpty();
    }

    /** Prints each finding with its command, and returns the edited CIB. */
    Element applyTo(Element cib, Session session, Verification.Batch batch) throws Refusal {
        List<String> commands =
                findings.stream().map(Finding::repair).distinct().toList();
        Element edited = batch.edit(session, cib, commands);
        session.data("repairs", commands);
        if (!session.isQuiet()) {
            findings.forEach(finding ->
                    session.println("[" + finding.code() + "] " + finding.sentence() + "\n  " + finding.repair()));
        }
        return edited;
    }

    /** Tells a reader of the findings how many need no work. */
    String offer() {
        return "systole verify with --repair applies " + findings.size() + " of these remedies.";
    }
}
