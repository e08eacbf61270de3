package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledSoftwareTest {
    @Test
    void detectsAReplacementWithTheSameTimeAndARemoval(@TempDir Path directory) throws IOException {
        Path java = Files.writeString(directory.resolve("modules"), "17");
        Path jar = Files.writeString(directory.resolve("launcher.jar"), "old");
        InstalledSoftware software = new InstalledSoftware(Map.of("Java", java, "Systole", jar));
        assertThat(software.updated()).isEmpty();

        Path next = Files.writeString(directory.resolve("next"), "new");
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(jar));
        Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
        assertThat(software.updated()).containsExactly("Systole");

        Files.delete(java);
        assertThat(software.updated()).containsExactly("Java", "Systole");
    }
}
