package org.systole.core.replication.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.systole.core.thread.EssentialThread;
import org.systole.support.PeriodicExecutor;

/**
 * Runs everything that touches the log's files, one thing at a time, on a thread of its own: an interrupt of the
 * calling thread (JGroups interrupts its threads when it stops) would close the file in the middle of a write. The
 * caller waits, whatever happens.
 */
final class DiskThread {
    private final ScheduledExecutorService executor = new PeriodicExecutor(EssentialThread.factory("systole-log-disk"));

    /** Work on files. */
    interface Work<T> {
        T run() throws IOException;
    }

    <T> T run(Work<T> work) throws IOException {
        CompletableFuture<T> done = new CompletableFuture<>();
        executor.execute(() -> {
            try {
                done.complete(work.run());
            } catch (IOException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        return await(done);
    }

    /** Repeats a task between the other work, until this is closed. */
    void repeat(Duration pause, Runnable task) {
        Future<?> unused =
                executor.scheduleWithFixedDelay(task, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    void close() {
        executor.shutdown();
    }

    private static <T> T await(CompletableFuture<T> done) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return done.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof IOException io) {
                        throw io;
                    }
                    throw new IllegalStateException(e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
