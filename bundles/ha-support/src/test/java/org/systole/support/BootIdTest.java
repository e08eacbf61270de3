package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootIdTest {
    @Test
    void joinsTheKernelsIdAndTheStartTimeOfProcess1(@TempDir Path proc) throws IOException {
        Files.writeString(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"), "abc\n");
        Files.writeString(
                Files.createDirectory(proc.resolve("1")).resolve("stat"), "1 (a) b) S" + " 0".repeat(18) + " 77 9\n");

        assertThat(BootId.read(proc)).isEqualTo("abc-77");
    }
}
