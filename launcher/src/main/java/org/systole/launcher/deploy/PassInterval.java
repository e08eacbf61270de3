package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How long the deployer waits for a notification before it scans anyway. Scans find changes that the file system does
 * not report, and plug-ins that fail later. They become rare on an idle node, to save CPU time.
 */
final class PassInterval {
    static final Duration BUSY = Duration.ofMillis(100);
    static final Duration RECENT = Duration.ofMillis(500);
    static final Duration IDLE = Duration.ofSeconds(5);
    static final Duration IDLE_AFTER = IDLE.multipliedBy(2);

    private final LongSupplier nanos;
    private long lastActivity;

    PassInterval(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastActivity = nanos.getAsLong();
    }

    /** Records a notification. */
    void onActivity() {
        lastActivity = nanos.getAsLong();
    }

    /** Returns the time until the next scan; {@code busy} says that a change is in progress. */
    Duration next(boolean busy) {
        if (busy) {
            onActivity();
            return BUSY;
        }
        long quiet = Math.min(nanos.getAsLong() - lastActivity, IDLE_AFTER.toNanos());
        return Duration.ofNanos(Math.max(RECENT.toNanos(), quiet / 2));
    }
}
