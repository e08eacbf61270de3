package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.systole.itests.fixture.TestCluster;

/** A database client outside the cluster that inserts one number after another, and records the acknowledged ones. */
final class CommittingClient implements AutoCloseable {
    private static final int COMMITS = 10;

    private final Path acknowledged;
    private final Path log;
    private final Process process;

    /** @param insert a shell command that inserts {@code $n}, and succeeds once that is committed */
    CommittingClient(TestCluster cluster, Path directory, String insert) throws IOException {
        acknowledged = Files.createFile(directory.resolve("acknowledged"));
        log = directory.resolve("client.log");
        String script = "for ((n = 1; ; n++)); do timeout 10 %s && echo $n >> %s; sleep 0.05; done"
                .formatted(insert, acknowledged);
        process = new ProcessBuilder(cluster.bed().onClient(List.of("setsid", "bash", "-c", script)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Waits until further commits are acknowledged. */
    void awaitCommits() throws IOException {
        int before = Files.readAllLines(acknowledged).size();
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(Files.readAllLines(acknowledged).size())
                        .as(
                                "commits; errors: %s",
                                Files.readAllLines(log).stream().distinct().toList())
                        .isGreaterThanOrEqualTo(before + COMMITS));
    }

    /** Waits until a server has every number that has been acknowledged so far. */
    void awaitAllIn(Supplier<String> rows) throws IOException {
        List<String> expected = Files.readAllLines(acknowledged);
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(rows.get().lines()).containsAll(expected));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
