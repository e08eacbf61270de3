package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.testbed.Programs;

/** The .deb, read and installed by dpkg below a directory of its own. */
class DebianPackageIT {
    @TempDir
    Path work;

    private Path deb;

    @BeforeEach
    void find() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg")), "skipped: there is no dpkg here");
        deb = Shipped.home().resolveSibling("systole_" + Shipped.version() + "_all.deb");
    }

    private static String run(String... words) {
        Programs.Ended ended = Programs.run(Duration.ofSeconds(60), List.of(words), "");
        assertThat(ended.exit())
                .as("%s: %s", String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }

    private String dpkg(String... words) {
        List<String> all = new ArrayList<>(List.of(
                "dpkg",
                "--root=" + work.resolve("root"),
                "--force-script-chrootless",
                "--force-depends",
                "--force-not-root,bad-path"));
        all.addAll(List.of(words));
        return run(all.toArray(String[]::new));
    }

    @Test
    void saysWhatItIsAndNeeds() {
        assertThat(run("dpkg-deb", "-I", deb.toString()))
                .contains("Package: systole", "Architecture: all", "openjdk-25-jre-headless", "iproute2");
        assertThat(run("dpkg-deb", "--contents", deb.toString()).lines())
                .anyMatch(line ->
                        line.startsWith("-rwxr-xr-x root/root") && line.endsWith("./usr/share/systole/bin/crm_mon"))
                .anyMatch(line -> line.startsWith("-rw-r--r-- root/root")
                        && line.endsWith("./lib/systemd/system/systole.service"))
                .anyMatch(line -> line.endsWith("./lib/systemd/system/systole-witness@.service"))
                .anyMatch(line -> line.endsWith("./usr/bin/systole -> ../share/systole/bin/systole"))
                .anyMatch(line -> line.endsWith("./usr/share/man/man8/systole.8.gz"));
    }

    @Test
    @Tag("extended")
    void followsDebiansPolicy() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/lintian")), "skipped: there is no lintian here");
        assertThat(Programs.run(Duration.ofMinutes(3), List.of("lintian", deb.toString()), "")
                        .output()
                        .lines())
                .as("errors")
                .noneMatch(line -> line.startsWith("E:"));
    }

    @Test
    void isInstalledAndTakenAwayAgainWithoutWhatANodeKeeps() throws Exception {
        Path root = work.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createDirectories(root.resolve("var/lib/dpkg/info"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));
        Path kept = Files.createDirectories(root.resolve("var/lib/systole")).resolve("authkeys");
        Files.writeString(kept, "auth 1\n");

        // what an archive, or an earlier package, left where scripts still look for the commands
        Files.createDirectories(root.resolve("opt/systole/lib"));
        Files.createFile(root.resolve("opt/systole/lib/node.jsa"));

        dpkg("-i", deb.toString());
        for (String place : List.of("usr/share/systole", "opt/systole")) {
            assertThat(run(root.resolve(place).resolve("bin/crm_verify").toString(), "--version"))
                    .contains("Systole " + Shipped.version());
        }
        assertThat(dpkg("-s", "systole")).contains("Status: install ok installed");
        Path settings = root.resolve("etc/default/systole");
        Files.writeString(settings, "SYSTOLE_NICE=0\n");
        dpkg("-i", deb.toString());
        assertThat(settings).hasContent("SYSTOLE_NICE=0");
        Files.createFile(root.resolve("usr/share/systole/lib/commands.jsa"));
        dpkg("-P", "systole");

        assertThat(root.resolve("opt/systole")).doesNotExist();
        assertThat(root.resolve("usr/share/systole")).doesNotExist();
        assertThat(root.resolve("usr/bin/systole")).doesNotExist();
        assertThat(kept).exists();
    }

    @Test
    void hasTheSameFilesAsTheArchive() throws Exception {
        Path unpacked = Files.createDirectory(work.resolve("unpacked"));
        run("dpkg-deb", "-x", deb.toString(), unpacked.toString());
        run(
                "diff",
                "-r",
                "--exclude=*.jsa*",
                unpacked.resolve("usr/share/systole").toString(),
                Shipped.home().toString());
        Path archive = Shipped.home().resolveSibling(Shipped.home().getFileName() + ".tar.gz");
        Path fromArchive = Files.createDirectory(work.resolve("archive"));
        run("tar", "-xzf", archive.toString(), "-C", fromArchive.toString(), "--strip-components=1");
        run(
                "diff",
                "-r",
                "--exclude=*.jsa*",
                fromArchive.toString(),
                Shipped.home().toString());
    }
}
