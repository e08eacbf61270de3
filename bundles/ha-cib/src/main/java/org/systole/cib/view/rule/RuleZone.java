package org.systole.cib.view.rule;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;

/**
 * The time zones in which rules read what is written without one.
 *
 * @param dates of a date without an offset, such as {@code 2030-01-31 12:00}
 * @param hours in which it is a certain hour, weekday or month now, for {@code date_spec}
 */
public record RuleZone(ZoneId dates, ZoneId hours) {
    /** Where nobody said where the cluster is. */
    public static final RuleZone UTC = of(ZoneOffset.UTC);

    public RuleZone {
        Objects.requireNonNull(dates);
        Objects.requireNonNull(hours);
    }

    /** The same zone for both. */
    public static RuleZone of(ZoneId zone) {
        return new RuleZone(zone, zone);
    }
}
