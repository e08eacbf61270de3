package org.systole.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.systole.core.console.Patience;

class CalmTest {
    private int looks;

    private boolean calmWithin(int most, int startedAt) throws InterruptedException {
        return new Calm(() -> ++looks < startedAt, Duration.ofMillis(1), new Patience(most, () -> false)).await();
    }

    @Test
    void waitsUntilTheNodeHasStarted() throws InterruptedException {
        assertThat(calmWithin(100, 7)).isTrue();
        assertThat(looks).isEqualTo(7);
    }

    @Test
    void letsAnOperatorInAllTheSameWhenTheTimeIsOver() throws InterruptedException {
        assertThat(calmWithin(5, 7)).isFalse();
        assertThat(looks).isEqualTo(5);
    }
}
