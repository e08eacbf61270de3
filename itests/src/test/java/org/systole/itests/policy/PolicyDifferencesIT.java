package org.systole.itests.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cli.comparison.DeliberateDifference;
import org.systole.cli.comparison.PlanComparison;
import org.systole.cli.comparison.Schedulers;
import org.systole.cli.comparison.SimulationOutput;
import org.systole.testbed.Programs;
import org.systole.testkit.NeedsRoot;

/** A sample of {@code benchmarks/policy-differences}: Systole plans the same actions as Pacemaker 3.0. */
@Tag("slow")
@NeedsRoot
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PolicyDifferencesIT {
    @TempDir
    Path directory;

    private ReferenceScheduler reference() {
        Programs.Ended download =
                Programs.run(Duration.ofMinutes(10), List.of("../benchmarks/pacemaker-reference"), "");
        assertThat(download.exit()).as(download.text()).isZero();
        return new ReferenceScheduler(download.output().strip(), directory);
    }

    @Test
    void plansTheSameActionsForGeneratedInputs() {
        DifferentialRun run = new DifferentialRun(reference());
        for (int seed = 1; seed <= 300; seed++) {
            run.compare("generated-" + seed, RandomCib.of(seed, EnumSet.allOf(Feature.class)));
            run.compare("dense-" + seed, DenseCib.of(seed));
        }
        assertThat(run.compared()).isGreaterThan(570);
        // The unresolved differences among these seeds.
        assertThat(run.unexplained()).isSubsetOf("generated-247", "dense-20", "dense-197", "dense-204");
    }

    @Test
    void plansTheSameActionsInRareSituations() {
        DifferentialRun run = new DifferentialRun(reference());
        for (int seed = 1; seed <= 210; seed++) {
            run.compare(SituationCib.name(seed), SituationCib.of(seed));
        }

        assertThat(run.compared()).isEqualTo(210);
        assertThat(run.unexplained()).isEmpty();
    }

    @Test
    void noDeliberateDifferenceExplainsAnArbitraryAction() {
        Schedulers schedulers = reference().validating();
        PlanComparison same = schedulers.compare(DenseCib.of(2).element()).orElseThrow();
        SimulationOutput wrong = new SimulationOutput(List.of("Stop a ( node1 )"), List.of());

        assertThat(DeliberateDifference.of(new PlanComparison(same.cib(), wrong, same.theirs()), schedulers))
                .isEmpty();
    }
}
