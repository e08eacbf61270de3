package org.systole.cib.view.rule;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.systole.cib.Element;

/** Where a moment stands to the time that a {@code date_expression} asks for. */
public enum Validity {
    NOT_YET,
    IN_EFFECT,
    EXPIRED,
    /** A start or an end is no date. */
    UNREADABLE;

    /** From the longest to the shortest: the first that does not fit decides. */
    private static final Map<String, TemporalField> FIELDS = fields();

    private static Map<String, TemporalField> fields() {
        Map<String, TemporalField> fields = new LinkedHashMap<>();
        fields.put("years", ChronoField.YEAR);
        fields.put("months", ChronoField.MONTH_OF_YEAR);
        fields.put("monthdays", ChronoField.DAY_OF_MONTH);
        fields.put("hours", ChronoField.HOUR_OF_DAY);
        fields.put("minutes", ChronoField.MINUTE_OF_HOUR);
        fields.put("seconds", ChronoField.SECOND_OF_MINUTE);
        fields.put("yeardays", ChronoField.DAY_OF_YEAR);
        fields.put("weekyears", IsoFields.WEEK_BASED_YEAR);
        fields.put("weeks", IsoFields.WEEK_OF_WEEK_BASED_YEAR);
        fields.put("weekdays", ChronoField.DAY_OF_WEEK);
        return fields;
    }

    /** Judges one condition; the end of a range belongs to it, what {@code gt} and {@code lt} name does not. */
    public static Validity of(Element condition, Instant now, RuleZone zone) {
        String operation = condition.attribute("operation", "in_range");
        if (operation.equals("date_spec")) {
            return of(condition.childOrEmpty("date_spec"), now.atZone(zone.hours()));
        }
        Optional<Instant> start = DateRules.date(condition, "start", zone);
        Optional<Instant> end = DateRules.end(condition, start, zone);
        if (start.isEmpty() && condition.attribute("start").isPresent()
                || end.isEmpty() && condition.attribute("end").isPresent()) {
            return UNREADABLE;
        }
        boolean early = !operation.equals("lt")
                && start.map(s -> now.isBefore(s) || operation.equals("gt") && now.equals(s))
                        .orElse(false);
        boolean late = !operation.equals("gt")
                && end.map(e -> now.isAfter(e) || operation.equals("lt") && now.equals(e))
                        .orElse(false);
        return early ? NOT_YET : late ? EXPIRED : IN_EFFECT;
    }

    /** Whether the lifetime of a move or ban has ended. */
    public static boolean hasEnded(Element constraint, Instant now) {
        return constraint
                .descendants()
                .filter(e -> e.name().equals("date_expression"))
                .flatMap(e -> e.attribute("end").stream())
                .flatMap(end -> IsoTime.instant(end).stream())
                .anyMatch(end -> !end.isAfter(now));
    }

    private static Validity of(Element spec, ZonedDateTime time) {
        for (Map.Entry<String, TemporalField> field : FIELDS.entrySet()) {
            Optional<String> range = spec.attribute(field.getKey());
            if (range.isPresent()) {
                int value = time.get(field.getValue());
                String[] ends = range.get().split("-", -1);
                int low = Score.of(ends[0], 0);
                int high = ends.length == 1 ? low : ends[1].isBlank() ? Integer.MAX_VALUE : Score.of(ends[1], 0);
                if (value < low || value > high) {
                    return value < low ? NOT_YET : EXPIRED;
                }
            }
        }
        return IN_EFFECT;
    }
}
