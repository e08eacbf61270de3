package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.simulator.Options.Check;
import org.systole.simulator.Options.Habit;

/**
 * Restores, rebuilt voters, quorum recoveries and second machines among the random faults of pairs, voters and workers,
 * for {@code -Dsimulation.losses=N} seeds from {@code -Dsimulation.first}.
 */
@Timeout(value = 6, unit = TimeUnit.HOURS)
@Tag("extended")
class LogLossTest {
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final long SEEDS = Seeds.count("simulation.losses", 7, 70);

    private record Run(Simulation.Outcome outcome, int losses, boolean competed) {}

    /** The moduli are coprime with those by which a seed chooses its clones and fence devices. */
    private static Run simulate(long seed, boolean asInVersion2) {
        Options base = Options.of(seed);
        Options layout = switch (Math.floorMod(seed, 7)) {
            case 0 -> base.onTwoNodes();
            case 1 -> base;
            default -> base.withWorkers();
        };
        // One of two nodes applies changed parameters without quorum, which rule S4 would take for a new service.
        Set<Habit> habits = layout.nodes() == 2 ? Set.of(Habit.STANDBY) : Set.of(Habit.PARAMETERS, Habit.STANDBY);
        Options options =
                layout.lasting(layout.hasWorkers() ? 1800 : 1000).with(habits, Set.of(Check.EXACTLY, Check.CALM));
        Simulation simulation = new Simulation(options, PolicyBrain::new);
        LogLosses losses = new LogLosses(simulation, asInVersion2);
        SecondMachine second = new SecondMachine(simulation, asInVersion2);
        if (Math.floorMod(seed, 11) < 3) {
            simulation.firstFaultMillis = 14_000;
            second.begin();
        } else {
            losses.begin();
        }
        return new Run(simulation.run(), losses.losses, second.competed);
    }

    static List<String> violations(long seed) {
        return simulate(seed, false).outcome().violations();
    }

    @Test
    void nothingRunsTwiceAndAllServicesReturn() {
        List<Run> runs = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> simulate(seed, false))
                .toList();
        List<Simulation.Outcome> failed = runs.stream()
                .map(Run::outcome)
                .filter(outcome -> !outcome.violations().isEmpty())
                .toList();

        assertThat(failed).withFailMessage(() -> describe(failed)).isEmpty();
        if (Seeds.areFixed("simulation.losses")) {
            assertThat(runs).anyMatch(run -> run.losses() > 0).anyMatch(Run::competed);
        }
    }

    /** Lists the violations of every seed, and then the last events of the first. */
    private static String describe(List<Simulation.Outcome> failed) {
        return Stream.concat(
                        failed.stream()
                                .map(outcome -> "seed " + outcome.options().seed() + ": " + outcome.violations()),
                        failed.get(0).story().stream())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void nodesWithoutTheirOwnRecordsRunAServiceTwice() {
        assertThat(findsViolation(" S1 ")).isTrue();
    }

    @Test
    void anUnnoticedSecondMachineInheritsTheName() {
        assertThat(findsViolation(" S19 ")).isTrue();
    }

    private static boolean findsViolation(String code) {
        return LongStream.range(1, 200)
                .filter(seed -> (Math.floorMod(seed, 11) < 3) == code.contains("S19"))
                .anyMatch(seed ->
                        simulate(seed, true).outcome().violations().toString().contains(code));
    }
}
