package org.systole.itests.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A control group in which one process cannot start any more threads. */
public final class ThreadLimit implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final Path group;

    public ThreadLimit(long pid) throws IOException {
        group = Files.createDirectory(parent().resolve("systole-test-" + pid));
        Files.writeString(group.resolve("pids.max"), "1");
        Files.writeString(group.resolve("cgroup.procs"), String.valueOf(pid));
    }

    /** The test's own group of the version 1 controller, or else the root of version 2. */
    private static Path parent() throws IOException {
        Optional<Path> own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(":pids:/"))
                .map(line -> ROOT.resolve("pids").resolve(line.substring(line.indexOf('/') + 1)))
                .findFirst();
        return own.map(path -> Files.isDirectory(path) ? path : ROOT.resolve("pids"))
                .orElse(ROOT);
    }

    @Override
    public void close() throws IOException {
        for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
            Files.writeString(group.resolveSibling("cgroup.procs"), pid);
        }
        Files.delete(group);
    }
}
