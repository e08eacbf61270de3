package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.PolicyBrain;

/** Clusters in two-node mode; {@code -Dsimulation.pairs=N} plays N seeds, from {@code -Dsimulation.first} on. */
class TwoNodesTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.pairs", 8, 60);

    private static long takeovers(long seed) {
        Simulation.Outcome outcome = new Simulation(Options.of(seed).onTwoNodes(), PolicyBrain::new).run();
        assertThat(outcome.violations())
                .as(() -> "seed " + seed + ":\n" + String.join("\n", outcome.story()))
                .isEmpty();
        return outcome.coverage().takeovers;
    }

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void nothingRunsTwiceAndTheClusterRecovers() {
        long takeovers = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .map(TwoNodesTest::takeovers)
                .sum();

        assertThat(takeovers).isGreaterThanOrEqualTo(SEEDS / 4);
    }
}
