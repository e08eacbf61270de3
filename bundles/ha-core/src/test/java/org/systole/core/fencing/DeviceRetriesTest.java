package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.FencingDriver.Request;

class DeviceRetriesTest {
    private static final Outcome FAILED = new Outcome.Failed("refused", List.of());

    private Duration now = Duration.ZERO;
    private final DeviceRetries retries = new DeviceRetries(
            new Request(Kind.OFF, List.of("1", "2"), Map.of(), Duration.ofSeconds(60)), 2, () -> now.toNanos());

    @Test
    void aRetryGetsTheTimeThatIsLeft() {
        now = Duration.ofSeconds(10);
        assertThat(retries.isDueAfter(FAILED)).isTrue();
        assertThat(retries.next().orElseThrow().timeout()).hasSeconds(50);
        now = Duration.ofSeconds(61);
        assertThat(retries.next()).isEmpty();
    }

    @Test
    void noRetryBeginsInTheLastThird() {
        now = Duration.ofSeconds(40);
        assertThat(retries.isDueAfter(FAILED)).isFalse();
    }

    @Test
    void aFailedRetryDoesNotHideThatOnePlugWasSwitched() {
        Outcome onePlug = new Outcome.Confirmed(new TreeMap<>(Map.of("1", PowerState.OFF)), List.of());
        assertThat(retries.isDueAfter(onePlug)).isTrue();
        assertThat(retries.isDueAfter(FAILED)).isFalse();
        assertThat(retries.outcome()).isInstanceOf(Outcome.Unknown.class);
    }
}
