package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartupDelayTest {
    private boolean busy;
    private final StartupDelay delay = new StartupDelay(() -> busy);

    @Test
    void needsALongerPauseOnABusyMachine() {
        busy = true;
        assertThat(delay.isOver("a", false, 0)).isFalse();
        assertThat(delay.isOver("a", false, StartupDelay.QUIET_MILLIS)).isFalse();
        assertThat(delay.isOver("a", false, StartupDelay.BUSY_QUIET_MILLIS)).isTrue();
    }

    @Test
    void endsForGoodWhenNothingChanges() {
        assertThat(delay.isOver("a", false, 90_000)).isFalse();
        assertThat(delay.isOver("b", false, 91_000)).isFalse();
        assertThat(delay.isOver("b", false, 91_100)).isFalse();
        assertThat(delay.isOver("b", false, 92_000)).isTrue();
        assertThat(delay.isOver("c", false, 92_001)).isTrue();
    }

    @Test
    void waitsForASlowOperationUpToTheLimit() {
        assertThat(delay.isOver("a", true, 0)).isFalse();
        assertThat(delay.isOver("a", true, 3 * StartupDelay.QUIET_MILLIS)).isFalse();
        assertThat(delay.isOver("a", true, StartupDelay.LIMIT_MILLIS)).isTrue();
    }

    @Test
    void withoutALimitEndsOnlyAfterAPause() {
        StartupDelay unlimited = StartupDelay.untilFirstPause();
        long late = 10 * StartupDelay.LIMIT_MILLIS;

        assertThat(unlimited.isOver("a", true, 0)).isFalse();
        assertThat(unlimited.isOver("a", true, late)).isFalse();
        assertThat(unlimited.isOver("a", false, late + StartupDelay.QUIET_MILLIS))
                .isTrue();
    }

    @Test
    void endsAtTheLimitInABusyCluster() {
        assertThat(delay.isOver("a", false, 0)).isFalse();
        assertThat(delay.isOver("b", false, StartupDelay.LIMIT_MILLIS - 1)).isFalse();
        assertThat(delay.isOver("c", false, StartupDelay.LIMIT_MILLIS)).isTrue();
    }
}
