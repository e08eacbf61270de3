package org.systole.core.command.pacemaker;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.cib.view.rule.IsoTime;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code iso8601}: shows how dates, durations and periods of rules are read. */
public final class Iso8601 implements Command {
    /** Where a week begins on Monday, and the first of a year has its first Thursday. */
    private static final Locale WEEKS = Locale.UK;

    private static final long SECONDS_BEFORE_EPOCH = 62_135_596_800L;

    @Override
    public Syntax syntax() {
        return new Syntax(
                "iso8601",
                "shows how a date, a duration or a period is parsed",
                List.of("--now | --date DATE [--duration DURATION] [--expected TEXT]", "--period PERIOD"),
                List.of(
                        Option.flag('n', "now", "the current date and time"),
                        Option.value('d', "date", "DATE", "a date, such as '2030-01-31 12:00:00 +01:00' or 2030-031"),
                        Option.value('p', "period", "PERIOD", "a period, such as 2030-01-01/P1M"),
                        Option.value(
                                'D', "duration", "DURATION", "a duration, such as P1M; with a date, also show its end"),
                        Option.value('E', "expected", "TEXT", "exit with 1 if the date differs from TEXT"),
                        Option.flag('s', "seconds", "show dates as seconds since the year 1"),
                        Option.flag('S', "epoch", "show dates as seconds since 1970"),
                        Option.flag('L', "local", "show dates with their original offset"),
                        Option.flag('O', "ordinal", "show the day of the year"),
                        Option.flag('W', "week", "show week and day of the week"),
                        Common.VERBOSE),
                List.of("iso8601 -d '2030-01-31 12:00:00 +01:00'", "iso8601 -d 2030-01-31 -D P1M", "iso8601 -D PT90M"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        words.refuseOperands("specify a date with --date");
        ZoneId zone = session.clock().getZone();
        Optional<OffsetDateTime> date = Optional.empty();
        if (words.has("now")) {
            date = Optional.of(session.clock().instant().atZone(zone).toOffsetDateTime());
            session.println("Current date/time: " + shown(date.get(), words));
        } else if (words.has("date")) {
            date = Optional.of(date(words.value("date").orElse(""), zone));
            session.println("Date: " + shown(date.get(), words));
        }
        Optional<IsoDuration> duration = Optional.empty();
        if (words.has("duration")) {
            duration = Optional.of(duration(words.value("duration").orElse("")));
            session.println("Duration: " + duration.get().text());
        }
        if (words.has("period")) {
            period(session, words.value("period").orElse(""), zone);
        }
        if (date.isPresent() && duration.isPresent()) {
            date = Optional.of(duration.get().after(date.get()));
            session.println("Duration ends at: " + shown(date.get(), words));
        }
        boolean other = words.has("expected")
                && date.isPresent()
                && !shown(date.get(), words).equals(words.value("expected").orElse(""));
        return other ? ExitCode.ERROR : ExitCode.OK;
    }

    private static void period(Session session, String text, ZoneId zone) throws Refusal {
        String[] ends = text.split("/", -1);
        if (ends.length != 2 || ends[0].startsWith("P") && ends[1].startsWith("P")) {
            throw invalid("period", text, "2030-01-01/P1M or 2030-01-01/2030-01-31");
        }
        OffsetDateTime start =
                ends[0].startsWith("P") ? duration(ends[0]).before(date(ends[1], zone)) : date(ends[0], zone);
        OffsetDateTime end = ends[1].startsWith("P") ? duration(ends[1]).after(start) : date(ends[1], zone);
        session.println("Period: " + shown(start, session.words()) + " to " + shown(end, session.words()));
    }

    private static OffsetDateTime date(String text, ZoneId zone) throws Refusal {
        Instant instant = IsoTime.instant(text, zone).orElseThrow(() -> invalid("date", text, "2030-01-31T12:00:00Z"));
        ZoneId where = IsoTime.offset(text).map(ZoneId.class::cast).orElse(zone);
        return instant.atZone(where).toOffsetDateTime();
    }

    private static IsoDuration duration(String text) throws Refusal {
        return IsoDuration.of(text).orElseThrow(() -> invalid("duration", text, "P1M or PT90M"));
    }

    private static Refusal invalid(String what, String text, String example) {
        return new Refusal(ExitCode.INVALID, "'" + text + "' is not an ISO 8601 " + what + " such as " + example);
    }

    private static String shown(OffsetDateTime date, Parsed words) {
        long seconds = date.toEpochSecond();
        if (words.has("seconds")) {
            return String.valueOf(seconds + SECONDS_BEFORE_EPOCH);
        }
        if (words.has("epoch")) {
            return String.valueOf(seconds);
        }
        OffsetDateTime there = words.has("local") ? date : date.withOffsetSameInstant(ZoneOffset.UTC);
        String day = words.has("week") ? "YYYY-'W'ww-e" : words.has("ordinal") ? "uuuu-DDD" : "uuuu-MM-dd";
        return DateTimeFormatter.ofPattern(day + " HH:mm:ss", WEEKS).format(there)
                + (there.getOffset().equals(ZoneOffset.UTC) ? "Z" : " " + there.getOffset());
    }
}
