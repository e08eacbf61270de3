package org.systole.agent.pvfs2;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.systole.api.linux.Mount;
import org.systole.api.process.Command;
import org.systole.support.DaemonThreads;

/**
 * Finds the I/O errors under one server, which acknowledges a write that has failed. An error that has passed leaves no
 * trace in the mount, but the next syncfs(2) returns it. Only that one does, so a call is never abandoned, and its
 * result is kept.
 */
final class DiskErrors {
    private static final Duration NO_LIMIT = Duration.ofDays(365);

    private final Machine machine;
    private final ServerConfig server;
    private Optional<FutureTask<Optional<String>>> pending = Optional.empty();
    private Optional<String> found = Optional.empty();

    DiskErrors(Machine machine, ServerConfig server) {
        this.machine = machine;
        this.server = server;
    }

    /**
     * The first error. A disk that does not respond in time has had none so far.
     *
     * @param flushes whether to call syncfs(2), or else only to read the mount's state
     */
    synchronized Optional<String> check(boolean flushes, Duration limit) throws InterruptedException {
        if (pending.isPresent()) {
            await(limit);
        }
        if (found.isEmpty() && pending.isEmpty()) {
            FutureTask<Optional<String>> task = new FutureTask<>(() -> look(flushes));
            pending = Optional.of(task);
            DaemonThreads.factory("pvfs2-disk-errors").newThread(task).start();
            await(limit);
        }
        return found;
    }

    private void await(Duration limit) throws InterruptedException {
        try {
            found = pending.orElseThrow().get(limit.toNanos() / 2, TimeUnit.NANOSECONDS);
            pending = Optional.empty();
        } catch (TimeoutException e) {
            found = Optional.empty();
        } catch (ExecutionException e) {
            pending = Optional.empty(); // a stop must not fail because of this check
        }
    }

    private Optional<String> look(boolean flushes) throws InterruptedException {
        for (Mount mount : Storage.ownMounts(server, machine.mounts().get())) {
            if (hasFailed(mount)) {
                return Optional.of(mount.point() + " was shut down or made read-only after an error");
            }
            if (flushes) {
                String error = machine.commands()
                        .run(Command.of("sync", "-f", mount.point()), NO_LIMIT)
                        .err()
                        .strip();
                if (error.contains("error syncing") || error.endsWith("Input/output error")) {
                    return Optional.of(mount.point() + " had an error ("
                            + error.substring(error.lastIndexOf(':') + 1).strip() + ")");
                }
            }
        }
        return Optional.empty();
    }

    /** After an error, the kernel marks only the superblock as read-only. A remount marks the mount too. */
    private static boolean hasFailed(Mount mount) {
        return mount.superOptions().contains("shutdown")
                || mount.superOptions().contains("emergency_ro")
                || (mount.superOptions().contains("ro") && !mount.options().contains("ro"));
    }
}
