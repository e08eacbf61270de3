package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.cluster.Debian13;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** A node and the commands work without JVM warnings, on each installed Java and from the package on Debian 13. */
@Tag("slow")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class SupportedPlatformsIT {
    private static final int OLDEST_JAVA = 25;
    private static final Pattern JAVA_VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");
    private static final Pattern JVM_WARNING = Pattern.compile("WARNING|VM warning|\\[(warning|error) *]|Exception");

    private static final String FROM_ARCHIVE = """
            cp -a "$1" systole
            mkdir work
            JAVA_HOME=$2 PATH=$PWD/systole/bin:$PATH bash first-use.sh work
            """;

    /** The overlay keeps the cached root directory unchanged. Without /sys, Java finds no transparent huge pages. */
    private static final String FROM_PACKAGE = """
            mkdir overlay root
            mount -t tmpfs overlay overlay
            mkdir overlay/upper overlay/work
            mount -t overlay overlay -o "lowerdir=$1,upperdir=overlay/upper,workdir=overlay/work" root
            mount -t proc proc root/proc
            mount --rbind /dev root/dev
            cp "$2" root/systole.deb
            cp first-use.sh root
            env -i PATH=/usr/sbin:/usr/bin chroot root sh -ec '
                dpkg -i systole.deb
                test -s /usr/share/systole/lib/commands.jsa
                mkdir work
                PATH=/opt/systole/bin:$PATH bash first-use.sh work
                dpkg --purge systole
                test ! -e /usr/share/systole'
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void copyScript() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (InputStream script = getClass().getResourceAsStream("first-use.sh")) {
            Files.copy(script, directory.resolve("first-use.sh"));
        }
    }

    /** One runtime of each version: that of the tests, and those that are installed beside it. */
    static Stream<Arguments> runtimes() throws IOException {
        Path own = Path.of(System.getProperty("java.home"));
        SortedMap<Integer, Path> homes = new TreeMap<>();
        try (Stream<Path> installed = Files.list(own.getParent())) {
            for (Path home : installed.sorted().toList()) {
                Path release = home.resolve("release");
                Matcher version = JAVA_VERSION.matcher(Files.exists(release) ? Files.readString(release) : "");
                if (version.find()) {
                    homes.put(Integer.valueOf(version.group(1)), home);
                }
            }
        }
        homes.put(Runtime.version().feature(), own);
        return homes.tailMap(OLDEST_JAVA).entrySet().stream().map(it -> Arguments.of(it.getKey(), it.getValue()));
    }

    @ParameterizedTest(name = "Java {0}")
    @MethodSource("runtimes")
    void theArchiveRunsOnEachJava(int version, Path javaHome) {
        assertCleanRun(version, FROM_ARCHIVE, Shipped.home(), javaHome);
    }

    @Test
    void thePackageInstallsAndRunsOnDebian13() {
        String name = Shipped.home().getFileName().toString().replace("systole-", "systole_") + "_all.deb";

        assertCleanRun(
                OLDEST_JAVA,
                FROM_PACKAGE,
                Debian13.buildWithJava().root(),
                Shipped.home().resolveSibling(name));
    }

    private void assertCleanRun(int javaVersion, String script, Path first, Path second) {
        List<String> command = Stream.concat(
                        Stream.of("unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"),
                        Stream.of("--wd=" + directory, "sh", "-ec", script, "sh", first.toString(), second.toString()))
                .toList();

        Programs.Ended ended = Programs.run(Duration.ofMinutes(4), command, "");

        assertThat(ended.exit()).as(ended.text()).isZero();
        assertThat(ended.text()).contains("\"value\":\"" + javaVersion + "\"", "Systole has stopped. exit=0");
        assertThat(ended.text().lines().filter(JVM_WARNING.asPredicate())).isEmpty();
    }
}
