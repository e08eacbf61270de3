package org.systole.core.replication;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when a leader steps down because an entry stays uncommitted for too long, as under heavy packet loss. That
 * earlier entries are still being committed does not help a member whose watchdog depends on a later one. The limit
 * doubles each time, so that a slow cluster still gets its work done. Not thread-safe.
 */
final class CommitDeadline {
    /** Longer than {@link StallMonitor#ANNOUNCE_AFTER}, so that it is known by then whose disk hangs. */
    static final Duration FIRST_LIMIT = Duration.ofSeconds(7);

    /** Long enough for the others to elect one of them. */
    static final Duration STEP_DOWN = Duration.ofSeconds(3);

    /** From this long after stepping down, a timely commit restores the first limit. */
    static final Duration RESTORE_AFTER = Duration.ofSeconds(60);

    private final StallTimer clock = new StallTimer();
    private final Deque<Appended> uncommitted = new ArrayDeque<>();
    private Duration limit = FIRST_LIMIT;
    private long lastCommitIndex;
    private Optional<Duration> steppedDownAt = Optional.empty();

    /** When the log was first seen to reach an index. */
    private record Appended(long index, Duration at) {}

    /**
     * Returns whether this node must stay out of the election now.
     *
     * @param waiting whether it leads, has uncommitted entries, and could be replaced
     */
    boolean sample(long commitIndex, long lastIndex, boolean waiting, long nowNanos) {
        Duration now = clock.sample(OptionalLong.of(0), nowNanos);
        if (commitIndex != lastCommitIndex
                && !steppedDownWithin(RESTORE_AFTER, now)
                && oldestAge(now).compareTo(FIRST_LIMIT) < 0) {
            limit = FIRST_LIMIT;
        }
        lastCommitIndex = commitIndex;
        boolean counts = waiting && !steppedDownWithin(STEP_DOWN, now);
        uncommitted.removeIf(entry -> !counts || entry.index() <= commitIndex);
        if (counts && (uncommitted.isEmpty() || uncommitted.getLast().index() < lastIndex)) {
            uncommitted.add(new Appended(lastIndex, now));
        }
        if (oldestAge(now).compareTo(limit) >= 0) {
            steppedDownAt = Optional.of(now);
            limit = limit.multipliedBy(2);
        }
        return steppedDownWithin(STEP_DOWN, now);
    }

    private Duration oldestAge(Duration now) {
        return uncommitted.isEmpty()
                ? Duration.ZERO
                : now.minus(uncommitted.getFirst().at());
    }

    private boolean steppedDownWithin(Duration span, Duration now) {
        return steppedDownAt.filter(at -> now.minus(at).compareTo(span) < 0).isPresent();
    }
}
