package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.node.TickInterval.ACTIVE;
import static org.systole.core.node.TickInterval.IDLE;
import static org.systole.core.node.TickInterval.IDLE_AFTER;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;

class TickIntervalTest {
    private static final long DEADTIME = Duration.ofSeconds(3).toNanos();

    private final TickInterval interval = new TickInterval(false, 0);

    private long after(Event event, List<Effect> effects, boolean quorate) {
        interval.onStep(event, effects, quorate, IDLE_AFTER);
        return interval.next(DEADTIME, IDLE_AFTER);
    }

    @Test
    void ticksBecomeRareWithoutActivity() {
        assertThat(interval.next(DEADTIME, IDLE_AFTER - 1)).isEqualTo(ACTIVE);
        assertThat(after(new Event.Tick(), List.of(new Effect.FeedWatchdog()), true))
                .isEqualTo(IDLE);
    }

    @Test
    void anEventIsActivity() {
        assertThat(after(new Event.DrainSelf(), List.of(), true)).isEqualTo(ACTIVE);
    }

    @Test
    void aTimerThatExpiresIsActivity() {
        assertThat(after(new Event.Tick(), List.of(new Effect.FindSeed()), true))
                .isEqualTo(ACTIVE);
    }

    @Test
    void aNodeWithoutQuorumIsNeverIdle() {
        assertThat(after(new Event.Tick(), List.of(), false)).isEqualTo(ACTIVE);
    }

    @Test
    void aWatchdogIsAlwaysFedAtTheShortInterval() {
        assertThat(new TickInterval(true, 0).next(DEADTIME, IDLE_AFTER)).isEqualTo(ACTIVE);
    }

    @Test
    void aShortDeadtimeLimitsTheInterval() {
        assertThat(interval.next(DEADTIME / 2, IDLE_AFTER)).isEqualTo(IDLE / 2);
        assertThat(interval.next(0, IDLE_AFTER)).isEqualTo(ACTIVE);
    }
}
