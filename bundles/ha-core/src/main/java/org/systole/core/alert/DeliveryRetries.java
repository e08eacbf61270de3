package org.systole.core.alert;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The failures of one recipient. Times are as {@link System#nanoTime} counts. Thread-safe. */
final class DeliveryRetries {
    /** How long each message is retried, and how long a lost one is reported. */
    static final Duration LIMIT = Duration.ofHours(1);

    private static final long LONGEST_PAUSE_SECONDS = 30;

    private long pauseSeconds;
    private long firstFailure;
    private long lastFailure;
    private String retried = "";
    private String lost = "";
    private long lostAt;

    /** Records a failure that may pass. Returns false if the message has been retried for long enough. */
    synchronized boolean failed(String reason, long now) {
        firstFailure = isRetrying() ? firstFailure : now;
        lastFailure = now;
        pauseSeconds = Math.max(1, Math.min(LONGEST_PAUSE_SECONDS, 2 * pauseSeconds));
        retried = reason;
        return now - firstFailure < LIMIT.toNanos();
    }

    synchronized boolean isRetrying() {
        return pauseSeconds > 0;
    }

    synchronized long nanosLeft(long now) {
        return isRetrying() ? Math.max(0, TimeUnit.SECONDS.toNanos(pauseSeconds) - (now - lastFailure)) : 0;
    }

    synchronized Optional<String> retryReason() {
        return isRetrying() ? Optional.of(retried) : Optional.empty();
    }

    /** Makes the next retry due now. */
    synchronized void endPause() {
        lastFailure -= TimeUnit.SECONDS.toNanos(pauseSeconds);
    }

    /** Why an event was lost recently. The loss is not reported again. */
    synchronized Optional<String> takeLoss(long now) {
        String reason = now - lostAt < LIMIT.toNanos() ? lost : "";
        lost = "";
        return Optional.of(reason).filter(text -> !text.isEmpty());
    }

    /** The message is settled, or another node sends it. */
    synchronized void endRetries() {
        pauseSeconds = 0;
    }

    synchronized void lost(String reason, long now) {
        lost = reason;
        lostAt = now;
    }

    /** The recipient has accepted a message, or was changed. */
    synchronized void reset() {
        endRetries();
        lost = "";
    }

    /** A single failed attempt is not a problem. */
    synchronized Optional<String> problem(long now) {
        if (pauseSeconds > 1) {
            return Optional.of("cannot be delivered, and is retried: " + retried);
        }
        return lost.isEmpty() || now - lostAt >= LIMIT.toNanos()
                ? Optional.empty()
                : Optional.of("has lost an event: " + lost);
    }
}
