package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.state.report.PairLog;

/** Pairs with confirmations; {@code -Dsimulation.confirmations=N} plays N seeds, from {@code -Dsimulation.first} on. */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class DivergedLogsTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.confirmations", 10, 100);

    /** What a seed has covered. */
    record Counts(int setAside, int reports) {}

    static Counts play(long seed) {
        PairSimulation pair = new PairSimulation(seed, PairLog::yieldsTo);
        assertThat(pair.run())
                .as(() -> "seed " + seed + ":\n" + String.join("\n", pair.story))
                .isEmpty();
        return new Counts(pair.setAside.size(), pair.reported.isEmpty() ? 0 : 1);
    }

    /** The last voter fails before it has recorded its peer's fencing, and returns while the peer serves. */
    @Test
    @Tag("extended")
    void anInterruptedTakeoverStartsNothingTwice() {
        PairSimulation pair = new PairSimulation(800_687, PairLog::yieldsTo);

        assertThat(pair.run()).isEmpty();
    }

    @Test
    void oneLogContinuesAndLostChangesAreReported() {
        List<Counts> counts = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(DivergedLogsTest::play)
                .toList();

        int setAside = counts.stream().mapToInt(Counts::setAside).sum();
        int reports = counts.stream().mapToInt(Counts::reports).sum();
        System.out.println(SEEDS + " seeds: " + setAside + " logs set aside, " + reports + " seeds with a report");
        assertThat(setAside).isGreaterThanOrEqualTo((int) SEEDS / 3);
        assertThat(reports).isGreaterThanOrEqualTo((int) SEEDS / 10);
    }
}
