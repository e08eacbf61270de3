package org.systole.core.node.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.model.SharedFileReport;

class FileReplacementTest {
    private static final byte[] NEW = "new".getBytes(UTF_8);

    @TempDir
    Path dir;

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void keepsTheLinkTheModeAndThePreviousVersion() throws IOException {
        Path target = Files.writeString(dir.resolve("site.conf"), "old");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(dir.resolve("fs.conf"), target);

        FileReplacement.install(link, NEW, _ -> true);
        FileReplacement.install(link, NEW, _ -> true);

        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("new");
        assertThat(mode(target)).isEqualTo("rw-r-----");
        assertThat(dir.resolve("fs.conf.previous")).hasContent("old");
        assertThat(dir.toFile().list()).hasSize(3);
    }

    @Test
    void aNewFileIsPrivate() throws IOException {
        Path file = dir.resolve("pvfs2/fs.conf");
        FileVersions versions = new FileVersions(Runnable::run);
        assertThat(versions.of(file)).isEqualTo(SharedFileReport.MISSING);

        FileReplacement.install(file, NEW, _ -> true);

        assertThat(mode(file)).isEqualTo("rw-------");
        assertThat(versions.of(file)).isEqualTo(SharedFileReport.version(NEW));
    }

    @Test
    void aDirectoryIsNeitherReadNorReplaced() {
        assertThat(new FileVersions(Runnable::run).of(dir)).isEqualTo(SharedFileReport.UNKNOWN);
        assertThatThrownBy(() -> FileReplacement.install(dir, NEW, _ -> true))
                .hasMessageContaining("not a regular file");
    }
}
