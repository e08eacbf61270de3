package org.systole.testbed.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.testbed.story.StoryCluster;

/**
 * A real client that has the file system mounted through FUSE. In each round it creates a small file, and writes to
 * every stripe of another, so that it needs all servers.
 */
final class MountedClient implements AutoCloseable {
    private static final String SCRIPT = """
            import os, subprocess, sys, time
            fuse, url, point, pause = sys.argv[1:]
            subprocess.Popen([fuse, point, "-f", "-o", "fs_spec=" + url], stderr=subprocess.DEVNULL)
            while not os.path.ismount(point):
                time.sleep(0.1)
            name = f"{point}/mounted-{time.monotonic_ns()}"
            striped = os.open(name, os.O_CREAT | os.O_WRONLY)
            for number in range(10**6):
                try:
                    with open(f"{name}-{number}", "wb") as small:
                        small.write(b"x" * 4000)
                    for stripe in range(4 if float(pause) else 0):
                        os.pwrite(striped, b"x", stripe << 16)
                    print(time.monotonic_ns(), flush=True)
                except OSError as error:
                    print(error, flush=True)
                time.sleep(float(pause))
            """;

    private final Process process;
    private final NavigableSet<Long> rounds = new ConcurrentSkipListSet<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /** Without a pause between the rounds, it only creates files, as fast as it can. */
    MountedClient(StoryCluster cluster, double pauseSeconds) throws IOException {
        Path point = Files.createTempDirectory(cluster.bed().directory(), "mount");
        process = new ProcessBuilder(cluster.bed()
                        .onClient(List.of(
                                "unshare",
                                "-m",
                                "-p",
                                "-f",
                                "--kill-child",
                                "python3",
                                "-c",
                                SCRIPT,
                                cluster.programs().require("pvfs2fuse").toString(),
                                "tcp://" + cluster.daemon(0) + "/pvfs2-fs",
                                point.toString(),
                                String.valueOf(pauseSeconds))))
                .redirectErrorStream(true)
                .start();
        Thread reader = new Thread(this::read, "mounted-client");
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.matches("[0-9]+")) {
                    rounds.add(Long.parseLong(line));
                } else {
                    errors.add(line);
                }
            }
        } catch (IOException e) {
            if (!closed) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** When each round ended, by {@link System#nanoTime}. */
    NavigableSet<Long> rounds() {
        return rounds;
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        closed = true;
        process.destroyForcibly().onExit().join();
    }
}
