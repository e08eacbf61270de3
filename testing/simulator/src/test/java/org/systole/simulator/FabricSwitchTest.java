package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.PolicyBrain;

/** Clusters with fabric fencing; {@code -Dsimulation.fabrics=N} runs N seeds, from {@code -Dsimulation.first} on. */
class FabricSwitchTest {
    /** About one seed in ten disconnects a machine that runs something. */
    private static final long FIRST = Long.getLong("simulation.first", 40);

    private static final long SEEDS = Seeds.count("simulation.fabrics", 4, 8);

    private static int disconnections(long seed) {
        Simulation.Outcome outcome = new Simulation(Options.of(seed).byFabric(), PolicyBrain::new).run();
        assertThat(outcome.violations())
                .as(() -> "seed " + seed + ":\n" + String.join("\n", outcome.story()))
                .isEmpty();
        return outcome.coverage().runningMachinesDisconnected;
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aFencedMachineGetsItsStorageBackOnlyAfterARebootAndAllServicesRecover() {
        int disconnections = LongStream.range(FIRST, FIRST + SEEDS)
                .mapToInt(FabricSwitchTest::disconnections)
                .sum();

        if (SEEDS >= 4 && disconnections == 0) {
            assertThat(LongStream.range(FIRST + SEEDS, FIRST + SEEDS + 40).anyMatch(seed -> disconnections(seed) > 0))
                    .as("a further seed disconnects a running machine")
                    .isTrue();
        }
    }
}
