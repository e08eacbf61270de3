package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartupDelayTest {
    private final StartupDelay delay = new StartupDelay();

    @Test
    void endsForGoodWhenNothingChanges() {
        assertThat(delay.isOver("a", 90_000)).isFalse();
        assertThat(delay.isOver("b", 91_000)).isFalse();
        assertThat(delay.isOver("b", 91_100)).isFalse();
        assertThat(delay.isOver("b", 92_000)).isTrue();
        assertThat(delay.isOver("c", 92_001)).isTrue();
    }

    @Test
    void endsAtTheLimitInABusyCluster() {
        assertThat(delay.isOver("a", 0)).isFalse();
        assertThat(delay.isOver("b", StartupDelay.LIMIT_MILLIS - 1)).isFalse();
        assertThat(delay.isOver("c", StartupDelay.LIMIT_MILLIS)).isTrue();
    }
}
