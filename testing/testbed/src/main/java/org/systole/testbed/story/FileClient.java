package org.systole.testbed.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Copies files to and from a PVFS2 file system, on the client's host. Each copy is a new client. Thread-safe. */
public final class FileClient {
    private static final String MOUNT_POINT = "/mnt/pvfs2/";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Bed bed;
    private final Path program;
    private final Path directory;

    /** The addresses are those of the servers that the client asks for the configuration. */
    public FileClient(Bed bed, Pvfs2Programs programs, List<String> addresses, String fileSystem) {
        this.bed = bed;
        this.program = programs.require("pvfs2-cp");
        try {
            this.directory = Files.createTempDirectory(bed.directory(), "files");
            Files.writeString(
                    directory.resolve("pvfs2tab"),
                    addresses.stream()
                                    .map(address -> "tcp://" + address + ":" + StoryCluster.PORT + "/" + fileSystem)
                                    .collect(Collectors.joining(","))
                            + " /mnt/pvfs2 pvfs2 defaults 0 0\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file is acknowledged if the exit code is 0. */
    public Programs.Ended write(String name, byte[] content) {
        try {
            Path local = Files.write(Files.createTempFile(directory, "out", ""), content);
            Programs.Ended ended = copy(local.toString(), MOUNT_POINT + name);
            Files.delete(local);
            return ended;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until files can be created, which takes a new server some seconds. Returns false after the limit. */
    public boolean awaitWritable(Duration limit) throws InterruptedException {
        byte[] striped = new byte[1 << 20];
        return StoryCluster.await(
                limit,
                Duration.ofMillis(500),
                () -> write("first-" + System.nanoTime(), striped).exit() == 0);
    }

    /** Compare the content: the real client can exit with 0 after a failed read. */
    public Optional<byte[]> read(String name) {
        try {
            Path local = Files.createTempFile(directory, "in", "");
            boolean copied = copy(MOUNT_POINT + name, local.toString()).exit() == 0;
            byte[] content = Files.readAllBytes(local);
            Files.delete(local);
            return copied ? Optional.of(content) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Programs.Ended copy(String source, String target) {
        String tab = "PVFS2TAB_FILE=" + directory.resolve("pvfs2tab");
        return Programs.run(LIMIT, bed.onClient(List.of("env", tab, program.toString(), source, target)), "");
    }
}
