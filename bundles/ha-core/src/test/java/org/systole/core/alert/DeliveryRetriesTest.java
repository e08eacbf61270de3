package org.systole.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeliveryRetriesTest {
    private final DeliveryRetries retries = new DeliveryRetries();

    @Test
    void retriesForAnHourWithPausesOfAtMostThirtySeconds() {
        long now = 0;
        while (retries.failed("503", now)) {
            assertThat(Duration.ofNanos(retries.nanosLeft(now)))
                    .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(30));
            assertThat(retries.problem(now).isPresent()).isEqualTo(now > 0);
            now += retries.nanosLeft(now);
        }
        assertThat(Duration.ofNanos(now).toMinutes()).isEqualTo(60);

        retries.endRetries();
        assertThat(retries.failed("503", now)).as("the next message").isTrue();
    }

    @Test
    void aLostEventIsReportedForAnHourOrUntilADelivery() {
        retries.lost("no such user", 0);
        assertThat(retries.problem(1)).contains("has lost an event: no such user");
        assertThat(retries.problem(DeliveryRetries.LIMIT.toNanos())).isEmpty();

        retries.reset();
        assertThat(retries.problem(1)).isEmpty();
    }
}
