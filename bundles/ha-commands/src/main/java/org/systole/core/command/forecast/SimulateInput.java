package org.systole.core.command.forecast;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.view.rule.IsoTime;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.policy.simulate.Modification;
import org.systole.policy.simulate.Moment;
import org.systole.policy.simulate.OperationSpec;
import org.systole.policy.simulate.SimulateReport;

/** What a simulation starts from: a document with its status, and the moment. */
public final class SimulateInput {
    private SimulateInput() {}

    /** The document in the file, or else that of the cluster. */
    public static Element read(Session session, Optional<String> file) throws Refusal {
        return file.isPresent() ? read(session.terminal(), file.get()) : session.cibToPlan();
    }

    /** The document in a file of the caller; an older dialect is imported, with the status it has. */
    public static Element read(Terminal terminal, String path) throws Refusal {
        Element root = parse(path.equals("-") ? "standard input" : path, Texts.xml(terminal, path));
        if (!root.name().equals("cib") || root.child("configuration").isEmpty()) {
            throw new Refusal(
                    ExitCode.DATA,
                    root.location() + ": <" + root.name()
                            + "> is not a <cib> with a <configuration>; use the output of systole config xml");
        }
        return LegacyImport.saved(root);
    }

    private static Element parse(String source, String text) throws Refusal {
        try {
            return Xml.parse(source, text);
        } catch (Xml.Malformed e) {
            throw new Refusal(ExitCode.DATA, e.getMessage() + "; systole verify -f FILE --repair OUT may fix it");
        }
    }

    /** The run that the words ask for. */
    public static SimulateReport report(Element cib, Parsed words, Clock clock) throws UsageError, Refusal {
        Moment moment = moment(cib, words, clock);
        List<Modification> changes = modifications(cib, words, moment.now());
        List<OperationSpec> failures = new ArrayList<>();
        for (String value : words.values("op-fail")) {
            check("op-fail", SimulateReport.failureProblem(cib, value, moment.now()));
            OperationSpec.parse(value).ifPresent(failures::add);
        }
        return SimulateReport.of(cib, moment, changes, failures);
    }

    static List<Modification> modifications(Element cib, Parsed words, Instant now) throws Refusal {
        List<Modification> changes = new ArrayList<>();
        for (Modification.Kind kind : Modification.Kind.values()) {
            for (String value : words.values(SimulateOptions.name(kind))) {
                Modification change = new Modification(kind, value);
                check(SimulateOptions.name(kind), SimulateReport.problem(cib, change, now));
                changes.add(change);
            }
        }
        return changes;
    }

    private static void check(String option, Optional<String> problem) throws Refusal {
        if (problem.isPresent()) {
            throw new Refusal(
                    problem.get().startsWith("there is no ") ? ExitCode.NO_SUCH_OBJECT : ExitCode.USAGE,
                    "--" + option + ": " + problem.get());
        }
    }

    /** Where a moment is given with an offset, that is the one in which it is a certain hour, as for Pacemaker. */
    private static Moment moment(Element cib, Parsed words, Clock clock) throws UsageError {
        ZoneId zone = clock.getZone();
        Optional<String> moment = words.value("set-datetime");
        if (moment.isEmpty()) {
            return Moment.of(cib, clock.instant()).in(RuleZone.of(zone));
        }
        Instant at = IsoTime.instant(moment.get(), zone)
                .orElseThrow(() -> new UsageError(
                        "--set-datetime " + moment.get() + " is not an ISO 8601 time such as 2030-01-31T12:00:00Z"));
        ZoneId hours = IsoTime.offset(moment.get()).map(ZoneId.class::cast).orElse(zone);
        return Moment.chosen(at, moment.get()).in(new RuleZone(zone, hours));
    }
}
