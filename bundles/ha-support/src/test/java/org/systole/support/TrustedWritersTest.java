package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustedWritersTest {
    @TempDir
    Path directory;

    private static Path chmod(Path path, String mode) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private Path file(String name, String mode) throws IOException {
        Path file = directory.resolve(name);
        chmod(Files.createDirectories(file.getParent()), "rwxr-xr-x");
        return chmod(Files.createFile(file), mode);
    }

    @Test
    void namesWhoElseCanModifyTheFile() throws IOException {
        assertThat(TrustedWriters.OWNER_ONLY.violation(file("a", "rwxr-xr-x"))).isEmpty();
        assertThat(TrustedWriters.NODE.violation(file("b", "rw-r--rw-")).orElseThrow())
                .startsWith("everybody can modify it;")
                .endsWith("chmod go-w " + directory.resolve("b"));
        assertThat(TrustedWriters.OWNER_ONLY.violation(file("c", "rw-rw-r--")).orElseThrow())
                .startsWith("the group ");
    }

    @Test
    void checksTheDirectoriesOfALinkAndOfItsTarget() throws IOException {
        Path target = file("real/a", "rw-r--r--");
        Path link = Files.createSymbolicLink(file("links/other", "rw-r--r--").resolveSibling("a"), target);
        assertThat(TrustedWriters.NODE.violation(link)).isEmpty();

        for (Path parent : new Path[] {link.getParent(), target.getParent()}) {
            chmod(parent, "rwxrwxrwx");
            assertThat(TrustedWriters.NODE.violation(link).orElseThrow()).endsWith("chmod go-w " + parent);
            assertThat(TrustedWriters.NODE.violationOfEntry(link)).isEmpty();
            chmod(parent, "rwxr-xr-x");
        }
    }
}
