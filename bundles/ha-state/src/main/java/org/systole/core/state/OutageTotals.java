package org.systole.core.state;

/**
 * The sum of some outages.
 *
 * @param longestMillis the length of the longest one
 */
public record OutageTotals(long count, long millis, long longestMillis) {
    public static final OutageTotals NONE = new OutageTotals(0, 0, 0);

    /** Adds an outage of which only {@code countedMillis} may lie in the period of interest. */
    OutageTotals plus(long countedMillis, long wholeMillis) {
        return new OutageTotals(count + 1, millis + countedMillis, Math.max(longestMillis, wholeMillis));
    }

    OutageTotals limitedTo(long maxMillis) {
        return new OutageTotals(count, Math.min(millis, maxMillis), longestMillis);
    }
}
