package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.core.controller.PolicyBrain;

/** Clusters with auto-tie-breaker and last-man-standing; {@code -Dsimulation.voters=N} plays N seeds. */
@Tag("slow")
class DynamicVotersTest {
    static LongStream seeds() {
        long first = Long.getLong("simulation.first", 1);
        return LongStream.range(first, first + Long.getLong("simulation.voters", 24));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingRunsTwiceAndTheClusterRecovers(long seed) {
        Simulation.Outcome outcome = new Simulation(Options.of(seed).withDynamicVoters(), PolicyBrain::new).run();
        assertThat(outcome.violations())
                .as(() -> "seed " + seed + ":\n" + String.join("\n", outcome.story()))
                .isEmpty();
    }
}
