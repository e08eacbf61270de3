package org.systole.simulator.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.simulator.cluster.FenceDevices;
import org.systole.simulator.cluster.Setup;

/** The manual's table of supported combinations promises nothing that the search or a named test leaves out. */
class SupportedCombinationsTest {
    private static final Path ROOT = Path.of("../..");
    private static final String SEARCH = "search";
    private static final int MAX_SEEDS = 50_000;

    /** @param option empty for any options */
    private record Combination(String layout, String fencing, String option) {}

    private record Row(List<String> layouts, List<String> fencings, List<String> options, String testedBy) {
        static Row parse(String line) {
            String[] cells = line.replace("`", "").split("\\|", -1);
            return new Row(items(cells[1]), items(cells[2]), items(cells[3]), cells[4].strip());
        }

        private static List<String> items(String cell) {
            return Stream.of(cell.split(",", -1))
                    .map(item -> item.strip().toLowerCase(Locale.ROOT))
                    .toList();
        }

        Stream<Combination> combinations() {
            return layouts.stream()
                    .flatMap(layout -> fencings.stream()
                            .flatMap(fencing ->
                                    options.stream().map(option -> new Combination(layout, fencing, option))));
        }
    }

    private static List<Row> rows() throws IOException {
        return Files.readAllLines(ROOT.resolve("docs/getting-started/limits.md")).stream()
                .dropWhile(line -> !line.equals("| Layout | Fencing | Options | Tested by |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(Row::parse)
                .toList();
    }

    private static String layout(Setup setup) {
        if (!setup.workers().isEmpty()) {
            return "voters with workers";
        }
        return setup.has("witness")
                ? "pair with witness"
                : List.of("one voter", "pair", "three voters", "four voters", "five voters")
                        .get(setup.founders().size() - 1);
    }

    /** A method counts only where no other could do its work. */
    private static String fencing(String configuration) {
        boolean power = hasDevice(configuration, FenceDevices.POWER);
        boolean fabric =
                hasDevice(configuration, FenceDevices.FABRIC) || hasDevice(configuration, FenceDevices.RESERVATION);
        boolean watchdog = configuration.contains("stonith-watchdog-timeout=");
        if (configuration.contains("stonith-enabled=false")) {
            return "none";
        }
        return (power ? "power" : "") + (fabric ? "fabric" : "") + (watchdog ? "watchdog" : "");
    }

    private static boolean hasDevice(String configuration, String type) {
        return configuration.matches("(?s).*stonith create \\S+ " + type + " .*");
    }

    @Test
    void theSearchDrawsEveryCombinationOfItsRows() throws IOException {
        Set<Combination> missing = new HashSet<>();
        rows().stream()
                .filter(row -> row.testedBy().equals(SEARCH))
                .flatMap(Row::combinations)
                .forEach(missing::add);
        assertThat(missing).as("the table").isNotEmpty();

        for (int seed = 1; seed <= MAX_SEEDS && !missing.isEmpty(); seed++) {
            StoryGenerator story = new StoryGenerator(seed);
            String configuration = String.join("\n", story.configuration());
            String layout = layout(story.setup());
            String fencing = fencing(configuration);
            missing.removeIf(one -> one.layout().equals(layout)
                    && one.fencing().equals(fencing)
                    && (one.option().isEmpty() || configuration.contains(" " + one.option() + "=")));
        }

        assertThat(missing)
                .as("widen the generator, or name another test in limits.md")
                .isEmpty();
    }

    @Test
    void theOtherRowsNameAnIntegrationTest() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("itests/src/test/java"))) {
            List<String> tests =
                    files.map(file -> file.getFileName().toString()).toList();

            assertThat(rows())
                    .isNotEmpty()
                    .allMatch(row -> row.testedBy().equals(SEARCH) || tests.contains(row.testedBy() + ".java"));
        }
    }
}
