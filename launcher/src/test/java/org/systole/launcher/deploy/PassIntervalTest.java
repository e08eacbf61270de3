package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PassIntervalTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final PassInterval interval = new PassInterval(nanos::get);

    @Test
    void scansBecomeRareWithoutActivity() {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(interval.next(false)).isEqualTo(PassInterval.RECENT);

        nanos.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThat(interval.next(false)).hasSeconds(2);

        nanos.addAndGet(PassInterval.IDLE_AFTER.toNanos());
        assertThat(interval.next(false)).isEqualTo(PassInterval.IDLE);
    }

    @Test
    void aNotificationEndsTheIdleState() {
        nanos.addAndGet(PassInterval.IDLE_AFTER.toNanos());

        interval.onActivity();

        assertThat(interval.next(false)).isEqualTo(PassInterval.RECENT);
    }

    @Test
    void aChangeThatAScanFindsEndsTheIdleState() {
        nanos.addAndGet(PassInterval.IDLE_AFTER.toNanos());

        assertThat(interval.next(true)).isEqualTo(PassInterval.BUSY);
        assertThat(interval.next(false)).isEqualTo(PassInterval.RECENT);
    }
}
