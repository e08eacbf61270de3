package org.systole.core.transport.protocol;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jgroups.protocols.TP;
import org.jgroups.util.TimeScheduler3;

/**
 * The timer of the protocol stack. It differs from that of JGroups in two ways:
 *
 * <ul>
 *   <li>Tasks with a fixed delay run at multiples of that delay, so that several share one wake-up.
 *   <li>A task for which no thread can be started is retried. JGroups drops it, and with it all later runs of a
 *       periodic task such as the failure detector.
 * </ul>
 */
public final class ProtocolTimer extends TimeScheduler3 {
    /** How often the timer wakes on an idle node with the default {@code keepalive}. */
    static final long IDLE_MILLIS = 500;

    private static final long ORIGIN = System.nanoTime();
    private static final long RETRY_MILLIS = 50;

    /** A delay is shortened by at most this fraction of it, so that failure detection does not become hasty. */
    private static final int SHORTENING_DIVISOR = 20;

    private final TP transport;

    public ProtocolTimer(TP transport) {
        super(transport.getThreadPool(), null, false);
        this.transport = transport;
    }

    /** The transport creates its thread factory when it is initialized. */
    @Override
    public synchronized void start() {
        timer_thread_factory = transport.getThreadFactory();
        super.start();
    }

    @Override
    public Future<?> scheduleWithFixedDelay(
            Runnable work, long initialDelay, long delay, TimeUnit unit, boolean canBlock) {
        return doSchedule(new AlignedTask(work, initialDelay, delay, unit, canBlock), initialDelay);
    }

    @Override
    protected void submitToPool(TimeScheduler3.Task task) {
        try {
            super.submitToPool(task);
        } catch (OutOfMemoryError noThread) {
            var _ = add(new TimeScheduler3.Task(() -> submitToPool(task), RETRY_MILLIS, TimeUnit.MILLISECONDS, false));
        }
    }

    /**
     * The delay until the next multiple of the period. A task that is late approaches the multiples over several runs,
     * so the result is never longer than the period, and at most a twentieth shorter.
     */
    static long alignedDelay(long elapsed, long period) {
        return Math.max(period - Math.floorMod(elapsed, period), period - period / SHORTENING_DIVISOR);
    }

    /** The nanoseconds until the first multiple of the period that is more than {@code least} away. */
    static long untilMultiple(long period, long least) {
        return least + period - Math.floorMod(System.nanoTime() + least - ORIGIN, period);
    }

    /** The delay nearest to this one that needs no wake-up of its own on an idle node. */
    static long sharedDelayMillis(long millis) {
        long period = TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
        long least = Math.max(0, TimeUnit.MILLISECONDS.toNanos(millis) - period / 2);
        return Math.ceilDiv(untilMultiple(period, least), TimeUnit.MILLISECONDS.toNanos(1));
    }

    private final class AlignedTask extends TimeScheduler3.Task {
        private final long periodNanos;

        AlignedTask(Runnable work, long initialDelay, long period, TimeUnit unit, boolean canBlock) {
            super(work, initialDelay, unit, canBlock);
            this.periodNanos = Math.max(1, unit.toNanos(period));
        }

        @Override
        public void run() {
            super.run();
            if (!cancelled) {
                creation_time = System.nanoTime();
                delay = alignedDelay(creation_time - ORIGIN, periodNanos);
                done = false;
                var _ = add(this);
            }
        }
    }
}
