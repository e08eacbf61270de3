package org.systole.core.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.systole.core.registry.PluginCallStatistics.Calls;
import org.systole.core.registry.PluginCallStatistics.LastError;

/** Counts the calls of one operation of one type. Thread-safe. */
final class CallCounter {
    private final long bundleId;
    private final String kind;
    private final String type;
    private final String operation;
    private long calls;
    private long failures;
    private long timeouts;
    private int inProgress;
    private long totalNanos;
    private long longestNanos;
    private Optional<LastError> lastError = Optional.empty();

    CallCounter(long bundleId, String kind, String type, String operation) {
        this.bundleId = bundleId;
        this.kind = kind;
        this.type = type;
        this.operation = operation;
    }

    synchronized void started() {
        calls++;
        inProgress++;
    }

    synchronized void returned(long nanos) {
        inProgress--;
        totalNanos += nanos;
        longestNanos = Math.max(longestNanos, nanos);
    }

    synchronized void failed(String description) {
        failures++;
        lastError = Optional.of(new LastError(Instant.now(), description));
    }

    synchronized void timedOut(String description) {
        timeouts++;
        lastError = Optional.of(new LastError(Instant.now(), description));
    }

    synchronized Calls snapshot() {
        return new Calls(
                bundleId,
                kind,
                type,
                operation,
                calls,
                failures,
                timeouts,
                inProgress,
                Duration.ofNanos(totalNanos),
                Duration.ofNanos(longestNanos),
                lastError);
    }
}
