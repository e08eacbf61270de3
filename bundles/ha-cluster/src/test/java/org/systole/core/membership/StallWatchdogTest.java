package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallWatchdogTest {
    private long nanos = 1;
    private final List<String> said = new ArrayList<>();
    private final StallWatchdog watchdog = new StallWatchdog(
            Duration.ofSeconds(10), () -> nanos, what -> said.add("stalled: " + what), who -> said.add("on: " + who));
    private final StallWatchdog.Progress progress = watchdog.watch("the loop");

    private void checks(int count, Duration gap) {
        for (int check = 0; check < count; check++) {
            nanos += gap.toNanos();
            watchdog.check();
        }
    }

    @Test
    void aStepThatTakesTooLongIsToldOnceAndSoIsItsEnd() {
        progress.begin();
        checks(20, Duration.ofMillis(500));
        assertThat(said).isEmpty();
        checks(60, Duration.ofMillis(500));
        assertThat(said).containsExactly("stalled: the loop has been blocked in one step for more than 10000 ms");
        progress.end();
        progress.begin();
        checks(2, Duration.ofMillis(500));
        assertThat(said).hasSize(2).last().isEqualTo("on: the loop");
    }

    @Test
    void rareChecksOfAnIdleWorkerDoNotDelayTheReport() {
        Duration next = watchdog.check();
        assertThat(next).isEqualTo(Duration.ofSeconds(1));
        long begun = nanos;
        progress.begin();

        while (said.isEmpty()) {
            nanos += next.toNanos();
            next = watchdog.check();
        }

        assertThat(Duration.ofNanos(nanos - begun)).isEqualTo(Duration.ofMillis(10_500));
    }

    @Test
    void manyStepsAreNoStallHoweverLongTheyTakeTogether() {
        for (int step = 0; step < 200; step++) {
            progress.begin();
            checks(5, Duration.ofMillis(500));
            progress.end();
        }
        assertThat(said).isEmpty();
    }

    /** The worker was as still as the one who watches it. */
    @Test
    void aPauseOfTheWholeProcessIsNoStall() {
        progress.begin();
        checks(3, Duration.ofMinutes(2));
        assertThat(said).isEmpty();
    }
}
