package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.planning.PolicyBrain;

/** Clusters so large that they have lookouts; {@code -Dsimulation.large=N} plays so many. */
@Tag("extended")
class HearingTest {
    private static final long SEEDS = Long.getLong("simulation.large", 10);

    private static Simulation.Outcome ofNine(long seed) {
        Options few = Options.of(seed);
        assertThat(few.hears()).isTrue();
        Options nine = new Options(
                seed,
                9,
                few.services(),
                4000,
                few.quietMillis(),
                few.bugs(),
                few.noQuorumPolicy(),
                few.supply(),
                few.habits(),
                few.checks());
        Simulation.Outcome outcome = new Simulation(nine, PolicyBrain::new).run();
        assertThat(outcome.violations()).as("seed %d", seed).isEmpty();
        return outcome;
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nobodyIsCondemnedWhoWasThereAndNothingRunsTwice() {
        List<Coverage> met = LongStream.range(0, SEEDS)
                .parallel()
                .mapToObj(n -> ofNine(4 * n + 1).coverage())
                .toList();

        assertThat(met).anyMatch(coverage -> coverage.condemned() > 0).anyMatch(coverage -> coverage.rollCalls() > 0);
    }
}
