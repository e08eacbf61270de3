package org.systole.core.command.syntax;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.UsageError;

/** Options that several programs share. */
public final class Common {
    public static final Option DRY_RUN =
            Option.flag(' ', "dry-run", "show what would happen without changing anything");
    public static final Option EXPECT =
            Option.value(' ', "expect", "TOKEN", "refuse if the effect differs from the dry run with this token");
    public static final Option REASON =
            Option.value(' ', "reason", "TEXT", "reason for the change; recorded in the history");
    public static final Option TIMEOUT =
            Option.value('t', "timeout", "SECONDS", "how long to wait for the cluster (30)");
    public static final Option LONG_TIMEOUT = Option.value(' ', "timeout", "SECONDS", TIMEOUT.help());
    public static final Option VERBOSE = Option.flag('V', "verbose", "print more details");
    public static final Option QUIET = Option.flag('Q', "quiet", "print values only");
    public static final Option FORCE = Option.flag('f', "force", "override safety checks");

    public static final Option YES = Option.flag('y', "yes", "proceed even if resources stop or a node is fenced");
    public static final Option XML_FILE = Option.value('x', "xml-file", "FILE", "work on this file, as with CIB_file");

    private static final Pattern TIME =
            Pattern.compile("(?:(\\d{4})-(\\d{1,2})-(\\d{1,2}))?[ T]*" + "(?:(\\d{1,2}):(\\d{1,2})(?::(\\d{1,2}))?)?");

    private Common() {}

    /** Reads the argument of an option that takes a date, a time of day, or both. */
    public static Instant time(String option, String given, Instant now, ZoneId zone) throws UsageError {
        String wrong = "--" + option + " " + given + " is not a time such as \"2030-1-31 12:00:00\"";
        Matcher parts = TIME.matcher(given.strip());
        if (given.isBlank() || !parts.matches()) {
            throw new UsageError(wrong);
        }
        try {
            LocalDate date = parts.group(1) == null
                    ? LocalDate.ofInstant(now, zone)
                    : LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
            return date.atTime(LocalTime.of(number(parts, 4), number(parts, 5), number(parts, 6)))
                    .atZone(zone)
                    .toInstant();
        } catch (DateTimeException e) {
            throw new UsageError(wrong + ": " + e.getMessage());
        }
    }

    private static int number(Matcher parts, int group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }
}
