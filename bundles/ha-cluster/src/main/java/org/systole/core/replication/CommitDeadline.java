package org.systole.core.replication;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when a leader that commits nothing steps down, as when acknowledgements do not reach it. Each time that this
 * leads to no commit the limit doubles, so that a slow cluster still gets its work done. Not thread-safe.
 */
final class CommitDeadline {
    /** Longer than {@link StallMonitor#ANNOUNCE_AFTER}, so that it is known by then whose disk hangs. */
    static final Duration FIRST_LIMIT = Duration.ofSeconds(7);

    /** Long enough for the others to elect one of them. */
    static final Duration STEP_DOWN = Duration.ofSeconds(3);

    private final StallTimer timer = new StallTimer();
    private Duration limit = FIRST_LIMIT;
    private long lastCommitIndex;
    private OptionalLong steppedDownAt = OptionalLong.empty();

    /**
     * Returns whether this node must stay out of the election now.
     *
     * @param waiting whether it leads, has uncommitted entries, and could be replaced
     */
    boolean sample(long commitIndex, boolean waiting, long nowNanos) {
        if (commitIndex != lastCommitIndex) {
            lastCommitIndex = commitIndex;
            limit = FIRST_LIMIT;
        }
        if (steppedDownAt.isPresent() && nowNanos - steppedDownAt.getAsLong() >= STEP_DOWN.toNanos()) {
            steppedDownAt = OptionalLong.empty();
        }
        boolean counts = waiting && steppedDownAt.isEmpty();
        Duration waited = timer.sample(counts ? OptionalLong.of(commitIndex) : OptionalLong.empty(), nowNanos);
        if (waited.compareTo(limit) >= 0) {
            steppedDownAt = OptionalLong.of(nowNanos);
            limit = limit.multipliedBy(2);
        }
        return steppedDownAt.isPresent();
    }
}
