package org.systole.itests.nfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Writes and reads files with libnfs on the test bed's client. A file is represented as {@code SHA256 NAME}. */
final class NfsClient implements AutoCloseable {
    private static final String WRITER = "nfs_writer.py";

    private final Bed bed;
    private final String export;
    private final Path acknowledged;
    private final Path errors;
    private Process writer;

    NfsClient(Bed bed, String address, String path) throws IOException {
        this.bed = bed;
        export = "nfs://" + address + path;
        acknowledged = Files.createFile(bed.directory().resolve("acknowledged"));
        errors = Files.createFile(bed.directory().resolve("nfs-writer.log"));
        try (InputStream script = NfsClient.class.getResourceAsStream(WRITER)) {
            Files.copy(script, bed.directory().resolve(WRITER));
        }
    }

    void startWriting(String prefix) throws IOException {
        List<String> command = List.of(
                bed.directory().resolve("tether.sh").toString(),
                "/usr/bin/python3",
                bed.directory().resolve(WRITER).toString(),
                export + "?version=4",
                prefix);
        writer = new ProcessBuilder(bed.onClient(command))
                .redirectOutput(Redirect.appendTo(acknowledged.toFile()))
                .redirectError(Redirect.appendTo(errors.toFile()))
                .start();
    }

    void awaitMoreFiles(int count) throws IOException {
        int wanted = acknowledged().size() + count;
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(acknowledged().size())
                        .as(
                                "acknowledged files; the client's errors: %s",
                                Files.readAllLines(errors).stream().distinct().toList())
                        .isGreaterThanOrEqualTo(wanted));
    }

    void stopWriting() {
        if (writer != null) {
            List<ProcessHandle> processes = writer.descendants().toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            writer.destroyForcibly().onExit().join();
        }
    }

    List<String> acknowledged() throws IOException {
        return Files.readAllLines(acknowledged);
    }

    /** Reads the files from the server with {@code nfs-cat}. One that cannot be read has the digest of no content. */
    List<String> read(List<String> files) {
        String script = """
                while read -r _ name; do
                    echo "$(nfs-cat "$1/$name?version=4" < /dev/null | sha256sum | cut -d ' ' -f 1) $name"
                done""";
        Programs.Ended ended = Programs.run(
                Duration.ofMinutes(3),
                bed.onClient(List.of("sh", "-c", script, "sh", export)),
                files.stream().map(file -> file + "\n").collect(Collectors.joining()));
        return ended.output().lines().toList();
    }

    @Override
    public void close() {
        stopWriting();
    }
}
