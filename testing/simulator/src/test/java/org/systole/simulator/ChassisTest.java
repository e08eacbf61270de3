package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.planning.PolicyBrain;

/**
 * 16 workers in four chassis, with a clone on all nodes, for {@code -Dsimulation.chassis=N} seeds from
 * {@code -Dsimulation.first}.
 */
@Tag("extended")
@Timeout(value = 6, unit = TimeUnit.HOURS)
class ChassisTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);

    @Test
    void nothingRunsTwice() {
        simulate(2, seed -> new Simulation(Options.of(seed).withChassis(), PolicyBrain::new).run());
    }

    @Test
    void failureDomainsAreIndependent() {
        simulate(ChassisSimulation.Incident.values().length, seed -> new ChassisSimulation(seed).run());
    }

    @Test
    void aFailureHasTheResultThatTheStatusForecast() {
        simulate(2, seed -> new ChassisForecast(seed).run());
    }

    private static void simulate(long fewest, LongFunction<Simulation.Outcome> simulation) {
        List<Simulation.Outcome> failed = LongStream.range(FIRST, FIRST + Seeds.count("simulation.chassis", fewest, 20))
                .parallel()
                .mapToObj(simulation)
                .filter(outcome -> !outcome.violations().isEmpty())
                .toList();
        assertThat(failed.stream().map(outcome -> outcome.options().seed() + ": " + outcome.violations()))
                .as(() -> failed.get(0).options() + "\n"
                        + String.join("\n", failed.get(0).story()))
                .isEmpty();
    }
}
