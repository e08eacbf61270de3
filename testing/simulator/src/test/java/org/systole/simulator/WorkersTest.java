package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.controller.PolicyBrain;

/** Workers and discovery scopes, for {@code -Dsimulation.workers=N} seeds from {@code -Dsimulation.first}. */
@Timeout(value = 6, unit = TimeUnit.HOURS)
class WorkersTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.workers", 6, 20);

    @Test
    void nothingRunsTwice() {
        simulate(seed -> new Simulation(Options.of(seed).withWorkers(), PolicyBrain::new).run());
    }

    @Test
    void servicesStayUpOrReturnWithoutAnOperator() {
        simulate(seed -> new WorkerSimulation(seed).run());
    }

    @Test
    void aFailureHasTheResultThatTheStatusForecast() {
        simulate(seed -> new ReadinessSimulation(Site.of(seed).withWorkers()).run());
    }

    @ParameterizedTest
    @CsvSource({"1339, node4", "1714, node5"})
    void aWorkerThatFailsInMaintenanceIsReplacedAsForecast(long seed, String worker) {
        Simulation.Outcome outcome = new ReadinessSimulation(Site.of(seed).withWorkers())
                .upTo(AvailabilitySimulation.Incident.REMOVE)
                .run();

        assertThat(String.join("\n", outcome.story())).contains("NODE_MAINTENANCE " + worker, "loss of " + worker);
        assertThat(outcome.violations()).isEmpty();
    }

    private static void simulate(LongFunction<Simulation.Outcome> simulation) {
        LongStream.range(FIRST, FIRST + SEEDS).parallel().mapToObj(simulation).forEach(outcome -> assertThat(
                        outcome.violations())
                .as(() -> outcome.options() + "\n" + String.join("\n", outcome.story()))
                .isEmpty());
    }
}
