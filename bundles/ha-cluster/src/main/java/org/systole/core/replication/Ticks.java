package org.systole.core.replication;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jgroups.util.TimeScheduler;

/** Does something again and again, one time after the other, for as long as there is a reason to. */
final class Ticks {
    /** For a reason that nobody has told of. */
    private static final long LOOK_MILLIS = 250;

    private final long millis;
    private final BooleanSupplier reason;
    private final Runnable work;
    private final AtomicBoolean coming = new AtomicBoolean();
    private volatile TimeScheduler timer;
    private Future<?> looks;

    /** @param reason must not wait, as it is asked on the thread that sends the keepalives too */
    Ticks(long millis, BooleanSupplier reason, Runnable work) {
        this.millis = millis;
        this.reason = reason;
        this.work = work;
    }

    synchronized void start(TimeScheduler by) {
        timer = by;
        looks = by.scheduleWithFixedDelay(this::wake, millis, LOOK_MILLIS, TimeUnit.MILLISECONDS, false);
    }

    /** There may be a reason. */
    void wake() {
        TimeScheduler by = timer;
        if (by != null && reason.getAsBoolean() && coming.compareAndSet(false, true)) {
            by.schedule(this::tick, millis, TimeUnit.MILLISECONDS);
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

    synchronized void stop() {
        timer = null;
        if (looks != null) {
            looks.cancel(false);
        }
    }
}
