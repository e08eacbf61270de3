package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    @TempDir
    Path directory;

    @Test
    void printsALineShortAndKeepsItWhole() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Path file = directory.resolve("operator.log");
        Journal journal = new Journal(new PrintStream(printed, true, StandardCharsets.UTF_8), file);

        journal.note("first " + "x".repeat(1000));
        for (int i = 0; i < 20; i++) {
            journal.note("change " + i);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("first ").doesNotContain("x".repeat(1000));
        assertThat(file).content().contains("x".repeat(1000)).endsWith("change 19\n");
        assertThat(journal.last()).contains("change 19").doesNotContain("change 0\n");
    }
}
