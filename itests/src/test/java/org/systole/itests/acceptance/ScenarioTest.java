package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    @Test
    void aNameSelectsOneScenarioAndStatesItsSize() {
        for (Scenario scenario : Scenario.matching(".*")) {
            assertThat(Scenario.matching(scenario.name())).hasSize(1);
            assertThat(scenario.name()).startsWith(scenario.spec().nodes() + "-");
        }
    }

    @Test
    void anUnsafeOrMissingRecoveryIsNotShownAsAnOutage() {
        Duration outage = Duration.ofMillis(4200);

        assertThat(new Outcome(true, outage, List.of("node2"), false).cells()).isEqualTo("4.2 s | 1");
        assertThat(new Outcome(false, outage, List.of(), false).cells()).contains("needs an operator");
        assertThat(new Outcome(true, outage, List.of(), true).cells()).contains("ran twice");
    }
}
