package org.systole.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {
    @Test
    void returnsOnlyCompleteLinesFromTheEnd(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("log");
        assertThat(LogTail.of(file)).isEmpty();
        assertThat(LogTail.of(Files.writeString(file, "a\nb\n"))).containsExactly("a", "b");
        assertThat(LogTail.of(Files.writeString(file, "a".repeat(LogTail.MAX_BYTES) + "\nb\n")))
                .containsExactly("b");
    }
}
