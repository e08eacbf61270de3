package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.linux.Mount;
import org.systole.api.process.Bounded;
import org.systole.api.process.Command;
import org.systole.support.Booleans;
import org.systole.support.CommandLines;

/**
 * Makes sure that a server's file data is on disk before it is acknowledged. {@code TroveSyncData yes} does not, for a
 * request of several buffers. The file attribute S, which new files inherit, does, and needs fewer flushes than the
 * mount option {@code sync}.
 */
record SynchronousWrites(Machine machine, ServerConfig server, FsConfig file, Request request) {
    /** A meta attribute, because a changed parameter would restart the server. */
    private static final String ACCEPTED = "pvfs2-accept-cached-writes";

    /** Sets the attribute on a storage space without file data. Existing data is left to the operator. */
    boolean enableIfEmpty(Duration limit) throws InterruptedException {
        if (isAccepted() || file.disables("TroveSyncData")) {
            return false;
        }
        List<String> empty = Bounded.run(
                        limit,
                        () -> directories().stream()
                                .filter(SynchronousWrites::holdsNoFile)
                                .map(Path::toString)
                                .toList())
                .orElse(List.of());
        return !empty.isEmpty()
                && !hasAttribute(list(empty, limit))
                && machine.commands()
                        .run(Command.of("chattr", "-R", "+S").and(empty.toArray(String[]::new)), limit)
                        .ok()
                && machine.commands()
                        .run(Command.of("sync", "-f", server.data()), limit)
                        .ok();
    }

    /** Also warns if the disk does not respond in time, because the writes are then not known to be safe. */
    Optional<String> warning(Duration limit) throws InterruptedException {
        if (isAccepted()) {
            return Optional.empty();
        }
        String orAccept =
                "; to accept the risk: systole resource meta " + request.resource() + " " + ACCEPTED + "=true";
        if (file.disables("TroveSyncMeta")) {
            return Optional.of("a power cut can lose acknowledged files; set TroveSyncMeta yes in "
                    + request.parameter("fsconfig") + ", and run systole pvfs2 apply on that file" + orAccept);
        }
        Optional<String> unknown = Optional.of("cannot tell whether file data is written synchronously, because "
                + server.data() + " did not respond within " + limit.toMillis() + " ms; check the disk" + orAccept);
        Optional<List<String>> found = Bounded.run(
                limit, () -> directories().stream().map(Path::toString).toList());
        if (found.isEmpty()) {
            return unknown;
        }
        List<String> cached = found.get();
        if (cached.isEmpty()) {
            return Optional.empty();
        }
        Command.Completed listed = list(cached, limit);
        if (listed.timedOut()) {
            return unknown;
        }
        if (hasAttribute(listed)) {
            return Optional.empty();
        }
        return Optional.of("a power cut can damage acknowledged files, because their data is not written"
                + " synchronously; on this node, run: chattr -R +S " + CommandLines.join(cached)
                + " (or add sync to the options of its Filesystem resource)" + orAccept);
    }

    private boolean isAccepted() {
        return Booleans.isTrue(request.meta().getOrDefault(ACCEPTED.replace('-', '_'), ""));
    }

    /** The directories of file data, unless their file system is mounted synchronously. */
    private List<Path> directories() {
        try {
            Optional<Mount> mount = machine.mounts()
                    .get()
                    .holding(Path.of(server.data()).toRealPath().toString());
            return mount.filter(found -> found.superOptions().contains("sync")
                                    || found.fsType().equals("tmpfs"))
                            .isPresent()
                    ? List.of()
                    : Storage.fileDataDirectories(server);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static boolean holdsNoFile(Path directory) {
        try (Stream<Path> entries = Files.walk(directory, 2)) {
            return entries.allMatch(Files::isDirectory);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /** Lists the subdirectories, so that an interrupted {@code chattr -R} does not count. */
    private Command.Completed list(List<String> directories, Duration limit) throws InterruptedException {
        return machine.commands().run(Command.of("lsattr").and(directories.toArray(String[]::new)), limit);
    }

    private static boolean hasAttribute(Command.Completed listed) {
        return listed.ok() && listed.out().lines().allMatch(line -> line.matches("\\S*S\\S* /.*"));
    }
}
