package org.systole.core.replication;

import java.time.Duration;

/**
 * How long a new leader that stays in view is left in peace. On busy machines the news of an election takes a while,
 * and those who have not heard it miss a leader; each further election would make them busier still. Times are
 * nanoseconds that only grow. Thread-safe.
 */
final class ElectionPace {
    private static final long SHORTEST = Duration.ofSeconds(1).toNanos();
    private static final long LONGEST = Duration.ofSeconds(16).toNanos();

    /** An election so long after the peace of the last one is a first one again. */
    private static final long FORGOTTEN = Duration.ofSeconds(10).toNanos();

    private long begun;
    private long peace;

    ElectionPace(long now) {
        begun = now - FORGOTTEN;
    }

    /** An election begins: a first one gets no peace, each that follows soon twice as much as the one before. */
    synchronized void begins(long now) {
        peace = now - begun >= peace + FORGOTTEN ? 0 : Math.min(LONGEST, Math.max(SHORTEST, 2 * peace));
        begun = now;
    }

    synchronized boolean mayDoubt(long now) {
        return now - begun >= peace;
    }
}
