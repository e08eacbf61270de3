package org.systole.core.fencing.config;

import java.time.Duration;
import org.systole.cib.settings.Literals;

/** Fencing times, in every spelling of {@link Text#span} and in any case. */
public final class FencingTimes {
    /** Keeps sums of times within the range of a nanosecond clock. */
    private static final Duration LONGEST = Duration.ofDays(30);

    private FencingTimes() {}

    /** The time, or the given one where the text is none or is zero. */
    public static Duration parse(String text, Duration otherwise) {
        return Literals.duration(text)
                .filter(time -> !time.isZero())
                .map(FencingTimes::limited)
                .orElse(otherwise);
    }

    /** The time, but no more than 30 days. */
    public static Duration limited(Duration time) {
        return time.compareTo(LONGEST) < 0 ? time : LONGEST;
    }
}
