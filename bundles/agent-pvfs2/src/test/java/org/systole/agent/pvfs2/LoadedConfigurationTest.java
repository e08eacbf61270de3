package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Status;

class LoadedConfigurationTest {
    @TempDir
    Path dir;

    private StandIn server;
    private Path copy;
    private String original;

    @BeforeEach
    void setUp() throws Exception {
        server = new StandIn(dir).makeStorage();
        copy = Path.of(server.pidFile() + ".fsconfig");
        original = Files.readString(server.config());
    }

    @AfterEach
    void tearDown() {
        server.close();
    }

    private void startByHand() throws InterruptedException {
        assertThat(server.byHand("-a", "v1", server.config().toString()).ok()).isTrue();
        await().atMost(StandIn.LONG).ignoreExceptions().until(() -> server.ask("who") != null);
    }

    @Test
    void anEditedOrDeletedFileDoesNotFailARunningServer() throws Exception {
        assertThat(server.calls().start().reason()).isEmpty();

        server.configure("127.0.0.1:1", "renamed", 1);
        assertThat(server.calls().monitor().status()).isEqualTo(Status.OK);
        Files.delete(server.config());
        assertThat(server.calls().monitor().status()).isEqualTo(Status.OK);

        assertThat(copy).hasContent(original);
        assertThat(server.calls().stop().reason()).isEmpty();
        assertThat(copy).doesNotExist();
    }

    @Test
    void aServerStartedByHandHasReadAFileThatIsOlder() throws Exception {
        // The kernel gives the boot time, and so a process's start, only to the second.
        Instant written = Files.getLastModifiedTime(server.config()).toInstant();
        await().until(() -> Instant.now().isAfter(written.plusMillis(1100)));
        startByHand();

        server.calls().probe();

        assertThat(copy).hasContent(original);
    }

    @Test
    void theVersionIsUnknownIfTheFileChangedAfterAStartByHand() throws Exception {
        assertThat(server.calls().start().reason()).isEmpty();
        server.close();
        startByHand();
        Files.writeString(server.config(), original + "# edited\n");

        assertThat(server.calls().monitor().status()).isEqualTo(Status.OK);

        assertThat(copy).as("the copy of the earlier process").doesNotExist();
    }
}
