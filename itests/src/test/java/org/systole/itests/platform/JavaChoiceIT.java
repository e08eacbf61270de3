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
    private static final String RUN = """
            mount --bind "$1/jvm" /usr/lib/jvm
            [ ! -d /usr/lib64/jvm ] || mount --bind "$1/jvm" /usr/lib64/jvm
            SYSTOLE_NICE=0 PATH=$1/path:$PATH JAVA_HOME=$2 exec "$3/bin/systole" "$4"
            """;

    private static final String PREINST = """
            mount --bind "$1/jvm" /usr/lib/jvm
            [ ! -d /usr/lib64/jvm ] || mount --bind "$1/jvm" /usr/lib64/jvm
            mount --bind "$1/default" /etc/default
            dpkg-deb --info "$2" preinst > "$1/preinst"
            PATH=$1/path:$PATH exec sh "$1/preinst" "$3"
            """;

    @TempDir
    private Path work;

    @BeforeEach
    void installOldRuntimes() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/jvm")), "skipped: there is no /usr/lib/jvm here");
        Files.createDirectory(work.resolve("path"));
        install("jvm/java-1.8.0", "1.8.0_402");
        makeDefault(install("jvm/java-21", "21.0.7"));
    }

    @Test
    void usesTheDefaultJavaIfItIsSuitableWithoutAskingIt() throws IOException {
        install("jvm/java-25", "25.0.3");
        makeDefault(install("opt/java 29", "29"));

        assertThat(run("", "backup").text()).isEqualTo("ran 29");
        assertThat(work.resolve("asked")).doesNotExist();
    }

    @Test
    void usesTheOldestSuitableJavaIfTheDefaultIsTooOld() throws IOException {
        install("jvm/a", "33.0.3");
        install("jvm/b", "29.0.7");
        install("jvm/c", "34-ea");
        Files.delete(install("jvm/removed", "25.0.1").resolve("bin/java"));

        assertThat(run("", "backup").text()).isEqualTo("ran 29.0.7");
    }

    @Test
    void helpAndVersionNeedNoJava() {
        assertThat(run("", "--version").text()).isEqualTo("systole Systole " + Shipped.version());
        assertThat(run("", "help").text()).contains("Usage: systole SUBCOMMAND");
    }

    @Test
    void prefersJavaHome() throws IOException {
        makeDefault(install("jvm/java-25", "25.0.3"));

        assertThat(run(install("opt/java", "33.0.3").toString(), "node").text()).isEqualTo("ran 33.0.3");
    }

    @Test
    void onlyTheNodeReportsThatJavaHomeIsIgnored() throws IOException {
        install("jvm/java-25", "25.0.3");
        String old = work.resolve("jvm/java-1.8.0").toString();

        assertThat(run(old, "backup").text()).isEqualTo("ran 25.0.3");
        assertThat(run(old, "node").text()).contains("ran 25.0.3", "JAVA_HOME=" + old + " is not Java 25 or later");
    }

    @Test
    void asksARuntimeWithoutAReleaseFile() throws IOException {
        Files.delete(work.resolve("jvm/java-21/release"));
        Files.delete(install("jvm/wrapper", "29.0.7").resolve("release"));

        assertThat(run("", "backup").text()).isEqualTo("ran 29.0.7");
    }

    @Test
    void withoutASuitableJavaTheNodeExitsWithACodeThatSystemdDoesNotRetry() throws IOException {
        Programs.Ended ended = run("", "node");

        assertThat(ended.exit()).isEqualTo(69);
        assertThat(ended.text()).contains("Java 25 or later was not found", "install");
        assertThat(Files.readAllLines(Shipped.home().resolve("etc/systole.service")))
                .anyMatch(line -> line.matches("RestartPreventExitStatus=.*\\b69\\b.*"));
    }

    @Test
    void thePackageRefusesAnUpgradeUntilASuitableJavaIsInstalled() throws IOException {
        Programs.Ended refused = preinst("upgrade");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.text()).contains("the installed version is kept", "Java 25 or later was not found");
        assertThat(preinst("install").exit()).isZero();

        Path home = install("opt/java 25", "25.0.3");
        Files.writeString(work.resolve("default/systole"), "SYSTOLE_LOG=a b\nJAVA_HOME=\"" + home + "\"\n");

        assertThat(preinst("upgrade").exit()).isZero();
    }

    private Programs.Ended preinst(String action) throws IOException {
        Files.createDirectories(work.resolve("default"));
        String deb = Shipped.home()
                .resolveSibling("systole_" + Shipped.version() + "_all.deb")
                .toString();
        return Programs.run(List.of("unshare", "--mount", "sh", "-ec", PREINST, "sh", work.toString(), deb, action));
    }

    private Path install(String directory, String version) throws IOException {
        Path home = work.resolve(directory);
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                [ "$1" = -version ] || exec echo "ran %1$s"
                touch '%2$s/asked'
                printf 'Picked up JAVA_TOOL_OPTIONS: -Xss1m\\nopenjdk version "%1$s" 2025-04-15\\n' >&2
                """.formatted(version, work));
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
