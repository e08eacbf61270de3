package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.planning.PolicyBrain;

/** Operators who write options with aliases, rules and scores; {@code -Dsimulation.syntax=N} runs N seeds. */
@Tag("extended")
class OptionSyntaxTest {
    /** If entries are applied with the former reader of options, seeds 12, 14 and 16 run a service twice. */
    private static final long FIRST = Long.getLong("simulation.first", 11);

    private static final long SEEDS = Long.getLong("simulation.syntax", 8);

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nothingRunsTwiceAndAllServicesRecover() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Simulation.Outcome outcome = new Simulation(Options.of(seed).withOptionSyntax(), PolicyBrain::new).run();
            assertThat(outcome.violations())
                    .as("seed %d:%n%s", seed, String.join("\n", outcome.story()))
                    .isEmpty();
        }
    }
}
