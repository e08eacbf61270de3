package org.systole.api.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrdinaryTest {
    private static final List<String> WORDS = List.of("printf", "%s.", "a b", "$c", "");

    @TempDir
    Path proc;

    @BeforeEach
    void make() throws IOException {
        Files.createDirectories(proc.resolve("thread-self"));
        Files.createDirectories(proc.resolve("self"));
    }

    private List<String> words(int nice, int oom, List<String> words) throws IOException {
        Files.writeString(
                proc.resolve("thread-self/stat"),
                "7 (a) b) S 1 2 3 0 -1 4194304 1 2 3 4 5 6 7 8 20 " + nice + " 30 0 100 200 300\n");
        Files.writeString(proc.resolve("self/oom_score_adj"), oom + "\n");
        return new Ordinary(proc, "/usr/bin:/bin").words(words);
    }

    @Test
    void nothingIsPutBeforeAProgramThatInheritsNothing() throws IOException {
        assertThat(words(0, 0, WORDS)).isEqualTo(WORDS);
        assertThat(words(5, 300, WORDS)).isEqualTo(WORDS);
    }

    @Test
    void aProgramIsGivenTheOrdinaryNiceValue() throws IOException {
        assertThat(words(-15, 0, WORDS)).startsWith("nice", "-n", "15").endsWith(WORDS.toArray(String[]::new));
        assertThat(words(-15, -900, WORDS)).startsWith("/bin/sh").containsSequence("nice", "-n", "15");
        assertThat(words(0, -900, WORDS)).containsSequence("nice", "-n", "0").endsWith(WORDS.toArray(String[]::new));
    }

    @Test
    void itsArgumentsAreLeftAsTheyAre() throws Exception {
        List<String> words = words(-1, -900, WORDS);
        Command.Completed ended = Command.of(
                        words.get(0), words.subList(1, words.size()).toArray(String[]::new))
                .run(Duration.ofSeconds(60));
        assertThat(ended.out()).isEqualTo("a b.$c..");
    }

    @Test
    void whatIsNotThereIsLeftToTheSystemToComplainOf() throws IOException {
        assertThat(words(-15, -900, List.of("/no/such/program"))).containsExactly("/no/such/program");
        assertThat(words(-15, -900, List.of("no-such-program"))).containsExactly("no-such-program");
    }

    @Test
    void aProgramGetsTheControlGroupAndFileLimitOfResources() throws Exception {
        List<String> words = words(0, -900, List.of("sh", "-c", "ulimit -S -n"));

        Command.Completed ended = Command.of(
                        words.get(0), words.subList(1, words.size()).toArray(String[]::new))
                .environment(Map.of("SYSTOLE_RESOURCE_CGROUP", proc.toString(), "SYSTOLE_RESOURCE_NOFILE", "321"))
                .run(Duration.ofSeconds(60));

        assertThat(ended.out()).isEqualTo("321\n");
        assertThat(proc.resolve("cgroup.procs")).hasContent("0");
    }
}
