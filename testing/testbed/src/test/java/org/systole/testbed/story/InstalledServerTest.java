package org.systole.testbed.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledServerTest {
    @Test
    void theFirstThatCanBeRunCounts(@TempDir Path machine) throws IOException {
        Path local = Files.createDirectory(machine.resolve("local"));
        Path packaged = Files.createDirectory(machine.resolve("packaged"));
        assertThat(InstalledServer.in(Stream.of(local, packaged))).isEmpty();

        Files.createFile(local.resolve("pvfs2-server"));
        Path server = Files.createFile(packaged.resolve("pvfs2-server"));
        assertThat(server.toFile().setExecutable(true)).isTrue();
        assertThat(InstalledServer.in(Stream.of(local, packaged)))
                .as("a file that nobody may run is no server")
                .contains(server);
    }
}
