package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StallTimerTest {
    private final StallTimer timer = new StallTimer();

    private long stalledMillis(OptionalLong step, long nowMillis) {
        return timer.sample(step, Duration.ofMillis(nowMillis).toNanos()).toMillis();
    }

    @Test
    void countsOnlyWhileTheSameStepRuns() {
        assertThat(stalledMillis(OptionalLong.of(1), 0)).isZero();
        assertThat(stalledMillis(OptionalLong.of(1), 500)).isEqualTo(500);
        assertThat(stalledMillis(OptionalLong.of(3), 1000)).isZero();
        assertThat(stalledMillis(OptionalLong.empty(), 1500)).isZero();
        assertThat(stalledMillis(OptionalLong.empty(), 2000)).isZero();
    }

    @Test
    void aPauseOfTheProcessCountsAsOneSecond() {
        stalledMillis(OptionalLong.of(1), 0);

        assertThat(stalledMillis(OptionalLong.of(1), 60_000)).isEqualTo(1000);
    }
}
