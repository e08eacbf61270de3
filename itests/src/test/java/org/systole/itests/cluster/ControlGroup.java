package org.systole.itests.cluster;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A temporary control group. Closing it moves its processes to the parent group. */
final class ControlGroup implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final Path directory;

    ControlGroup(String controller, String name) throws IOException {
        directory = Files.createDirectory(parent(controller).resolve(name));
    }

    /** The test's own group of the version 1 controller, or else the root of version 2. */
    private static Path parent(String controller) throws IOException {
        Path hierarchy = ROOT.resolve(controller);
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
                .map(fields -> hierarchy.resolve(fields[2].substring(1)))
                .map(own -> Files.isDirectory(own) ? own : hierarchy)
                .findFirst()
                .orElse(ROOT);
    }

    void set(String file, long value) throws IOException {
        Files.writeString(directory.resolve(file), String.valueOf(value));
    }

    /** Limits all processes together to this share of one core. The kernel's default period is 100 ms. */
    void limitCpu(int percent) throws IOException {
        set(Files.exists(directory.resolve("cpu.max")) ? "cpu.max" : "cpu.cfs_quota_us", percent * 1000L);
    }

    void add(long pid) throws IOException {
        set("cgroup.procs", pid);
    }

    /** Retries, because a process that is exiting cannot be moved, and one that is being forked is not listed yet. */
    @Override
    public void close() throws IOException {
        await("the removal of " + directory)
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(this::remove);
    }

    private void remove() throws IOException {
        for (String pid : Files.readAllLines(directory.resolve("cgroup.procs"))) {
            Files.writeString(directory.resolveSibling("cgroup.procs"), pid);
        }
        Files.delete(directory);
    }
}
