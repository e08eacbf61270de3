package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Jars from Maven Central, for tests that are not in the gate. Coordinates are {@code group:artifact:version}. */
final class MavenJars {
    private static final Path REPOSITORY =
            Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));

    private static final String POM = """
            <project><modelVersion>4.0.0</modelVersion>
              <groupId>test</groupId><artifactId>jars</artifactId><version>1</version>
              <build><plugins><plugin>
                <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
                <configuration><artifactItems>%s</artifactItems></configuration>
              </plugin></plugins></build>
            </project>
            """;

    private static final String ITEM =
            "<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></artifactItem>";

    private MavenJars() {}

    /** Where the jar is in the local repository. */
    static Path path(String coordinates) {
        String[] parts = coordinates.split(":", -1);
        return REPOSITORY.resolve(
                Path.of(parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + ".jar"));
    }

    /** Runs Maven once for those that the local repository lacks. */
    static void fetch(List<String> coordinates, Path work) throws IOException, InterruptedException {
        String missing = coordinates.stream()
                .filter(it -> !Files.exists(path(it)))
                .map(it -> ITEM.formatted((Object[]) it.split(":", -1)))
                .collect(Collectors.joining());
        if (missing.isEmpty()) {
            return;
        }
        Path directory = Files.createDirectories(work.resolve("maven"));
        Files.writeString(directory.resolve("pom.xml"), POM.formatted(missing));
        Path output = directory.resolve("output");
        Process maven = new ProcessBuilder("mvn", "-B", "-q", "-Dmaven.repo.local=" + REPOSITORY, "dependency:copy")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(maven.waitFor(5, TimeUnit.MINUTES) && maven.exitValue() == 0)
                    .as("Maven fetches the jars: %s", Files.readString(output))
                    .isTrue();
        } finally {
            maven.destroyForcibly();
        }
    }
}
