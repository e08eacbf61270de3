package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates {@code -Dsimulation.sites=N} seeds, from {@code -Dsimulation.first}. */
class AvailabilityTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.sites", 40, 300);

    /** Only the long range of seeds has these. */
    private static final EnumSet<AvailabilitySimulation.Incident> RARE_INCIDENTS = EnumSet.of(
            AvailabilitySimulation.Incident.POWER_CUT_AND_PAUSE, AvailabilitySimulation.Incident.POWER_CUT_WITH_DEVICE);

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void servicesReturnWithoutAnOperator() {
        List<AvailabilitySimulation.Incident> played = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(AvailabilityTest::simulate)
                .flatMap(List::stream)
                .toList();

        if (SEEDS >= 100) {
            assertThat(played).contains(AvailabilitySimulation.Incident.values());
        } else if (Seeds.areFixed("simulation.sites")) {
            assertThat(played).containsAll(EnumSet.complementOf(RARE_INCIDENTS));
        }
    }

    private static List<AvailabilitySimulation.Incident> simulate(long seed) {
        return simulate(new AvailabilitySimulation(seed));
    }

    private static List<AvailabilitySimulation.Incident> simulate(AvailabilitySimulation simulation) {
        Simulation.Outcome outcome = simulation.run();
        assertThat(outcome.violations())
                .as(() -> simulation.site + " " + simulation.played() + "\n" + String.join("\n", outcome.story()))
                .isEmpty();
        return simulation.played();
    }

    @ParameterizedTest
    @CsvSource({
        "100744, REMOVE", // a switch returns just before a pair's delay ends
        "200117, REMOVE", // a promotion is planned before its node's reprobe
        "300914, REMOVE", // a node is drained just after it was ordered to fence
        "910022, FAILED_STOP_WITHOUT_SHUTDOWN", // a pair's takeover repeats the "off" of a slow reboot
        "920289, FAILED_STOP_WITHOUT_SHUTDOWN" // an executor fails after its "off", and the watchdog confirms
    })
    void alsoWithRareTimings(long seed, AvailabilitySimulation.Incident lastKind) {
        assertThat(simulate(new AvailabilitySimulation(seed).upTo(lastKind))).isNotEmpty();
    }
}
