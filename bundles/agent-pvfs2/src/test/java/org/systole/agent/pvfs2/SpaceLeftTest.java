package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SpaceLeftTest {
    private static final long GIB = 1L << 30;

    private static Duration waitWith(long freeGib) {
        return new SpaceLeft("/san", freeGib * GIB, 1000 * GIB, SpaceLeft.defaultReserve(1000 * GIB)).safeFor();
    }

    @Test
    void theReserveIsATenthOfTheDiskUpTo4Gib() {
        assertThat(SpaceLeft.defaultReserve(20 * GIB)).isEqualTo(2 * GIB);
        assertThat(SpaceLeft.defaultReserve(50_000 * GIB)).isEqualTo(4 * GIB);
    }

    @Test
    void theLessIsFreeTheSoonerItIsMeasuredAgain() {
        assertThat(waitWith(500)).isEqualTo(Duration.ofSeconds(10));
        assertThat(waitWith(13).toMillis()).isBetween(1000L, 1100L);
        assertThat(waitWith(4).toMillis()).isBetween(100L, 110L);
    }
}
