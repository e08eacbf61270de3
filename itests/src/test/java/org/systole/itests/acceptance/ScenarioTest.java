package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.testbed.story.Workspace;

class ScenarioTest {
    @Test
    void theManualHasOneRowForEachScenario() throws IOException {
        Stream<String> rows = Files.readAllLines(Workspace.find().root().resolve("docs/acceptance.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", 3)[1]);

        assertThat(rows)
                .doesNotHaveDuplicates()
                .containsExactlyElementsOf(
                        Scenario.matching(".*").stream().map(Scenario::name).toList());
    }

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
