package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.fixture.SystoleStack;
import org.systole.testbed.Bed;

/** Systole recovers from each scenario. {@code -Dacceptance.scenarios=PATTERN} selects some. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class AcceptanceIT {
    static List<Scenario> scenarios() {
        return Scenario.matching(System.getProperty("acceptance.scenarios", ".*"));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theServiceReturnsWithoutAnOperator(Scenario scenario) throws Exception {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());

        Outcome outcome = scenario.run("Systole", SystoleStack::new);

        assertThat(outcome).matches(Outcome::recoveredSafely);
        assertThat(outcome.fencings()).isSubsetOf(scenario.mayFence());
        if (NetworkScenarios.uninterrupted().map(Scenario::name).anyMatch(scenario.name()::equals)) {
            // The host's load can cause shorter gaps than a stop and a start.
            assertThat(outcome.outage()).isLessThan(Duration.ofSeconds(2));
        }
    }
}
