package org.systole.core.replication;

import java.time.Duration;
import java.util.OptionalLong;

/** Measures for how long one step has been running, not counting pauses of the whole process. Not thread-safe. */
final class StallTimer {
    /** A longer gap between two samples is a pause of the process. */
    private static final long MAX_GAP_NANOS = Duration.ofSeconds(1).toNanos();

    private OptionalLong step = OptionalLong.empty();
    private long sampledAt;
    private long stalledNanos;

    /** @param current the step that runs now, if any */
    Duration sample(OptionalLong current, long nowNanos) {
        boolean sameStep = current.isPresent() && current.equals(step);
        stalledNanos = sameStep ? stalledNanos + Math.min(nowNanos - sampledAt, MAX_GAP_NANOS) : 0;
        step = current;
        sampledAt = nowNanos;
        return Duration.ofNanos(stalledNanos);
    }
}
