package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.PolicyBrain;

/** Clusters without a device; {@code -Dsimulation.watchdogs=N} plays so many, from {@code -Dsimulation.first} on. */
class WatchdogsTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.watchdogs", 12, 60);

    private static Coverage play(long seed) {
        Simulation.Outcome outcome = new Simulation(Options.of(seed).byWatchdogs(), PolicyBrain::new).run();
        assertThat(outcome.violations())
                .as(() -> "seed " + seed + ":\n" + String.join("\n", outcome.story()))
                .isEmpty();
        return outcome.coverage();
    }

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void whoIsTakenForOffRunsNothingAndAllComeBack() {
        List<Coverage> met = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(WatchdogsTest::play)
                .toList();

        if (SEEDS >= 60 || Seeds.areFixed("simulation.watchdogs")) {
            assertThat(met)
                    .filteredOn(one -> one.watchdogsAwaited() > 0 && one.muted() > 0)
                    .hasSizeGreaterThan(SEEDS >= 60 ? 5 : 0);
        }
    }
}
