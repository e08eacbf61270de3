package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void theOverflowIsUsedOnlyWhileTheDiskLacksSpace() throws IOException {
        Path disk = directory.resolve("disk");
        Path overflow = directory.resolve("run/cache");

        assertThat(CacheDirectory.choose(disk, overflow, false)).isEqualTo(overflow);
        Files.writeString(overflow.resolve("bundle.jar"), "content");

        assertThat(CacheDirectory.choose(disk, overflow, true)).isEqualTo(disk);
        assertThat(overflow).doesNotExist();
    }

    @Test
    void theDiskIsTriedIfTheOverflowCannotBeCreated() throws IOException {
        Path blocked = Files.createFile(directory.resolve("run")).resolve("cache");

        assertThat(CacheDirectory.choose(directory, blocked, false)).isEqualTo(directory);
    }
}
