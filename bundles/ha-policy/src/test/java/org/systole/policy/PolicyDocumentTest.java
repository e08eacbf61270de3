package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;

/** The example in {@code docs/internals/policy.md} is true, and the classes it speaks of exist. */
class PolicyDocumentTest {
    private static final Path DOCUMENT = Path.of("../../docs/internals/policy.md");

    private static String text() throws IOException {
        return Files.readString(DOCUMENT);
    }

    private static String block(String name) throws IOException {
        Matcher block =
                Pattern.compile("```" + name + "\n(.*?)```", Pattern.DOTALL).matcher(text());
        assertThat(block.find()).as("a block " + name).isTrue();
        return block.group(1);
    }

    @Test
    void thePlanIsTheOneThatFollows() throws IOException {
        Scenario scenario = Scenario.read(block("scenario"));
        String plan = Scenario.print(scenario.cluster().plan(), scenario.questions());
        if (Boolean.getBoolean("scenarios.rewrite")) {
            Files.writeString(DOCUMENT, text().replace("```plan\n" + block("plan"), "```plan\n" + plan));
        } else {
            assertThat(block("plan")).isEqualTo(plan);
        }
    }

    @Test
    void theScoresAreThoseTheResourcesArePlacedBy() throws IOException {
        Scenario scenario = Scenario.read(block("scenario"));
        var scores = new Scheduler()
                .again(scenario.cluster().input(), null)
                .placement()
                .scores();
        List<String> rows = new ArrayList<>();
        for (String id : List.of("ip", "web", "batch")) {
            StringBuilder row = new StringBuilder("| " + id + " |");
            for (int score : scores.get(new ResourceId(id))) {
                row.append(' ').append(Score.text(score)).append(" |");
            }
            rows.add(row.toString());
        }
        assertThat(text().lines()).containsSubsequence(rows);
    }

    @Test
    void everyClassItNamesExists() throws IOException {
        List<String> missing = new ArrayList<>();
        Matcher names = Pattern.compile(
                        "`(?:(?:state|placement|steps|reason)\\.)?([A-Z][a-z]+[A-Za-z]*)(?:\\.[a-z]\\w*)?`")
                .matcher(text());
        List<String> known = known();
        while (names.find()) {
            if (!known.contains(names.group(1))) {
                missing.add(names.group());
            }
        }
        assertThat(missing).isEmpty();
    }

    /** So that nobody has to search the code for what is decided otherwise in another cluster. */
    @Test
    void eachQuestionAboutTheOriginIsInTheTableWithAScenarioThatItDecides() throws IOException {
        SortedSet<String> asked = new TreeSet<>();
        Matcher rows =
                Pattern.compile("(?m)^\\| `(\\w+)` \\|.*\\| ([a-z0-9-]+) \\|$").matcher(text());
        while (rows.find()) {
            asked.add(rows.group(1));
            String scenario = Files.readString(Path.of("src/test/resources/scenarios", rows.group(2) + ".txt"))
                    .replaceFirst("(?s)----.*", "");
            Plan ours = plan(scenario, "systole");
            assertThat(plan(scenario, "pacemaker")).as(rows.group()).isNotEqualTo(ours);
        }
        assertThat(asked)
                .containsExactlyElementsOf(Stream.of(Origin.class.getDeclaredMethods())
                        .filter(m -> m.getReturnType() == boolean.class && m.getParameterCount() == 0)
                        .map(Method::getName)
                        .filter(n -> !n.equals("systole"))
                        .sorted()
                        .toList());
    }

    /** With a fence device for both, unless the scenario is about that: without one all is otherwise. */
    private static Plan plan(String scenario, String origin) {
        String device = scenario.contains("no-device")
                ? ""
                : "no-device\nprimitive spare agent=stonith:spare target-role=Stopped\n";
        return Scenario.read(scenario + device + "origin " + origin).cluster().plan();
    }

    private static List<String> known() throws IOException {
        List<String> known = new ArrayList<>();
        for (Path root : List.of(
                Path.of("src"),
                Path.of("../ha-cib/src/main"),
                Path.of("../ha-state/src/main"),
                Path.of("../ha-controller/src/main"),
                Path.of("../ha-core/src/main"))) {
            try (Stream<Path> files = Files.walk(root)) {
                files.map(f -> f.getFileName().toString())
                        .filter(f -> f.endsWith(".java"))
                        .forEach(f -> known.add(f.replace(".java", "")));
            }
        }
        return known;
    }
}
