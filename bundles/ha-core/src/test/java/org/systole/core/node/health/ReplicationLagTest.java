package org.systole.core.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplicationLagTest {
    private static final long LIMIT = ReplicationLag.LIMIT.toNanos();

    private final ReplicationLag lag = new ReplicationLag();

    @Test
    void theOldestMissingIndexCounts() {
        lag.leaderApplied(10, 0);
        lag.leaderApplied(10, 1);
        lag.leaderApplied(20, 2);

        assertThat(lag.exceedsLimit(9, LIMIT - 1)).isFalse();
        assertThat(lag.exceedsLimit(9, LIMIT)).isTrue();
        assertThat(lag.exceedsLimit(10, LIMIT)).isFalse();
        assertThat(lag.exceedsLimit(19, LIMIT + 2)).isTrue();
        assertThat(lag.exceedsLimit(20, LIMIT + 2)).isFalse();
    }

    @Test
    void entriesThatTheNewLeaderLacksAreNotAwaited() {
        lag.leaderApplied(20, 0);
        lag.leaderApplied(10, 1);

        assertThat(lag.exceedsLimit(10, 2 * LIMIT)).isFalse();
    }
}
