package org.systole.core.worker;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A token bucket. Thread-safe. */
public final class RateLimit {
    private final long perSecond;
    private final double burst;
    private final LongSupplier nanoTime;
    private double available;
    private long refilledNanos;

    public RateLimit(long perSecond, long burst, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.burst = (double) burst;
        this.nanoTime = nanoTime;
        this.available = this.burst;
        this.refilledNanos = nanoTime.getAsLong();
    }

    /** Takes the amount, if that much is available. */
    public synchronized boolean tryAcquire(long amount) {
        long now = nanoTime.getAsLong();
        available =
                Math.min(burst, available + (double) (now - refilledNanos) * perSecond / TimeUnit.SECONDS.toNanos(1));
        refilledNanos = now;
        if (available < amount) {
            return false;
        }
        available -= amount;
        return true;
    }
}
