package org.systole.core.command.verification;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.load.CibFile;
import org.systole.cib.load.Loading;
import org.systole.cib.load.Verdict;
import org.systole.cib.malformed.Repair;
import org.systole.cib.verify.AlertFault;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Known;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.AgentCheck;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;

/**
 * Checks a configuration, and prints each finding with its location and remedy.
 *
 * @param strict whether a warning fails the check
 * @param forCrmsh whether to print a clean result in the form that crmsh reads
 * @param saveTo the file for the checked configuration, if it is valid
 */
public record Verification(
        Session session, boolean verbose, boolean strict, boolean forCrmsh, Optional<String> saveTo) {
    private static final String CLUSTER = "the running configuration";

    /** Edits a CIB as {@code systole batch} does. */
    public interface Batch {
        Element edit(Session session, Element cib, List<String> lines) throws Refusal;
    }

    public ExitCode ofCluster() throws Refusal {
        return print(CLUSTER, saved(loadCluster()));
    }

    /** Applies the {@link Repairs} in one change, and gives the verdict on the result. A dry run has none. */
    public ExitCode repairCluster(Batch batch) throws Refusal {
        Element before = session.cib();
        Loading found = loadCluster();
        Repairs repairs = repairs(found);
        session.data("changed", false);
        if (repairs.isEmpty()) {
            session.println("There is no remedy that --repair could apply.");
            return print(CLUSTER, found);
        }
        ExitCode code = new DraftSubmitter(session).submit(before, repairs.applyTo(before, session, batch));
        return session.isDryRun() || code != ExitCode.OK ? code : ofCluster();
    }

    private Loading loadCluster() {
        List<Finding> findings = new ArrayList<>(live(session));
        findings.addAll(FailoverFindings.ofCluster(session, findings));
        findings.addAll(DrbdHandlerCheck.findings(session.cib(), DrbdHandlerCheck.CIBADMIN));
        findings.addAll(LocalFindings.ofCluster(session));
        return withAgents(session, new Loading.Loaded(session.cib(), List.of(), findings));
    }

    private static Repairs repairs(Loading loading) {
        return new Repairs(loading instanceof Loading.Loaded loaded ? loaded.findings() : List.of());
    }

    public ExitCode ofText(String source, String text) throws Refusal {
        return print(source, saved(load(session, source, text)));
    }

    private static Loading load(Session session, String source, String text) {
        Loading loading = withAgents(
                session, FailoverFindings.addTo(CibFile.load(source, text, Known.NOTHING.at(time(session))), session));
        return LocalFindings.addTo(loading, session, source);
    }

    private Loading saved(Loading loading) throws Refusal {
        if (saveTo.isPresent() && loading instanceof Loading.Loaded loaded && loaded.usable()) {
            Texts.write(session.terminal(), saveTo.get(), Xml.print(loaded.cib()));
        }
        return loading;
    }

    /** Adds the findings from the declarations of agents and fencing drivers. */
    private static Loading withAgents(Session session, Loading loading) {
        if (!(loading instanceof Loading.Loaded loaded)) {
            return loading;
        }
        List<Finding> all = new ArrayList<>(loaded.findings());
        if (loaded.usable()) {
            all.addAll(DanglingParts.findings(loaded.cib()));
        }
        all.addAll(AgentCheck.verify(loaded.cib(), session.cluster(), session.snapshot()));
        return new Loading.Loaded(loaded.cib(), loaded.notes(), all);
    }

    private static EvaluationTime time(Session session) {
        return EvaluationTime.of(session.clock().instant(), session.clock().getZone());
    }

    private ExitCode print(String source, Loading loading) {
        Verdict verdict = Verdict.of(source, loading, verbose, strict);
        session.data("findings", verdict.lines());
        if (!session.isQuiet()) {
            verdict.lines().forEach(line -> print(verdict, line));
            if (!repairs(loading).isEmpty() && session.program().equals("systole")) {
                session.remark(repairs(loading).offer());
            }
        }
        return ExitCode.of(verdict.exitCode()).orElse(ExitCode.ERROR);
    }

    /** crmsh shows each line of standard error as an error unless it contains "warning:". */
    private void print(Verdict verdict, String line) {
        if (verdict.exitCode() != Verdict.CLEAN || !forCrmsh) {
            session.remark(line);
        } else if (line.contains("warning [")) {
            session.remark("warning: " + line.substring(line.indexOf("warning [") + "warning ".length()));
        } else {
            session.println(line);
        }
    }

    /**
     * Corrects the end tags, writes the result to the file if anything has changed, and gives the verdict on it.
     *
     * @param batch with one, it also applies the {@link Repairs}
     */
    public ExitCode repairText(String source, String text, String file, Optional<Batch> batch) throws Refusal {
        Repair.Outcome outcome = Repair.repair(source, text);
        if (outcome instanceof Repair.Outcome.Refused refused) {
            refused.problems()
                    .forEach(p -> session.println(p.location() + ": error [not-well-formed] " + p.sentence()));
            throw new Refusal(ExitCode.CONFIGURATION, refused.sentence());
        }
        String mended = text;
        int changes = 0;
        if (outcome instanceof Repair.Outcome.Repaired repaired) {
            repaired.changes().forEach(p -> session.println(p.location() + ": repaired: " + p.sentence()));
            mended = repaired.text();
            changes = repaired.changes().size();
        }
        Loading result = load(session, changes == 0 ? source : file, mended);
        Repairs repairs = repairs(result);
        if (batch.isPresent() && !repairs.isEmpty() && result instanceof Loading.Loaded loaded) {
            // Without a node, no agent can check parameters.
            Session forced = session.with(session.words().with("force", ""));
            mended = Xml.print(repairs.applyTo(loaded.cib(), forced, batch.get()));
            changes += repairs.findings().size();
            // The new text is in today's syntax, so the warnings of the import appear for the last time.
            result = load(session, file, mended) instanceof Loading.Loaded after
                    ? new Loading.Loaded(after.cib(), loaded.notes(), after.findings())
                    : result;
        }
        if (changes == 0) {
            session.println(source + ": already well-formed" + (batch.isEmpty() ? "" : ", with no remedy to apply")
                    + "; " + file + " was not written");
            return print(source, result);
        }
        session.effect().announce(List.of(file, mended));
        if (session.isDryRun()) {
            session.println("Dry run: " + file + " would be written, with " + changes + " changes");
        } else {
            Texts.write(session.terminal(), file, mended);
            session.println(file + ": written, with " + changes + " changes");
        }
        return print(file, result);
    }

    /** Findings on what the cluster uses now. */
    public static List<Finding> live(Session session) {
        List<Finding> findings = new ArrayList<>(Verifier.verify(session.cib(), known(session.snapshot())));
        EvaluationTime time = session.snapshot().evaluationTime();
        List<Alert> alerts =
                Alert.allOf(session.cib().childOrEmpty("configuration"), RuleContext.at(time.instant(), time.zone()));
        findings.addAll(AlertFault.findings(alerts, session.snapshot().agents()));
        return findings;
    }

    /** What the running cluster knows beside its configuration. */
    public static Known known(Snapshot snapshot) {
        TreeSet<String> nodes = new TreeSet<>();
        snapshot.present().stream().map(NodeId::value).forEach(nodes::add);
        return new Known(nodes).at(snapshot.evaluationTime());
    }
}
