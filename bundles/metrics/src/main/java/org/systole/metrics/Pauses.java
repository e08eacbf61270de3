package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;
import org.systole.support.DeferredTask;

/**
 * Adds up how long this process stood still: a collection of garbage, SIGSTOP, a frozen or an overloaded machine. That
 * takes a timer, so it runs only while the metrics are scraped.
 */
final class Pauses implements AutoCloseable {
    /** Less than this is the everyday lateness of a timer. */
    private static final Duration TOLERATED = Duration.ofMillis(100);

    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration AFTER_SCRAPE = Duration.ofMinutes(10);

    private final DeferredTask timer = new DeferredTask("systole-metrics-pauses", this::measure);
    private Duration total = Duration.ZERO;
    private Duration longest = Duration.ZERO;
    private boolean measuring;
    private long scrapedAt;
    private long dueAt;

    private void schedule() {
        dueAt = System.nanoTime() + INTERVAL.toNanos();
        timer.runWithin(INTERVAL);
    }

    private synchronized void measure() {
        long now = System.nanoTime();
        Duration late = Duration.ofNanos(now - dueAt);
        if (late.compareTo(TOLERATED) > 0) {
            total = total.plus(late);
            longest = longest.compareTo(late) < 0 ? late : longest;
        }
        measuring = now - scrapedAt < AFTER_SCRAPE.toNanos();
        if (measuring) {
            schedule();
        }
    }

    synchronized List<MetricSnapshot> families() {
        scrapedAt = System.nanoTime();
        if (!measuring) {
            measuring = true;
            schedule();
        }
        return List.of(
                new Family("systole_pause_seconds", "Total time for which this node's process was paused")
                        .with(total.toMillis() / 1000.0)
                        .counter(),
                new Family("systole_longest_pause_seconds", "Longest pause of this node's process")
                        .with(longest.toMillis() / 1000.0)
                        .gauge());
    }

    @Override
    public void close() {
        timer.close();
    }
}
