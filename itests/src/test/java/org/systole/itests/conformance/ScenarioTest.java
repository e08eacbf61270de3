package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    @Test
    void thereAreSixtyScenariosAndEachExpectsSomething() throws IOException {
        assertThat(Scenario.all())
                .hasSizeGreaterThanOrEqualTo(60)
                .allMatch(scenario -> scenario.steps().stream()
                        .anyMatch(step -> !step.expectations().isEmpty()))
                .extracting(Scenario::name)
                .doesNotHaveDuplicates();
    }

    @Test
    void preparationsAndExpectationsBelongToTheirEvent() {
        Scenario scenario = Scenario.parse("name\nactive a node1\nrun true\n  expect a stop\nobserve 1");

        assertThat(scenario.steps())
                .containsExactly(
                        new Scenario.Step(List.of("active a node1", "run true"), List.of(new Expectation("a stop"))),
                        new Scenario.Step(List.of("observe 1"), List.of()));
    }

    @Test
    void aMisspelledLineIsRejected() {
        assertThatThrownBy(() -> Scenario.parse("name\napply\nexcept a stop")).hasMessageContaining("except a stop");
    }
}
