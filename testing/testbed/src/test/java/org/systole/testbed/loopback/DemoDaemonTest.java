package org.systole.testbed.loopback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.testbed.Programs;

class DemoDaemonTest {
    @TempDir
    Path shared;

    @Test
    void aSecondInstanceRecordsTheOverlap() throws IOException {
        int port = new FreePorts().take(18300);
        Process first = new ProcessBuilder(command("node1", port)).start();
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(shared.resolve("node1")));
            assertThat(shared.resolve(DemoDaemon.OVERLAPS)).doesNotExist();

            assertThat(Programs.run(command("node2", port)).exit()).isOne();

            assertThat(shared.resolve(DemoDaemon.OVERLAPS)).hasContent("node2");
        } finally {
            first.destroyForcibly();
        }
    }

    private List<String> command(String node, int port) {
        return List.of(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                "target/classes",
                DemoDaemon.class.getName(),
                node,
                Integer.toString(port),
                shared.resolve(node).toString(),
                shared.toString());
    }
}
