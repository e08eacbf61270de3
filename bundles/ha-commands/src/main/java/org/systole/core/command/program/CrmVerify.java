package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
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
import org.systole.cib.view.EvaluationTime;
import org.systole.cib.view.RuleContext;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.fencing.config.FencingParameterRule;

/** {@code crm_verify}: says what is wrong with a configuration. Needs no node unless it looks at the live one. */
final class CrmVerify implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_verify",
                "checks a configuration and reports each problem with its location and a fix",
                List.of("--live-check", "-x FILE [--strict] [--repair OUT]", "-X XML", "-p"),
                List.of(
                        Option.flag('L', "live-check", "check the running configuration"),
                        Option.value('x', "xml-file", "FILE", "check a file"),
                        Option.value('X', "xml-text", "XML", "check this argument"),
                        Option.flag('p', "xml-pipe", "check the standard input"),
                        Option.value(
                                ' ', "repair", "OUT", "fix stray, missing and misspelt end tags, and write the result"),
                        Option.value('S', "save-xml", "FILE", "save the checked configuration, if it is valid"),
                        Option.flag(' ', "strict", "exit with 1 if there are warnings"),
                        Common.VERBOSE,
                        Common.QUIET),
                List.of("crm_verify -x cib.xml", "crm_verify -x cib.xml --repair fixed.xml", "crm_verify -L"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        long sources = List.of("live-check", "xml-file", "xml-text", "xml-pipe").stream()
                .filter(words::has)
                .count();
        if (sources != 1 || !words.operands().isEmpty()) {
            throw new UsageError("specify exactly one input: -L, -x FILE, -X XML, -p");
        }
        if (words.has("live-check")) {
            List<Finding> findings = new ArrayList<>(live(session));
            findings.addAll(FailoverFindings.ofCluster(session, findings));
            findings.addAll(DrbdHandlerCheck.findings(session.cib(), DrbdHandlerCheck.CIBADMIN));
            findings.addAll(LocalFindings.ofCluster(session));
            Loading live = withBudget(session, new Loading.Loaded(session.cib(), List.of(), findings));
            return saved(
                    session, live, Verdict.of("the running configuration", live, verbose(words), words.has("strict")));
        }
        String source = words.has("xml-text") ? "--xml-text" : words.has("xml-pipe") ? "-" : words.need("xml-file");
        String text = words.has("xml-text") ? words.need("xml-text") : Texts.xml(session.terminal(), source);
        Optional<String> repaired = words.value("repair");
        if (repaired.isPresent()) {
            return repair(session, source, text, repaired.get());
        }
        Loading loading = load(session, source, text);
        return saved(session, loading, Verdict.of(source, loading, verbose(words), words.has("strict")));
    }

    private static Loading load(Session session, String source, String text) {
        Loading loading = withBudget(
                session, FailoverFindings.addTo(CibFile.load(source, text, Known.NOTHING.at(time(session))), session));
        return LocalFindings.addTo(loading, session, source);
    }

    private static ExitCode saved(Session session, Loading loading, Verdict verdict) throws Refusal, UsageError {
        if (session.words().has("save-xml") && loading instanceof Loading.Loaded loaded && loaded.usable()) {
            Texts.write(session.terminal(), session.words().need("save-xml"), Xml.print(loaded.cib()));
        }
        return print(session, verdict);
    }

    /** With what the configurations of PVFS2 file systems say, where they can be read, and fencing drivers. */
    private static Loading withBudget(Session session, Loading loading) {
        if (!(loading instanceof Loading.Loaded loaded) || !loaded.usable()) {
            return loading;
        }
        List<Finding> all = new ArrayList<>(loaded.findings());
        all.addAll(Pvfs2FileFindings.of(loaded.cib(), session.terminal()));
        all.addAll(FencingParameterRule.findings(loaded.cib(), session.cluster().fencing()::metadata));
        return new Loading.Loaded(loaded.cib(), loaded.notes(), all);
    }

    private static EvaluationTime time(Session session) {
        return EvaluationTime.of(session.clock().instant(), session.clock().getZone());
    }

    private static boolean verbose(Parsed words) {
        return words.has("verbose");
    }

    private static ExitCode print(Session session, Verdict verdict) {
        session.data("findings", verdict.lines());
        if (!session.words().has("quiet")) {
            verdict.lines().forEach(line -> print(session, verdict, line));
        }
        return ExitCode.of(verdict.exitCode()).orElse(ExitCode.ERROR);
    }

    /** crmsh passes -VV -p, and shows each line of standard error as an error unless it contains "warning:". */
    private static void print(Session session, Verdict verdict, String line) {
        if (verdict.exitCode() != Verdict.CLEAN
                || !verbose(session.words())
                || !session.words().has("xml-pipe")) {
            session.remark(line);
        } else if (line.contains("warning [")) {
            session.remark("warning: " + line.substring(line.indexOf("warning [") + "warning ".length()));
        } else {
            session.println(line);
        }
    }

    /** Writes the mended text, says what was changed, and gives the verdict on the result. */
    private static ExitCode repair(Session session, String source, String text, String file) throws Refusal {
        Repair.Outcome outcome = Repair.repair(source, text);
        if (outcome instanceof Repair.Outcome.Refused refused) {
            refused.problems()
                    .forEach(p -> session.println(p.location() + ": error [not-well-formed] " + p.sentence()));
            throw new Refusal(ExitCode.CONFIGURATION, refused.sentence());
        }
        String mended = text;
        String judged = source;
        if (outcome instanceof Repair.Outcome.Repaired repaired) {
            repaired.changes().forEach(p -> session.println(p.location() + ": repaired: " + p.sentence()));
            mended = repaired.text();
            judged = file;
            Texts.write(session.terminal(), file, mended);
            session.println(file + ": written, with " + repaired.changes().size() + " changes");
        } else {
            session.println(source + ": already well-formed; " + file + " was not written");
        }
        Parsed words = session.words();
        return print(session, Verdict.of(judged, load(session, judged, mended), verbose(words), words.has("strict")));
    }

    /** Findings on what the cluster uses now. */
    static List<Finding> live(Session session) {
        List<Finding> findings = new ArrayList<>(Verifier.verify(session.cib(), known(session.snapshot())));
        EvaluationTime time = session.snapshot().evaluationTime();
        List<Alert> alerts =
                Alert.allOf(session.cib().childOrEmpty("configuration"), RuleContext.at(time.instant(), time.zone()));
        findings.addAll(AlertFault.findings(alerts, session.snapshot().agents()));
        return findings;
    }

    /** What the running cluster knows beside its configuration. */
    static Known known(Snapshot snapshot) {
        TreeSet<String> agents = new TreeSet<>();
        snapshot.agents().values().forEach(agents::addAll);
        TreeSet<String> nodes = new TreeSet<>();
        snapshot.present().stream().map(NodeId::value).forEach(nodes::add);
        Optional<SortedSet<String>> offered = agents.isEmpty() ? Optional.empty() : Optional.of(agents);
        return new Known(offered, nodes).at(snapshot.evaluationTime());
    }
}
