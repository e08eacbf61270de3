package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.testbed.story.Workspace;

class ConformancePageTest {
    /** The names in the first column of the table under a heading, of the rows that have a reason. */
    private static List<String> listedUnder(String heading) throws IOException {
        String page = Files.readString(Workspace.find().root().resolve("docs/reference/conformance.md"));
        return page.split("## " + heading + "\n", 2)[1]
                .lines()
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.matches("\\| `.* \\| .{20,} \\|"))
                .flatMap(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.split("\\|", 3)[1])
                        .results())
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void everySettingWithAnEffectIsInAScenarioOrListedWithAReason() throws IOException {
        List<Scenario> scenarios = Scenario.all();
        Stream<String> uncovered = SettingsTable.all().stream()
                .filter(setting -> setting.effect() == Setting.Effect.APPLIED)
                .filter(setting -> scenarios.stream()
                        .noneMatch(scenario -> scenario.settings().contains(setting)))
                .map(setting -> setting.scope().name().toLowerCase(Locale.ROOT) + ":" + setting.name());

        assertThat(uncovered)
                .as("add a conformance scenario, or a row in docs/reference/conformance.md")
                .containsExactlyInAnyOrderElementsOf(listedUnder("Settings without a scenario"));
    }

    @Test
    void everyAcceptedDifferenceHasAReason() throws IOException {
        assertThat(AcceptedDifference.all().stream()
                        .map(AcceptedDifference::name)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(listedUnder("Differences"));
    }
}
