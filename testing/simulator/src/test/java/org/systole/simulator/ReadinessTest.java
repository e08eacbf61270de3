package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.simulator.AvailabilitySimulation.Incident;

/** Simulates {@code -Dsimulation.forecasts=N} seeds, from {@code -Dsimulation.first}. */
class ReadinessTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.forecasts", 40, 100);

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void aFailureHasTheResultThatTheStatusForecast() {
        List<String> kinds = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(ReadinessTest::simulate)
                .toList();
        if (SEEDS >= 100) {
            assertThat(kinds)
                    .contains(
                            "survived",
                            "no target",
                            "failover-no-fencing",
                            "failover-no-quorum",
                            "two-node",
                            "maintenance");
        } else if (Seeds.areFixed("simulation.forecasts")) {
            assertThat(kinds).contains("survived", "no target", "failover-no-fencing", "failover-no-quorum");
        }
    }

    private static String simulate(long seed) {
        return simulate(seed, new ReadinessSimulation(seed));
    }

    private static String simulate(long seed, ReadinessSimulation simulation) {
        Simulation.Outcome outcome = simulation.run();
        assertThat(outcome.violations())
                .as(() -> Site.of(seed) + "\n" + String.join("\n", outcome.story()))
                .isEmpty();
        return simulation.forecastKind();
    }

    @ParameterizedTest
    @ValueSource(longs = {267, 296})
    void aServiceThatRestartsAfterAnotherKeepsItsNode(long seed) {
        assertThat(simulate(seed, new ReadinessSimulation(seed).upTo(Incident.REMOVE)))
                .isEqualTo("survived");
    }
}
