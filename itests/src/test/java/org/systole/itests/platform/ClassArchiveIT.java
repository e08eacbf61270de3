package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.testbed.Bed;

/** {@code systole archive}: nodes load their classes from what an earlier one left behind. */
@Tag("slow")
class ClassArchiveIT {
    @TempDir
    private Path directory;

    private Path home;

    @BeforeEach
    void unpack() throws Exception {
        home = directory.resolve("systole");
        assertThat(run("cp", "-a", Shipped.home().toString(), home.toString()).code())
                .isZero();
        Files.deleteIfExists(home.resolve("lib/node.jsa"));
        Files.deleteIfExists(home.resolve("lib/commands.jsa"));
    }

    private static NodeUnderTest.Ended run(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        return new NodeUnderTest.Ended(process.exitValue(), text);
    }

    private NodeUnderTest.Ended systole(String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(home.resolve("bin/systole").toString()));
        all.addAll(List.of(words));
        return run(all.toArray(String[]::new));
    }

    /** How many classes come out of the archive when the launcher only prints its help. */
    private long fromArchive() throws IOException, InterruptedException {
        Path loaded = directory.resolve("loaded");
        NodeUnderTest.Ended help = run(
                "env",
                "SYSTOLE_JAVA_OPTS=-Xlog:class+load:file=" + loaded,
                home.resolve("bin/systole").toString(),
                "node",
                "--help",
                "--node=n1"); // otherwise no JVM starts
        assertThat(help.code()).as(help.text()).isZero();
        assertThat(help.text()).as("nothing is said about the archive").startsWith("systole node: run a node");
        try (var lines = Files.lines(loaded)) {
            return lines.filter(l -> l.contains("shared objects file (top)")).count();
        }
    }

    @Test
    void isMadeUsedAndLeftAsideWhenTheJarsAreOthers() throws Exception {
        assertThat(fromArchive()).isZero();

        NodeUnderTest.Ended made = systole("archive");

        assertThat(made.code()).as(made.text()).isZero();
        assertThat(home.resolve("lib/node.jsa")).isRegularFile();
        assertThat(home.resolve("lib/node.jsa.new")).doesNotExist();
        assertThat(fromArchive()).isPositive();

        NodeUnderTest.Ended again = systole("archive");

        assertThat(again.code()).as("made anew over the first: " + again.text()).isZero();
        assertThat(fromArchive()).isPositive();

        Files.setLastModifiedTime(home.resolve("lib/launcher.jar"), FileTime.from(Instant.now()));
        assertThat(fromArchive()).isZero();
    }

    /** Runs a command, which must work and say nothing about the archive. Returns where its main class is from. */
    private String sourceOfCommand(String javaOptions) throws IOException, InterruptedException {
        Path loaded = directory.resolve("loaded");
        NodeUnderTest.Ended ended = run(
                "env",
                "JDK_JAVA_OPTIONS=-Xlog:class+load:file=" + loaded + "::filecount=0 " + javaOptions,
                home.resolve("bin/crm_error").toString(),
                "--exit",
                "64");
        assertThat(ended.code()).as(ended.text()).isZero();
        assertThat(ended.text().lines().filter(line -> !line.contains("Picked up")))
                .singleElement()
                .matches(line -> line.contains("usage"));
        try (Stream<String> lines = Files.lines(loaded)) {
            return lines.filter(line -> line.contains(" org.systole.cli.Main source: "))
                    .toList()
                    .getLast();
        }
    }

    @Test
    void commandsUseTheirArchiveOnlyWhileItFits() throws Exception {
        assertThat(sourceOfCommand("")).endsWith("ha-cli.jar");

        NodeUnderTest.Ended made = systole("archive", "--commands");

        assertThat(made.code()).as(made.text()).isZero();
        assertThat(home.resolve("lib/node.jsa")).doesNotExist();
        assertThat(sourceOfCommand("")).endsWith("shared objects file");
        assertThat(sourceOfCommand("-XX:+UseCompactObjectHeaders")).endsWith("ha-cli.jar");
        assertThat(sourceOfCommand("--add-modules=jdk.httpserver")).isNotEmpty();

        Path jar = home.resolve("bundle/20-core/ha-cib.jar");
        FileTime built = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
        assertThat(sourceOfCommand("")).endsWith("ha-cli.jar");

        Files.setLastModifiedTime(jar, built);
        try (FileChannel archive = FileChannel.open(home.resolve("lib/commands.jsa"), StandardOpenOption.WRITE)) {
            archive.truncate(archive.size() / 2);
        }
        assertThat(sourceOfCommand("")).endsWith("ha-cli.jar");
    }

    /** After an update, the archive is made beside a running node. */
    @Test
    void isMadeWhileTheDefaultClusterPortIsInUse() throws Exception {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        String script = """
        system("ip", "link", "set", "lo", "up");
        my $node = IO::Socket::INET->new(LocalAddr => "127.0.0.1:694", Listen => 1) or die $!;
        exit(system(@ARGV) != 0);
        """;

        NodeUnderTest.Ended made =
                run("unshare", "--net", "perl", "-MIO::Socket::INET", "-e", script, home + "/bin/systole", "archive");

        assertThat(made.code()).as(made.text()).isZero();
    }

    /** The core is on the class path, from which Java reads when it first needs something. */
    @Test
    void aNodeGoesOnWithItsOwnVersionWhenAnotherIsInstalled() throws Exception {
        NodeUnderTest node = new NodeUnderTest(directory);
        Files.writeString(
                node.base().resolve("management.conf"), "jolokia.port=0\njmx.port=0\nconsole.port=0\nmetrics.port=0\n");
        node.start(home);
        try {
            node.awaitPrinted("The platform is up");
            long core = Files.size(home.resolve("bundle/20-core/ha-core.jar"));
            try (Stream<Path> copies = Files.walk(node.base().resolve("var/cache/osgi"))) {
                assertThat(copies).noneMatch(copy -> copy.toFile().length() == core);
            }
            try (Stream<Path> files = Files.walk(home)) {
                for (Path jar :
                        files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                    Files.delete(jar);
                    Files.writeString(jar, "of another version");
                }
            }
            node.awaitPrinted("n1 is online");

            assertThat(node.ask("crm_attribute", "-n", "stonith-enabled", "-v", "false")
                            .code())
                    .isZero();
            assertThat(node.ask("crm_resource", "--help").text()).contains("--locate");
            assertThat(node.ask("crm_error", "--exit", "64").text()).containsIgnoringCase("usage");
            assertThat(node.terminate()).isZero();
            assertThat(node.printed()).doesNotContain("Exception", "Error");
        } finally {
            node.kill();
        }
    }

    @Test
    void refusesWhatItDoesNotKnow() throws Exception {
        NodeUnderTest.Ended ended = systole("archive", "please");

        assertThat(ended.code()).isEqualTo(64);
        assertThat(ended.text()).contains("unexpected argument 'please'").doesNotContain("\tat ");
        assertThat(home.resolve("lib/node.jsa")).doesNotExist();
    }
}
