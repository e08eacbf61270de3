package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Debian's programs for Prometheus, which tests compare with. */
final class Program {
    private static final long SECONDS = 110;

    private Program() {}

    /** Skips the test where it is not installed. */
    static void needed(String program, String debian) {
        assumeTrue(
                Files.isExecutable(Path.of(program)),
                () -> "skipped: " + program + " is not here; apt-get install " + debian);
    }

    /** What it says when it ends with that code. */
    static String run(Path input, List<String> words, int code) throws IOException, InterruptedException {
        Path said = Files.createTempFile("said", ".txt");
        Process process = new ProcessBuilder(words)
                .redirectInput(input.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            assertThat(process.waitFor(SECONDS, TimeUnit.SECONDS))
                    .as("%s ends", words)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String text = Files.readString(said);
        Files.delete(said);
        assertThat(process.exitValue()).as("%s says %s", words, text).isEqualTo(code);
        return text;
    }
}
