package org.systole.pvfs2.command;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2FileChange;
import org.systole.pvfs2.command.file.Pvfs2FileCheck;
import org.systole.pvfs2.command.file.RetryBudget;

/** The checks that a PVFS2 configuration file must pass before servers get it. {@code --force} makes them warnings. */
record Pvfs2Review(Session session, Pvfs2File file) {
    /** Comes first, because nothing else can be derived from a file that the server would read differently. */
    void requireValid() throws Refusal {
        refuse(Pvfs2FileCheck.errors(file));
        Pvfs2FileCheck.ignoredLines(file).forEach(line -> session.warn("Warning: " + line));
        file.settings().substitutionWarnings().forEach(line -> session.warn("Warning: " + line));
    }

    /**
     * Also prints how long clients can stall.
     *
     * @param cib with all servers of the file
     * @param running the other versions that servers are running with
     */
    void requireSafe(Element cib, List<Pvfs2File> running) throws Refusal {
        List<String> problems = new ArrayList<>(Pvfs2FileCheck.unsafeSettings(file));
        running.forEach(version -> problems.addAll(new Pvfs2FileChange(version, file).harmfulChanges()));
        RetryBudget retries = new RetryBudget(file, Configuration.of(cib));
        retries.givingUp().ifPresent(finding -> problems.add(finding.sentence() + "; " + finding.fix()));
        refuse(problems);
        Finding stall = retries.stall();
        if (stall.severity() != Finding.Severity.INFO) {
            session.warn("Warning: " + stall.sentence() + "; " + stall.fix());
        } else if (!session.isQuiet()) {
            session.println("The " + stall.sentence() + ".");
        }
    }

    void refuse(List<String> problems) throws Refusal {
        List<String> distinct = problems.stream().distinct().toList();
        if (!distinct.isEmpty() && !session.isForced()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    String.join("\n", distinct) + "\nNothing was changed; --force skips these checks.");
        }
        distinct.forEach(session::warn);
    }
}
