package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessIdTest {
    @Test
    void onlyALiveProcessWithThatStartTimeIsRunning(@TempDir Path proc) throws IOException {
        Path stat = Files.createDirectory(proc.resolve("7")).resolve("stat");
        Files.writeString(stat, "7 (a) b) S" + " 0".repeat(18) + " 55 0\n");

        assertThat(ProcessId.isRunning(proc, "7-55")).isTrue();
        for (String other : new String[] {"7-56", "8-55", "7", "../7-55", ""}) {
            assertThat(ProcessId.isRunning(proc, other)).as(other).isFalse();
        }

        Files.writeString(stat, "7 (a) Z" + " 0".repeat(18) + " 55 0\n");
        assertThat(ProcessId.isRunning(proc, "7-55")).isFalse();
    }
}
