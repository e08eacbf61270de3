package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.simulator.story.Story;

/** Plays the stories of faults that have been fixed. */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class StoriesTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/stories");

    static List<Path> stories() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            List<Path> stories = files.sorted().toList();
            assertThat(stories).as("the files in %s", DIRECTORY).isNotEmpty();
            return stories;
        }
    }

    @ParameterizedTest
    @MethodSource("stories")
    void playsAllStepsWithoutAViolation(Path file) throws IOException {
        Story story = Story.parse(Files.readAllLines(file));

        Run.Outcome outcome = Run.of(story, Optional.empty());

        assertThat(outcome.failure())
                .as("benchmarks/search --replay testing/simulator/%s", file)
                .isEmpty();
        assertThat(outcome.story().steps())
                .as("the steps of %s that were played, with %s", file, outcome.violations())
                .isNotEmpty()
                .hasSameSizeAs(story.steps());
    }
}
