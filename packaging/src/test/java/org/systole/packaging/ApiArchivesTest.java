package org.systole.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiArchivesTest {
    @TempDir
    private Path work;

    private Path source(String comment) throws IOException {
        Path file = Files.createDirectories(work.resolve("java/demo")).resolve("Bell.java");
        return Files.writeString(
                file,
                "package demo;\nimport org.osgi.annotation.versioning.ConsumerType;\n/** " + comment
                        + " */\n@ConsumerType\npublic interface Bell {}\n");
    }

    private String page() throws IOException {
        Path jar = Files.write(work.resolve("a.jar"), ApiArchives.javadoc(work.resolve("java"), work.resolve("cache")));
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            return Files.readString(content.getPath("demo/Bell.html"));
        }
    }

    @Test
    void javadocRunsAgainOnlyWhenTheSourcesDiffer() throws IOException {
        Path file = source("Rings once.");
        assertThat(page()).contains("Rings once.");
        Path marker = Files.createFile(work.resolve("cache/marker"));

        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(page()).contains("Rings once.");
        assertThat(marker).exists();

        source("Rings twice.");
        assertThat(page()).contains("Rings twice.");
        assertThat(marker).doesNotExist();
    }

    @Test
    void aBrokenLinkFailsTheBuild() throws IOException {
        source("See {@link Horn}.");

        assertThatIOException().isThrownBy(this::page).withMessageContaining("Horn");
    }
}
