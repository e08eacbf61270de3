package org.systole.itests.platform;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A start ends with a node, or with an exit code and one message. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FailedStartIT {
    /** Java 25 refuses more than 100 000 escaped characters in a document by default. */
    private static final String QUOTES = "&quot;".repeat(200_000);

    @TempDir
    Path work;

    private NodeUnderTest node;

    @BeforeEach
    void prepare() throws Exception {
        node = new NodeUnderTest(work);
    }

    @AfterEach
    void end() throws InterruptedException {
        node.kill();
    }

    /** The property {@code test.javas} lists the homes of further Java versions, with colons between them. */
    @Test
    void aLargeSnapshotIsReadAndAnUnreadableOneEndsTheProcess() throws Exception {
        node.configuration("");
        node.start();
        Path snapshot = node.base().resolve("var/raft/snapshot");
        for (int i = 0; !Files.exists(snapshot); i++) {
            assertThat(i).as("changes without a snapshot").isLessThan(10);
            String set = "<cluster_property_set id='large'><nvpair id='n' name='note' value='" + QUOTES + i
                    + "'/></cluster_property_set>";
            String file = Files.writeString(work.resolve("change.xml"), set).toString();
            awaitSuccess("cibadmin", "--modify", "--allow-create", "-o", "crm_config", "--xml-file", file);
        }
        assertThat(node.terminate()).isZero();
        assertThat(Files.readString(snapshot, ISO_8859_1).contains(QUOTES)).isTrue();

        String homes = System.getProperty("test.javas", System.getProperty("java.home"));
        for (String home : homes.split(":", -1)) {
            node.environment("JAVA_HOME", home);
            node.start();
            assertThat(awaitSuccess("cibadmin", "-Q", "-o", "crm_config").contains(QUOTES))
                    .as("the value on %s", home)
                    .isTrue();
            assertThat(node.terminate()).isZero();
        }

        replaceWithValidChecksum(snapshot, "<state ", "<<tate ");
        node.start();
        assertExit("unreadable snapshot");
    }

    @ParameterizedTest
    @CsvSource({
        "ha-core.jar, org/systole/core/node/RunningNode.class, RunningNode",
        "ha-core.jar, OSGI-INF/org.systole.core.registry.Notifiers.xml, waits for the service",
        "ha-core.jar, OSGI-INF/org.systole.core.node.SystoleNode.xml, waits for the service",
        "ha-commands.jar, org/systole/core/command/socket/CommandServer.class, CommandServer",
        "launcher.jar, org/systole/launcher/deploy/Deployer.class, Deployer"
    })
    void aDamagedJarEndsTheProcess(String jar, String entry, String cause) throws Exception {
        Path home = work.resolve("home");
        try (Stream<Path> files = Files.walk(Shipped.home())) {
            for (Path file : files.filter(f -> !f.toString().endsWith(".jsa")).toList()) {
                Path copy = home.resolve(Shipped.home().relativize(file));
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                if (copy.endsWith(jar)) {
                    try (FileSystem zip = FileSystems.newFileSystem(copy)) {
                        Files.delete(zip.getPath(entry));
                    }
                }
            }
        }

        node.start(home);

        assertExit(cause);
    }

    private void assertExit(String cause) throws InterruptedException {
        assertThat(node.awaitEnd()).as(node.printed()).isEqualTo(70);
        List<String> reasons = node.printed()
                .lines()
                .filter(line -> line.contains("cannot start"))
                .toList();
        assertThat(reasons).as(node.printed()).singleElement().asString().contains(cause);
    }

    private String awaitSuccess(String program, String... arguments) {
        return await().atMost(NodeUnderTest.SOON)
                .until(() -> node.ask(program, arguments), ended -> ended.code() == 0)
                .text();
    }

    private static void replaceWithValidChecksum(Path snapshot, String from, String to) throws IOException {
        byte[] content =
                Files.readString(snapshot, ISO_8859_1).replace(from, to).getBytes(ISO_8859_1);
        CRC32C checksum = new CRC32C();
        checksum.update(content, 0, content.length - Integer.BYTES);
        ByteBuffer.wrap(content).putInt(content.length - Integer.BYTES, (int) checksum.getValue());
        Files.write(snapshot, content);
    }
}
