package org.systole.core.command.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketPlaceTest {
    @TempDir
    Path base;

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private Path opened(String group) throws IOException {
        Path socket = base.resolve("run/control.sock");
        SocketPlace place = new SocketPlace(socket, group);
        place.prepare();
        Files.createFile(socket); // a file has the same rights
        place.open();
        return socket;
    }

    /** The group of this very user is there on every machine, and may always be given. */
    @Test
    void membersPassThroughTheDirectoryToTheSocketAndToNothingElse() throws IOException {
        Path other = Files.createDirectories(base.resolve("run/operations"));
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwxr-xr-x"));
        String own =
                Files.readAttributes(base, PosixFileAttributes.class).group().getName();

        Path socket = opened(own);

        assertThat(mode(socket)).isEqualTo("rw-rw----");
        assertThat(mode(socket.getParent())).isEqualTo("rwx--x---");
        assertThat(mode(other)).isEqualTo("rwx------");
    }

    @Test
    void withoutSuchAGroupOnlyTheOwnerGetsThere() throws IOException {
        Path socket = opened("no-such-group-here");

        assertThat(mode(socket)).isEqualTo("rw-------");
        assertThat(mode(socket.getParent())).isEqualTo("rwx------");
    }
}
