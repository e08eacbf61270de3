package org.systole.core.transport.protocol;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jgroups.util.TimeScheduler;

/** Does something again and again, one time after the other, for as long as there is a reason to. */
public final class Ticks {
    private final long millis;
    private final boolean onTimerThread;
    private final BooleanSupplier reason;
    private final Runnable work;
    private final AtomicBoolean coming = new AtomicBoolean();
    private volatile TimeScheduler timer;
    private Future<?> looks;

    /** @param reason must not wait, as it is asked on the thread that sends the keepalives too */
    public Ticks(long millis, BooleanSupplier reason, Runnable work) {
        this(millis, false, reason, work);
    }

    private Ticks(long millis, boolean onTimerThread, BooleanSupplier reason, Runnable work) {
        this.millis = millis;
        this.onTimerThread = onTimerThread;
        this.reason = reason;
        this.work = work;
    }

    /** For work that never waits. It runs on the timer's own thread, at multiples of the period. */
    static Ticks onTimerThread(long millis, BooleanSupplier reason, Runnable work) {
        return new Ticks(millis, true, reason, work);
    }

    /** Also finds a reason that nobody has told of, whenever the timer of an idle node wakes. */
    public synchronized void start(TimeScheduler by) {
        timer = by;
        looks = by.scheduleWithFixedDelay(this::wake, millis, ProtocolTimer.IDLE_MILLIS, TimeUnit.MILLISECONDS, false);
    }

    /** There may be a reason. */
    public void wake() {
        TimeScheduler by = timer;
        if (by != null && !coming.get() && reason.getAsBoolean() && coming.compareAndSet(false, true)) {
            long period = TimeUnit.MILLISECONDS.toNanos(millis);
            long delay = onTimerThread ? ProtocolTimer.untilMultiple(period, 0) : period;
            var _ = by.schedule(this::tick, delay, TimeUnit.NANOSECONDS, !onTimerThread);
        }
    }

    private void tick() {
        try {
            if (timer != null) {
                work.run();
            }
        } finally {
            coming.set(false);
            wake();
        }
    }

    public synchronized void stop() {
        timer = null;
        if (looks != null) {
            looks.cancel(false);
        }
    }
}
