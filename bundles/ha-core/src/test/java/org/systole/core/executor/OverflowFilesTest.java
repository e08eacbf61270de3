package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverflowFilesTest {
    @TempDir
    private Path directory;

    @Test
    void aRecordMovesToTheOverflowAndBack() throws IOException {
        Path disk = directory.resolve("disk");
        Path overflow = directory.resolve("overflow");
        List<Path> both = List.of(disk, overflow);
        OverflowFiles.write(both, "a", file -> Files.writeString(file, "first"));
        assertThat(overflow).doesNotExist();

        OverflowFiles.write(
                both, "a", file -> Files.writeString(file.startsWith(disk) ? Path.of("/dev/full") : file, "second"));
        assertThat(OverflowFiles.list(both, "*")).containsExactly(overflow.resolve("a"));
        assertThat(disk).isEmptyDirectory();

        OverflowFiles.write(both, "a", file -> Files.writeString(file, "third"));
        assertThat(OverflowFiles.list(both, "*")).containsExactly(disk.resolve("a"));
    }

    @Test
    void anotherFailureIsNotHidden() throws IOException {
        Path overflow = directory.resolve("overflow");
        List<Path> both = List.of(Files.createFile(directory.resolve("disk")), overflow);

        assertThatThrownBy(() -> OverflowFiles.write(both, "a", file -> Files.writeString(file, "x")))
                .isInstanceOf(IOException.class);
        assertThat(overflow).doesNotExist();
    }
}
