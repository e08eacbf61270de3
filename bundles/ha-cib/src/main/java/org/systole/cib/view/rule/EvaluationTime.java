package org.systole.cib.view.rule;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import org.systole.cib.Element;

/** The instant and the time zone for which date rules are evaluated. */
public record EvaluationTime(Instant instant, RuleZone zone) {
    public EvaluationTime {
        Objects.requireNonNull(instant);
        Objects.requireNonNull(zone);
    }

    /** An instant, with dates and hours read in one zone. */
    public static EvaluationTime of(Instant instant, ZoneId zone) {
        return new EvaluationTime(instant, RuleZone.of(zone));
    }

    /** The {@code execution-date} of a {@code <cib>} in UTC, or the epoch where it has none. */
    public static EvaluationTime recordedIn(Element cib) {
        String seconds = cib.attribute("execution-date", "0");
        return new EvaluationTime(
                Instant.ofEpochSecond(seconds.matches("\\d{1,11}") ? Long.parseLong(seconds) : 0), RuleZone.UTC);
    }

    public RuleContext context() {
        return RuleContext.at(instant, zone);
    }
}
