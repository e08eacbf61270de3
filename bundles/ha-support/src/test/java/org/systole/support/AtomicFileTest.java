package org.systole.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.support.AtomicFile.Durability;

class AtomicFileTest {
    private Path file;
    private Path temporary;

    @BeforeEach
    void createFile(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("file"), "old");
        temporary = directory.resolve("file.tmp");
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void replacesTheFileAndALeftoverTemporaryFile(Durability durability) throws IOException {
        Path oldFile = Files.createLink(file.resolveSibling("link"), file);
        Files.writeString(temporary, "a longer leftover");

        AtomicFile.write(file, temporary, "new".getBytes(UTF_8), durability);

        assertThat(file).hasContent("new");
        assertThat(oldFile).as("not overwritten in place").hasContent("old");
        assertThat(temporary).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void ownerOnlyDoesNotInheritTheModeOfALeftover(Durability durability) throws IOException {
        Files.setPosixFilePermissions(Files.createFile(temporary), PosixFilePermissions.fromString("rw-rw-rw-"));

        AtomicFile.writeOwnerOnly(file, temporary, "new".getBytes(UTF_8), durability);

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void aFailedWriteKeepsTheOldContent(Durability durability) throws IOException {
        Files.createDirectory(temporary);

        assertThatIOException().isThrownBy(() -> AtomicFile.write(file, temporary, new byte[1], durability));

        assertThat(file).hasContent("old");
    }

    @ParameterizedTest
    @EnumSource(
            value = Durability.class,
            names = {"NONE", "DATA"})
    void anInterruptedThreadCanWriteWithoutFsync(Durability durability) throws IOException {
        boolean stillInterrupted;
        Thread.currentThread().interrupt();
        try {
            AtomicFile.write(file, temporary, "new".getBytes(UTF_8), durability);
        } finally {
            stillInterrupted = Thread.interrupted();
        }

        assertThat(stillInterrupted).isTrue();
        assertThat(file).hasContent("new");
    }
}
