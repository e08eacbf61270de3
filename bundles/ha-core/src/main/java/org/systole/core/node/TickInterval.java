package org.systole.core.node;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;

/**
 * How often the controller gets a tick. Ticks only advance its timers, while failures arrive as events, so an idle node
 * needs fewer. Times are in nanoseconds. Used by one thread.
 */
final class TickInterval {
    static final long ACTIVE = TimeUnit.MILLISECONDS.toNanos(100);
    static final long IDLE = TimeUnit.MILLISECONDS.toNanos(500);

    /** Longer than the controller's retry intervals and grace periods. */
    static final long IDLE_AFTER = TimeUnit.SECONDS.toNanos(5);

    /** The wait for a tick counts towards a pause, so it must be a small part of the limit. */
    private static final int TICKS_PER_PAUSE_LIMIT = 6;

    private final boolean hasWatchdog;
    private long lastActivity;

    /** A node with a watchdog keeps the short interval, because ticks feed the device. */
    TickInterval(boolean hasWatchdog, long now) {
        this.hasWatchdog = hasWatchdog;
        this.lastActivity = now;
    }

    /** Records a step of the controller. */
    void onStep(Event event, List<Effect> effects, boolean quorate, long now) {
        boolean routine =
                event instanceof Event.Tick || event instanceof Event.ClockRead || event instanceof Event.MonitorEnded;
        if (!routine || !quorate || !effects.stream().allMatch(Effect.FeedWatchdog.class::isInstance)) {
            lastActivity = now;
        }
    }

    long next(long pauseLimit, long now) {
        boolean idle = !hasWatchdog && now - lastActivity >= IDLE_AFTER;
        return idle ? Math.max(ACTIVE, Math.min(IDLE, pauseLimit / TICKS_PER_PAUSE_LIMIT)) : ACTIVE;
    }
}
