package org.systole.cib.verify;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.systole.cib.settings.Literals;
import org.systole.cib.view.rule.IsoTime;

/** Dates and patterns can be evaluated. Otherwise a ban or a fencing level would silently not apply, or never end. */
final class ExpressionRule implements Rule {
    static final String CODE = "bad-expression";

    private static final Pattern RANGE = Pattern.compile("(?=.*\\d)\\s*+\\d*+\\s*+(-\\s*+\\d*+\\s*+)?");
    private static final List<String> RANGES = List.of(
            "seconds",
            "minutes",
            "hours",
            "monthdays",
            "weekdays",
            "yeardays",
            "weeks",
            "months",
            "years",
            "weekyears");
    private static final List<String> UNITS =
            List.of("seconds", "minutes", "hours", "days", "weeks", "months", "years");

    @Override
    public void check(Document document, Report report) {
        for (Occurrence at : document.all()) {
            switch (at.name()) {
                case "date_expression" ->
                    require(
                            at,
                            List.of("start", "end"),
                            text -> IsoTime.instant(text).isPresent(),
                            "use an ISO 8601 date, such as 2030-01-31 18:00:00",
                            report);
                case "date_spec" ->
                    require(at, RANGES, RANGE.asMatchPredicate(), "use a number or one range, such as 9-16", report);
                case "duration" ->
                    require(at, UNITS, text -> Literals.duration(text).isPresent(), "use a number", report);
                case "rsc_location", "fencing-level" ->
                    require(
                            at,
                            List.of("rsc-pattern", "target-pattern"),
                            text -> isPattern(text.replaceFirst("^!", "")),
                            "use a regular expression, such as ^web-.*",
                            report);
                case "rule" ->
                    require(
                            at,
                            List.of("id-ref"),
                            reference -> !at.parentName().equals("rule"),
                            "a nested rule cannot be a reference; copy the conditions",
                            report);
                default -> {
                    // The grammar checks all other values.
                }
            }
        }
    }

    private static void require(
            Occurrence at, List<String> attributes, Predicate<String> valid, String remedy, Report report) {
        for (String name : attributes) {
            at.element()
                    .attribute(name)
                    .filter(valid.negate())
                    .ifPresent(value -> report.error(
                            CODE,
                            at,
                            at.text() + " has " + name + "=\"" + value + "\", which cannot be evaluated",
                            remedy));
        }
    }

    private static boolean isPattern(String text) {
        try {
            var _ = Pattern.compile(text);
            return true;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
