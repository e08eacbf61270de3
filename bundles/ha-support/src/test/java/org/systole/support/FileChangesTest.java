package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FileChangesTest {
    private Path file;
    private FileChanges changes;
    private long nanos;

    @BeforeEach
    void watch(@TempDir Path directory) {
        file = directory.resolve("settings");
        changes = new FileChanges(List.of(file), () -> nanos);
    }

    private void assertReadUntilSettled() {
        assertThat(changes.mayHaveChanged()).isTrue();
        assertThat(changes.mayHaveChanged()).as("within the same timestamp").isTrue();
        nanos += FileChanges.TIMESTAMP_RESOLUTION.toNanos();
        assertThat(changes.mayHaveChanged()).as("once after it").isTrue();
        assertThat(changes.mayHaveChanged()).isFalse();
    }

    /** The kernel's clock must advance as the test's has. */
    private void awaitNewTimestamp() throws IOException {
        Path other = file.resolveSibling("other");
        FileTime last = (FileTime) Files.getAttribute(file, "unix:ctime");
        while (Files.getLastModifiedTime(Files.writeString(other, "x")).compareTo(last) <= 0) {
            Thread.onSpinWait();
        }
    }

    @Test
    void noticesAFileThatAppearsAndDisappears() throws IOException {
        assertReadUntilSettled();
        Files.writeString(file, "a");
        assertReadUntilSettled();
        Files.delete(file);
        assertReadUntilSettled();
    }

    @Test
    void noticesNewContentOfTheSameSizeAndTimeAndANewMode() throws IOException {
        FileTime modified = Files.getLastModifiedTime(Files.writeString(file, "a"));
        assertReadUntilSettled();

        awaitNewTimestamp();
        Files.setLastModifiedTime(Files.writeString(file, "b"), modified);
        assertReadUntilSettled();

        awaitNewTimestamp();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        assertReadUntilSettled();
    }
}
