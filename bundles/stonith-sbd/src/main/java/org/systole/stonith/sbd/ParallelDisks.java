package org.systole.stonith.sbd;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.support.DaemonThreads;

/**
 * Runs an operation on several disks at once, and abandons those that hang. Their threads are not interrupted: that
 * would close the channel, which blocks until the disk responds.
 */
final class ParallelDisks {
    /** Retries must not pile up threads on a disk that hangs. */
    private static final int THREADS_PER_DISK = 16;

    /** How long the other disks get once enough have succeeded. */
    private static final Duration GRACE = Duration.ofMillis(500);

    private final Map<String, Semaphore> threads = new ConcurrentHashMap<>();

    interface Operation<T> {
        T run(SbdDisk disk) throws IOException, InterruptedException;
    }

    /** The values of the disks that succeeded, and the errors of the others. */
    record Results<T>(Map<SbdDisk, T> values, String errors) {}

    private record Completion<T>(SbdDisk disk, Optional<T> value, String error) {}

    <T> Results<T> run(Collection<SbdDisk> disks, int enough, Duration timeout, Operation<T> operation)
            throws InterruptedException {
        BlockingQueue<Completion<T>> completions = new LinkedBlockingQueue<>();
        Map<SbdDisk, T> values = new LinkedHashMap<>();
        Map<SbdDisk, String> errors = new LinkedHashMap<>();
        for (SbdDisk disk : disks) {
            errors.put(disk, "it does not respond");
            start(disk, operation, completions);
        }
        Deadline deadline = Deadline.in(timeout, Ticker.system());
        for (int pending = disks.size(); pending > 0; pending--) {
            Completion<T> next = completions.poll(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                break;
            }
            next.value()
                    .ifPresentOrElse(
                            value -> values.put(next.disk(), value), () -> errors.put(next.disk(), next.error()));
            deadline = values.size() >= enough ? deadline.within(GRACE) : deadline;
        }
        return new Results<>(
                values,
                errors.entrySet().stream()
                        .filter(error -> !values.containsKey(error.getKey()))
                        .map(error -> error.getKey().path() + ": " + error.getValue())
                        .collect(Collectors.joining("; ")));
    }

    private <T> void start(SbdDisk disk, Operation<T> operation, BlockingQueue<Completion<T>> completions) {
        Semaphore free = threads.computeIfAbsent(disk.path(), path -> new Semaphore(THREADS_PER_DISK));
        DaemonThreads.start(() -> completions.add(complete(disk, operation, free)), "sbd-disk");
    }

    private static <T> Completion<T> complete(SbdDisk disk, Operation<T> operation, Semaphore free) {
        if (!free.tryAcquire()) {
            return new Completion<>(disk, Optional.empty(), "it has not responded to earlier requests");
        }
        try {
            return new Completion<>(disk, Optional.of(operation.run(disk)), "");
        } catch (IOException | InterruptedException | RuntimeException e) {
            return new Completion<>(disk, Optional.empty(), String.valueOf(e.getMessage()));
        } finally {
            free.release();
        }
    }
}
