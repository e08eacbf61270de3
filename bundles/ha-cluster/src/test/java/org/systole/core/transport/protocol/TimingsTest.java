package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimingsTest {
    private static Timings timings(int deadtimeSeconds) {
        return Timings.of(Duration.ofMillis(500), Duration.ofSeconds(deadtimeSeconds));
    }

    @Test
    void responseLimitsGrowWithDeadtime() {
        assertThat(timings(3)).isEqualTo(new Timings(500, 2500, 250, 500, 500));
        assertThat(timings(30)).isEqualTo(new Timings(500, 27_250, 2500, 500, 5000));
    }

    @Test
    void aSilentNodeIsStillExcludedAfterDeadtime() {
        for (int seconds = 1; seconds <= 600; seconds++) {
            Timings limits = timings(seconds);
            assertThat(limits.silence() + limits.heartbeat() / 2 + limits.verify())
                    .isEqualTo(seconds * 1000L);
        }
    }

    @Test
    void aChangeAtRunTimeReachesTheMembershipProtocol() {
        GuardedGms gms = new GuardedGms(3, timings(3));
        gms.use(timings(30));
        assertThat(gms.getViewAckCollectionTimeout()).isEqualTo(5000);
    }
}
