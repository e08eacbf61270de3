package org.systole.cib.settings;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The only parser of the durations in a configuration. */
public final class Literals {
    private static final Pattern WITH_UNIT = Pattern.compile("\\+?(\\d{1,19}(?:\\.\\d{0,19})?)\\s*([a-z]*)");
    private static final Pattern ISO = Pattern.compile("p(?=t?\\d)(?:(\\d{1,9})y)?(?:(\\d{1,9})m)?(?:(\\d{1,9})w)?"
            + "(?:(\\d{1,9})d)?t?(?:(\\d{1,9})h)?(?:(\\d{1,9})m)?(?:(\\d{1,9}(?:\\.\\d{1,9})?)s)?");

    private static final long DAY = 86_400_000;

    /** Milliseconds for each group of {@link #ISO}. */
    private static final long[] ISO_UNITS = {365 * DAY, 30 * DAY, 7 * DAY, DAY, 3_600_000, 60_000, 1000};

    /** Longer durations are cut to this, about 30 000 years, so that sums of milliseconds cannot overflow. */
    private static final BigDecimal MAX_MILLIS = BigDecimal.TEN.pow(15);

    private Literals() {}

    /**
     * Parses a number with an optional unit (seconds by default), or an ISO 8601 duration, in any case. The {@code T}
     * may be missing ({@code P10S}). The result is never negative and is rounded down to milliseconds.
     */
    public static Optional<Duration> duration(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        Matcher simple = WITH_UNIT.matcher(word);
        if (simple.matches()) {
            return millisPer(simple.group(2)).map(unit -> limited(new BigDecimal(simple.group(1)).multiply(unit)));
        }
        Matcher iso = ISO.matcher(word);
        if (!iso.matches()) {
            return Optional.empty();
        }
        BigDecimal millis = BigDecimal.ZERO;
        for (int i = 0; i < ISO_UNITS.length; i++) {
            String part = iso.group(i + 1);
            if (part != null) {
                millis = millis.add(new BigDecimal(part).multiply(BigDecimal.valueOf(ISO_UNITS[i])));
            }
        }
        return Optional.of(limited(millis));
    }

    private static Optional<BigDecimal> millisPer(String unit) {
        return switch (unit) {
            case "us", "usec" -> Optional.of(BigDecimal.valueOf(1, 3));
            case "ms", "msec" -> Optional.of(BigDecimal.ONE);
            case "", "s", "sec", "secs", "second", "seconds" -> Optional.of(BigDecimal.valueOf(1000));
            case "m", "min", "mins", "minute", "minutes" -> Optional.of(BigDecimal.valueOf(60_000));
            case "h", "hr", "hrs", "hour", "hours" -> Optional.of(BigDecimal.valueOf(3_600_000));
            default -> Optional.empty();
        };
    }

    private static Duration limited(BigDecimal millis) {
        return Duration.ofMillis(millis.min(MAX_MILLIS).longValue());
    }
}
