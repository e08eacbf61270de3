package org.systole.cib.view.rule;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;

/** Whether a {@code date_expression} holds (Pacemaker Explained, Rules, Date/Time Expressions). */
public final class DateRules {
    private DateRules() {}

    public static boolean hold(Element condition, Instant now, RuleZone zone) {
        Optional<Instant> start = date(condition, "start", zone);
        Optional<Instant> end = end(condition, start, zone);
        return switch (condition.attribute("operation", "in_range")) {
            case "gt" -> start.isPresent() && now.isAfter(start.get());
            case "lt" -> end.isPresent() && now.isBefore(end.get());
            case "date_spec" ->
                condition
                        .child("date_spec")
                        .map(s -> matches(s, now.atZone(zone.hours())))
                        .orElse(false);
            default ->
                (start.isPresent() || end.isPresent())
                        && !start.map(now::isBefore).orElse(false)
                        && !end.map(now::isAfter).orElse(false);
        };
    }

    static Optional<Instant> date(Element condition, String name, RuleZone zone) {
        return condition.attribute(name).flatMap(text -> IsoTime.instant(text, zone.dates()));
    }

    static Optional<Instant> end(Element condition, Optional<Instant> start, RuleZone zone) {
        Optional<Instant> end = date(condition, "end", zone);
        return end.isPresent()
                ? end
                : start.flatMap(s -> condition.child("duration").map(d -> plus(s, d, zone)));
    }

    /** Days have 24 hours, also where the clocks are changed in between. */
    private static Instant plus(Instant start, Element duration, RuleZone zone) {
        OffsetDateTime time = start.atZone(zone.dates()).toOffsetDateTime();
        try {
            return plus(time, duration);
        } catch (DateTimeException beyondTheCalendar) {
            return Instant.MAX;
        }
    }

    private static Instant plus(OffsetDateTime time, Element duration) {
        return time.plusYears(number(duration, "years"))
                .plusMonths(number(duration, "months"))
                .plusWeeks(number(duration, "weeks"))
                .plusDays(number(duration, "days"))
                .plusHours(number(duration, "hours"))
                .plusMinutes(number(duration, "minutes"))
                .plusSeconds(number(duration, "seconds"))
                .toInstant();
    }

    private static long number(Element duration, String unit) {
        return Literals.duration(duration.attribute(unit, "0"))
                .orElse(java.time.Duration.ZERO)
                .toSeconds();
    }

    /** Every field given must contain the current value; {@code 9-16}, {@code 5-} and {@code 5} are ranges. */
    private static boolean matches(Element spec, ZonedDateTime time) {
        return within(spec, "hours", time.getHour())
                && within(spec, "minutes", time.getMinute())
                && within(spec, "seconds", time.getSecond())
                && within(spec, "monthdays", time.getDayOfMonth())
                && within(spec, "weekdays", time.getDayOfWeek().getValue())
                && within(spec, "yeardays", time.getDayOfYear())
                && within(spec, "months", time.getMonthValue())
                && within(spec, "weeks", time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR))
                && within(spec, "years", time.getYear())
                && within(spec, "weekyears", time.get(IsoFields.WEEK_BASED_YEAR));
    }

    private static boolean within(Element spec, String field, int value) {
        Optional<String> range = spec.attribute(field);
        if (range.isEmpty()) {
            return true;
        }
        String[] ends = range.get().split("-", -1);
        int low = Score.of(ends[0], 0);
        int high = ends.length == 1 ? low : ends[1].isBlank() ? Integer.MAX_VALUE : Score.of(ends[1], 0);
        return low <= value && value <= high;
    }
}
