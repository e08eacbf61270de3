package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.linux.Mount;
import org.systole.api.process.Bounded;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;
import org.systole.support.Booleans;

/**
 * Makes sure that a server's file data is on disk before it is acknowledged. {@code TroveSyncData yes} does not, for a
 * request of several buffers. The file attribute S does where new files inherit it, which they do not on Btrfs. It
 * needs fewer flushes than the mount option {@code sync}, which serves otherwise, and for files that exist.
 */
final class SynchronousWrites {
    /** A meta attribute, because a changed parameter would restart the server. */
    private static final String ACCEPTED = "pvfs2-accept-cached-writes";

    /** Creates a file in the directory, lists its attributes, and removes it. */
    private static final String LIST_NEW_FILE =
            "f=$0/.systole-probe; rm -f \"$f\"; touch \"$f\" && lsattr \"$f\"; s=$?; rm -f \"$f\"; exit $s";

    private enum State {
        SYNCHRONOUS,
        CACHED,
        UNKNOWN
    }

    private final Machine machine;
    private final ServerConfig server;
    private volatile boolean newFilesInherit;

    SynchronousWrites(Machine machine, ServerConfig server) {
        this.machine = machine;
        this.server = server;
    }

    static boolean acceptsCaching(Request request) {
        return Booleans.isTrue(request.meta().getOrDefault(ACCEPTED.replace('-', '_'), ""));
    }

    static Optional<String> metadataWarning(Request request, FsConfig file) {
        return file.disables("TroveSyncMeta") && !acceptsCaching(request)
                ? Optional.of("a power cut can lose acknowledged files; set TroveSyncMeta yes in "
                        + request.parameter("fsconfig") + ", and run systole pvfs2 apply on that file"
                        + orAccept(request))
                : Optional.empty();
    }

    /** Returns a warning unless the writes are known to be synchronous afterwards, or caching is accepted. */
    Optional<String> ensure(Request request, boolean mayChange, Deadline deadline) throws InterruptedException {
        State state = acceptsCaching(request) ? State.SYNCHRONOUS : state(deadline);
        // A slow disk may be synchronous already, so its mount is not changed.
        if (state != State.SYNCHRONOUS && mayChange) {
            state = setAttributeIfEmpty(deadline) ? state(deadline) : state;
            state = state == State.CACHED && remount(deadline) ? state(deadline) : state;
        }
        return switch (state) {
            case SYNCHRONOUS -> Optional.empty();
            case UNKNOWN ->
                Optional.of("cannot tell whether file data is written synchronously, because " + server.data()
                        + " did not respond in time; check the disk" + orAccept(request));
            case CACHED ->
                Optional.of("a power cut can damage acknowledged files, because their data is not written"
                        + " synchronously; give " + server.data() + " a disk of its own, or mount it with the option"
                        + " sync" + orAccept(request));
        };
    }

    private static String orAccept(Request request) {
        return "; to accept the risk: systole resource meta " + request.resource() + " " + ACCEPTED + "=true";
    }

    /** Lists the subdirectories, so that an interrupted {@code chattr -R} does not count. */
    private State state(Deadline deadline) throws InterruptedException {
        Optional<String[]> found = Bounded.run(deadline.left(), () -> names(directories()));
        if (found.isEmpty() || found.get().length == 0) {
            return found.isEmpty() ? State.UNKNOWN : State.SYNCHRONOUS;
        }
        State state = attribute(Command.of("lsattr", found.get()), deadline);
        if (state == State.SYNCHRONOUS && !newFilesInherit) {
            state = attribute(Command.of("sh", "-c", LIST_NEW_FILE, found.get()[0]), deadline);
            newFilesInherit = state == State.SYNCHRONOUS;
        }
        return state;
    }

    private State attribute(Command list, Deadline deadline) throws InterruptedException {
        Command.Completed listed = machine.commands().run(list, deadline.left());
        if (listed.timedOut()) {
            return State.UNKNOWN;
        }
        return listed.ok() && listed.out().lines().allMatch(line -> line.matches("\\S*S\\S* /.*"))
                ? State.SYNCHRONOUS
                : State.CACHED;
    }

    /** With file data, that would take a flush for each file. */
    private boolean setAttributeIfEmpty(Deadline deadline) throws InterruptedException {
        String[] empty = Bounded.run(
                        deadline.left(),
                        () -> names(directories().stream()
                                .filter(SynchronousWrites::holdsNoFile)
                                .toList()))
                .orElse(new String[0]);
        return empty.length > 0
                && run(Command.of("chattr", "-R", "+S").and(empty), deadline)
                && run(Command.of("sync", "-f", server.data()), deadline);
    }

    /** The option applies to the whole file system, so never to one that the system uses. */
    private boolean remount(Deadline deadline) throws InterruptedException {
        Optional<Mount> mount = Bounded.run(
                        deadline.left(),
                        () -> Storage.ownMount(server.data(), machine.mounts().get()))
                .flatMap(own -> own);
        return mount.isPresent()
                && run(Command.of("mount", "-o", "remount,sync", mount.get().point()), deadline);
    }

    private boolean run(Command command, Deadline deadline) throws InterruptedException {
        return machine.commands().run(command, deadline.left()).ok();
    }

    private static String[] names(List<Path> paths) {
        return paths.stream().map(Path::toString).toArray(String[]::new);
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
}
