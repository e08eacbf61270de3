package org.systole.core.command.pacemaker;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.view.rule.IsoTime;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cib.view.rule.Validity;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_rule}: whether the time of a rule has come, or is over. */
public final class CrmRule implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_rule",
                "checks whether a date-based rule is in effect",
                List.of("--check --rule ID [--date DATE] [-X XML]"),
                List.of(
                        Option.flag('c', "check", "check whether the rule is in effect"),
                        Option.value('r', "rule", "ID", "the id of the rule; may be given several times"),
                        Option.value('d', "date", "DATE", "check at this time (ISO 8601) instead of now"),
                        Option.value('X', "xml-text", "XML", "use this configuration; - for standard input"),
                        Common.VERBOSE),
                List.of("crm_rule -c -r cli-prefer-rule-web", "crm_rule -c -r by-day -d 2030-01-31T12:00:00Z"));
    }

    /** How one rule stands, or why that is not known. */
    private record Answer(ExitCode code, String sentence) {
        boolean known() {
            return code == ExitCode.OK || code == ExitCode.EXPIRED || code == ExitCode.NOT_YET;
        }
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (!words.has("check")) {
            throw new UsageError("specify a command: --check");
        }
        if (words.values("rule").isEmpty()) {
            throw new UsageError("--check requires --rule ID");
        }
        ZoneId zone = session.clock().getZone();
        Instant now = session.clock().instant();
        if (words.has("date")) {
            String date = words.need("date");
            now = IsoTime.instant(date, zone)
                    .orElseThrow(() ->
                            new Refusal(ExitCode.DATA, "'" + date + "' is not an ISO 8601 date such as 2030-01-31"));
        }
        Element cib = document(session);
        ExitCode last = ExitCode.OK;
        for (String id : words.values("rule")) {
            Answer answer = check(cib, id, now, RuleZone.of(zone));
            last = answer.code();
            Element element = Element.of("rule-check", "rule-id", id, "rc", String.valueOf(last.number()));
            if (answer.known()) {
                session.answer("Rule " + id + " " + answer.sentence(), element);
            } else {
                session.answer(element);
                session.warn("Cannot determine whether rule " + id + " is in effect: " + answer.sentence());
            }
        }
        return last;
    }

    private static Element document(Session session) throws Refusal, UsageError {
        Optional<String> given = session.words().value("xml-text");
        if (given.isEmpty()) {
            return session.cib();
        }
        return given.get().equals("-")
                ? session.readXml("-")
                : session.parse("--xml-text", session.words().need("xml-text"));
    }

    private static Answer check(Element cib, String id, Instant now, RuleZone zone) {
        Optional<Element> rule = cib.descendants()
                .filter(e -> e.name().equals("rule") && e.id().equals(id))
                .findFirst();
        if (rule.isEmpty()) {
            return new Answer(ExitCode.NO_SUCH_OBJECT, "there is no such rule");
        }
        List<Element> dates = rule.get()
                .descendants()
                .filter(e -> e.name().equals("date_expression"))
                .toList();
        if (dates.size() != 1) {
            return new Answer(
                    ExitCode.UNIMPLEMENTED,
                    dates.isEmpty()
                            ? "it has no date"
                            : "it has " + dates.size() + " dates, and only one is supported");
        }
        Element date = dates.get(0);
        boolean spec = date.attribute("operation", "").equals("date_spec");
        if (spec && date.childOrEmpty("date_spec").attribute("years").isEmpty()) {
            return new Answer(ExitCode.UNIMPLEMENTED, "its date_spec has no years, so it recurs and never expires");
        }
        return switch (Validity.of(date, now, zone)) {
            case NOT_YET -> new Answer(ExitCode.NOT_YET, "has not yet taken effect");
            case EXPIRED -> new Answer(ExitCode.EXPIRED, "is expired");
            case IN_EFFECT -> new Answer(ExitCode.OK, spec ? "satisfies conditions" : "is still in effect");
            case UNREADABLE -> new Answer(ExitCode.UNDETERMINED, "its start or end is not an ISO 8601 date");
        };
    }
}
