package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;

/** Adds up how long this process stood still: a collection of garbage, SIGSTOP, a frozen or an overloaded machine. */
final class Pauses {
    /** Less than this is the everyday lateness of a timer. */
    private static final Duration TOLERATED = Duration.ofMillis(100);

    private Duration total = Duration.ZERO;
    private Duration longest = Duration.ZERO;

    /** A wait was longer than it should have been. */
    synchronized void late(Duration by) {
        if (by.compareTo(TOLERATED) > 0) {
            total = total.plus(by);
            longest = longest.compareTo(by) < 0 ? by : longest;
        }
    }

    synchronized List<MetricSnapshot> families() {
        return List.of(
                new Family("systole_pause_seconds", "Total time for which this node's process was paused")
                        .with(total.toMillis() / 1000.0)
                        .counter(),
                new Family("systole_longest_pause_seconds", "Longest pause since this node's process started")
                        .with(longest.toMillis() / 1000.0)
                        .gauge());
    }
}
