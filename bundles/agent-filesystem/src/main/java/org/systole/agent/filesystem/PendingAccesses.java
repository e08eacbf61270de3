package org.systole.agent.filesystem;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command;
import org.systole.support.DaemonThreads;

/** The threads and processes that an operation has left waiting for a disk. */
final class PendingAccesses {
    private final List<BooleanSupplier> waiting = new CopyOnWriteArrayList<>();

    /**
     * Does the work on a thread of its own; empty if it has not ended in time. Unlike {@code Bounded}, this never
     * interrupts that thread, because whoever interrupts a read of a channel waits until the read ends.
     */
    <T> Optional<T> run(Duration limit, Supplier<T> work) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(work::get);
        DaemonThreads.start(task, "disk-access");
        waiting.add(() -> !task.isDone());
        try {
            return Optional.of(task.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a disk access failed", e.getCause());
        }
    }

    /** Remembers the program if it could not be killed. */
    void add(Command.Completed completed, ProcessTable processes) {
        if (completed.abandoned() > 0) {
            processes.stat(completed.abandoned()).ifPresent(stat -> waiting.add(() -> processes.lives(stat.id())));
        }
    }

    boolean haveEnded() {
        return waiting.stream().noneMatch(BooleanSupplier::getAsBoolean);
    }
}
