package org.systole.core.command.pacemaker;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A duration as ISO 8601 writes it, such as {@code P1Y2M3DT4H5M6S}.
 *
 * @param days years, months and days, whose length depends on where they are
 * @param time hours, minutes and seconds
 */
record IsoDuration(Period days, Duration time) {
    private static final Pattern FORM = Pattern.compile("P(?:-?\\d+Y)?(?:-?\\d+M)?(?:-?\\d+W)?(?:-?\\d+D)?(T.*)?");

    static Optional<IsoDuration> of(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || text.equals("P")) {
            return Optional.empty();
        }
        String time = form.group(1) == null ? "" : form.group(1);
        String days = text.substring(0, text.length() - time.length());
        try {
            return Optional.of(new IsoDuration(
                    days.equals("P") ? Period.ZERO : Period.parse(days),
                    time.isEmpty() ? Duration.ZERO : Duration.parse("P" + time)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    OffsetDateTime after(OffsetDateTime start) {
        return start.plus(days).plus(time);
    }

    OffsetDateTime before(OffsetDateTime end) {
        return end.minus(days).minus(time);
    }

    /** As {@code iso8601} shows it: aligned years, months and days, then seconds and what they are. */
    String text() {
        StringBuilder out = new StringBuilder();
        out.append(part("%4d year", days.getYears()));
        out.append(part("%2d month", days.getMonths()));
        out.append(part("%2d day", days.getDays()));
        long seconds = time.toSeconds();
        if (seconds != 0 || days.isZero()) {
            out.append(
                    part("%d second", seconds).isEmpty()
                            ? "0 seconds"
                            : part("%d second", seconds).stripTrailing());
        }
        if (seconds >= 60) {
            List<String> parts = new ArrayList<>(List.of(
                    part("%d hour", time.toHours()),
                    part("%d minute", time.toMinutesPart()),
                    part("%d second", time.toSecondsPart())));
            parts.removeIf(String::isEmpty);
            out.append(" (").append(String.join("", parts).stripTrailing()).append(')');
        }
        return out.toString();
    }

    private static String part(String form, long number) {
        return number == 0 ? "" : String.format(form, number) + (number == 1 ? " " : "s ");
    }
}
