package org.systole.core.worker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Tracks whether a connection carries a large transfer. With packet loss, such a transfer delays the heartbeats behind
 * it, and would do so again if it were restarted on another connection. Thread-safe.
 */
final class TransferActivity {
    static final int LARGE_BYTES = 8000;

    /** TCP waits about this long in all for six retransmissions of one segment. */
    static final Duration MAX_STALL = Duration.ofSeconds(15);

    /** Bridges the time between two parts of one transfer. */
    static final Duration MAX_GAP = Duration.ofSeconds(1);

    private final LongSupplier nanoTime;
    private final AtomicInteger exchanges = new AtomicInteger();
    private volatile boolean receiving;
    private volatile long progressNanos;

    TransferActivity(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.progressNanos = nanoTime.getAsLong() - MAX_STALL.toNanos();
    }

    /** Records that so many bytes of an incoming frame have arrived. */
    void received(int bytes, int frameBytes) {
        if (frameBytes >= LARGE_BYTES) {
            progressNanos = nanoTime.getAsLong();
            receiving = bytes < frameBytes;
        }
    }

    /** Counts a request as a transfer until it has its response. */
    void track(CompletableFuture<?> response) {
        progressNanos = nanoTime.getAsLong();
        exchanges.incrementAndGet();
        var _ = response.whenComplete((result, failure) -> {
            progressNanos = nanoTime.getAsLong();
            exchanges.decrementAndGet();
        });
    }

    boolean isActive() {
        Duration limit = (receiving || exchanges.get() > 0) ? MAX_STALL : MAX_GAP;
        return nanoTime.getAsLong() - progressNanos < limit.toNanos();
    }
}
