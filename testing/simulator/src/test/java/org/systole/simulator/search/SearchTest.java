package org.systole.simulator.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.simulator.Seeds;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Story;

/** Searches {@code -Dsimulation.searches=N} seeds from {@code -Dsimulation.first}, and tests the search itself. */
@Timeout(value = 6, unit = TimeUnit.HOURS)
class SearchTest {
    private record Printed(int code, List<String> output, String errors) {
        String lastLine() {
            return output.get(output.size() - 1);
        }
    }

    private static Printed search(String... arguments) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Search.run(List.of(arguments), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Printed(code, out.toString(UTF_8).lines().toList(), err.toString(UTF_8));
    }

    @Test
    void theFixedSeedsFindNoFault() {
        SearchedSeeds.assertNoFailure(Long.getLong("simulation.first", 1), Seeds.count("simulation.searches", 12, 300));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("extended")
    void aPrintedStoryTakesTheSameCourseAsItsSeed(long seed) {
        Run.Outcome drawn = Run.of(seed);
        Story parsed = Story.parse(drawn.story().toString().lines().toList());

        assertThat(Run.of(parsed, Optional.empty())).isEqualTo(drawn);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-1", "1 x", "1 2 3", "--seed", "--seed x", "--replay", "--replay a b", "--all"})
    void wrongArgumentsAreAUsageError(String line) throws Exception {
        Printed printed = search(line.split(" ", -1));

        assertThat(printed.code()).isEqualTo(64);
        assertThat(printed.errors()).contains("expected [MINUTES [SEED]]", line);
        assertThat(printed.output()).isEmpty();
    }

    @Test
    void theLastLineCountsSituationsAndFailingSeeds() throws Exception {
        Printed printed = search("0.002", "1");

        assertThat(printed.lastLine()).matches("\\d+ situations, \\d+ failing seeds");
        assertThat(printed.code()).isEqualTo(printed.lastLine().endsWith(" 0 failing seeds") ? 0 : 1);
    }

    @Test
    void aReplayPrintsEachStep(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("short.story"), "setup voters 1\nidle: wait 1\n");

        Printed printed = search("--replay", file.toString());

        assertThat(printed.output()).anyMatch(line -> line.endsWith("idle: wait 1"));
        assertThat(printed.lastLine()).isEqualTo("1 situations, 0 violations");
        assertThat(printed.code()).isZero();
    }

    @Test
    void aBadLineIsRefusedWithItsFileAndNumber(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("bad.story"), "# a comment\nseed 1\nidle: pause node1 long\n");

        Printed printed = search("--replay", file.toString());

        assertThat(printed.code()).isEqualTo(64);
        assertThat(printed.errors()).contains(file + ": line 3: 'long'");
    }

    @Test
    void aMissingStoryIsAUsageError(@TempDir Path directory) throws Exception {
        Printed printed = search("--replay", directory.resolve("missing.story").toString());

        assertThat(printed.code()).isEqualTo(64);
        assertThat(printed.errors()).contains("missing.story");
    }

    /** An operator who confirms that a running node is off causes a violation with every version of the product. */
    @Test
    void theShrinkerKeepsOnlyWhatTheViolationNeeds() {
        Story story = Story.parse("""
                setup boot-ms 8000
                configure stonith create power simulated pcmk_host_check=none
                configure resource create r0 ocf:sim:Service op monitor interval=4s
                configure constraint location r0 prefers node1=50
                idle: wait 1
                idle: root@node2$ systole status
                idle: break-devices
                idle: isolate node1
                then +8000ms: root@node2$ stonith_admin --confirm node1
                """.lines().toList());
        Run.Outcome failed = Run.of(story, Optional.empty());
        String kind = failed.violations().get(0).kind();

        Run.Outcome shrunk = Shrinker.shrink(failed, kind);

        assertThat(shrunk.violations()).extracting(Violation::kind).contains(kind);
        assertThat(shrunk.story().steps())
                .isNotEmpty()
                .hasSizeLessThan(failed.story().steps().size());
        assertThat(shrunk.story().setup().settings()).isEmpty();
    }
}
