package org.systole.testbed.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Pvfs2ProgramsTest {
    @TempDir
    Path machine;

    private Path install(String prefix, boolean executable) throws IOException {
        Path server = Files.createFile(
                Files.createDirectories(machine.resolve(prefix + "/sbin")).resolve("pvfs2-server"));
        assertThat(server.toFile().setExecutable(executable)).isTrue();
        return server;
    }

    @Test
    void findsTheFirstExecutableServer() throws IOException {
        List<Path> prefixes = List.of(machine.resolve("local"), machine.resolve("packaged"));
        install("local", false);
        assertThat(Pvfs2Programs.installed("", prefixes)).isEmpty();

        Path server = install("packaged", true);

        assertThat(Pvfs2Programs.installed("", prefixes).orElseThrow().description())
                .endsWith("the real " + server);
    }

    @Test
    void aWrongHomeDoesNotFallBackToAnotherServer() throws IOException {
        install("packaged", true);

        assertThatThrownBy(() -> Pvfs2Programs.installed(
                        machine.resolve("typo").toString(), List.of(machine.resolve("packaged"))))
                .hasMessageContaining("PVFS2_HOME=");
    }
}
