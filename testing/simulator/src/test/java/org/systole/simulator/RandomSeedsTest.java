package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.simulator.search.SearchedSeeds;

/** Simulates seeds outside the gate's fixed range: new ones on each run, or from {@code -Dsimulation.random=N} on. */
@Tag("soak")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class RandomSeedsTest {
    private static final long FIRST = Long.getLong("simulation.random", new Random().nextInt(Integer.MAX_VALUE));

    @Test
    void clustersWithFenceDevicesKeepEveryInvariant() {
        assertThat(violations(100))
                .as("replay with ./test SimulationTest -Dsimulation.seeds=1 -Dsimulation.first=SEED")
                .isEmpty();
    }

    @Test
    void theSearchFindsNoFault() {
        SearchedSeeds.assertNoFailure(FIRST, 300);
    }

    /** Replay with {@code ./test DivergedLogsTest -Dsimulation.confirmations=1 -Dsimulation.first=SEED}. */
    @Test
    void pairsWithConfirmationsKeepEveryInvariant() {
        LongStream.range(FIRST, FIRST + 200).parallel().forEach(DivergedLogsTest::play);
    }

    @Test
    void clustersThatLoseTheirLogKeepEveryInvariant() {
        LongStream.range(FIRST, FIRST + 28)
                .parallel()
                .forEach(seed -> assertThat(LogLossTest.violations(seed))
                        .as("replay with ./test LogLossTest -Dsimulation.losses=1 -Dsimulation.first=%d", seed)
                        .isEmpty());
    }

    private static List<String> violations(int seeds) {
        return LongStream.range(FIRST, FIRST + seeds)
                .parallel()
                .mapToObj(seed -> violationsOf(Options.of(seed)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> violationsOf(Options options) {
        try {
            return new Simulation(options, PolicyBrain::new)
                    .run().violations().stream()
                            .map(violation -> "seed " + options.seed() + ": " + violation)
                            .toList();
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + options.seed() + " threw an exception", e);
        }
    }
}
