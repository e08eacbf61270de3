package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Which runtime the commands start. The runtimes are scripts that print their name, mounted over /usr/lib/jvm. */
class JavaChoiceIT {
    private static final String RUN =
            """
            mount --bind "$1/jvm" /usr/lib/jvm
            [ ! -d /usr/lib64/jvm ] || mount --bind "$1/jvm" /usr/lib64/jvm
            SYSTOLE_NICE=0 PATH=$1/path:$PATH JAVA_HOME=$2 exec "$3/bin/systole" "$4"
            """;

    @TempDir
    private Path work;

    @BeforeEach
    void installOldRuntimes() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/jvm")), "skipped: there is no /usr/lib/jvm here");
        Files.createDirectory(work.resolve("path"));
        install("jvm/java-1.8.0", "1.8.0_402");
        makeDefault(install("jvm/java-11", "11.0.22"));
    }

    @Test
    void usesTheDefaultJavaIfItIsSuitableWithoutAskingIt() throws IOException {
        install("jvm/java-17", "17.0.15");
        makeDefault(install("opt/java 21", "21"));

        assertThat(run("", "help").text()).isEqualTo("ran 21");
        assertThat(work.resolve("asked")).doesNotExist();
    }

    @Test
    void usesTheOldestSuitableJavaIfTheDefaultIsTooOld() throws IOException {
        install("jvm/a", "25.0.3");
        install("jvm/b", "21.0.7");
        install("jvm/c", "26-ea");
        Files.delete(install("jvm/removed", "17.0.1").resolve("bin/java"));

        assertThat(run("", "help").text()).isEqualTo("ran 21.0.7");
    }

    @Test
    void prefersJavaHome() throws IOException {
        makeDefault(install("jvm/java-17", "17.0.15"));

        assertThat(run(install("opt/java", "25.0.3").toString(), "node").text()).isEqualTo("ran 25.0.3");
    }

    @Test
    void onlyTheNodeReportsThatJavaHomeIsIgnored() throws IOException {
        install("jvm/java-17", "17.0.15");
        String old = work.resolve("jvm/java-1.8.0").toString();

        assertThat(run(old, "help").text()).isEqualTo("ran 17.0.15");
        assertThat(run(old, "node").text()).contains("ran 17.0.15", "JAVA_HOME=" + old + " is not Java 17 or later");
    }

    @Test
    void asksARuntimeWithoutAReleaseFile() throws IOException {
        Files.delete(work.resolve("jvm/java-11/release"));
        Files.delete(install("jvm/wrapper", "21.0.7").resolve("release"));

        assertThat(run("", "help").text()).isEqualTo("ran 21.0.7");
    }

    @Test
    void withoutASuitableJavaTheNodeExitsWithACodeThatSystemdDoesNotRetry() throws IOException {
        Programs.Ended ended = run("", "node");

        assertThat(ended.exit()).isEqualTo(69);
        assertThat(ended.text()).contains("Java 17 or later was not found", "install");
        assertThat(Files.readAllLines(Shipped.home().resolve("etc/systole.service")))
                .anyMatch(line -> line.matches("RestartPreventExitStatus=.*\\b69\\b.*"));
    }

    private Path install(String directory, String version) throws IOException {
        Path home = work.resolve(directory);
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(
                java,
                """
                #!/bin/sh
                [ "$1" = -version ] || exec echo "ran %1$s"
                touch '%2$s/asked'
                printf 'Picked up JAVA_TOOL_OPTIONS: -Xss1m\\nopenjdk version "%1$s" 2025-04-15\\n' >&2
                """
                        .formatted(version, work));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                home.resolve("release"), "JAVA_VERSION_DATE=\"2025-04-15\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home;
    }

    private void makeDefault(Path home) throws IOException {
        Files.deleteIfExists(work.resolve("path/java"));
        Files.createSymbolicLink(work.resolve("path/java"), home.resolve("bin/java"));
    }

    private Programs.Ended run(String javaHome, String command) {
        String home = Shipped.home().toString();
        return Programs.run(
                List.of("unshare", "--mount", "sh", "-ec", RUN, "sh", work.toString(), javaHome, home, command));
    }
}
