package org.systole.core.state;

import java.util.OptionalDouble;

/**
 * How much of a period a service has run. Times are in milliseconds.
 *
 * @param from the later of the requested time and the time at which the service was first seen running
 * @param wantedMillis the period without the time in which the service was disabled
 * @param exact false if the period begins among records that were dropped. All of those are then counted, so the
 *     availability is a lower bound.
 */
public record Availability(
        String service, long from, long wantedMillis, OutageTotals unplanned, OutageTotals planned, boolean exact) {
    /** The share of the wanted time without an unplanned outage; empty if the service was never wanted. */
    public OptionalDouble ratio() {
        return without(unplanned.millis());
    }

    /** The share of the wanted time without any outage. */
    public OptionalDouble ratioWithPlanned() {
        return without(unplanned.millis() + planned.millis());
    }

    private OptionalDouble without(long downMillis) {
        return wantedMillis <= 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, 1 - (double) downMillis / wantedMillis));
    }
}
