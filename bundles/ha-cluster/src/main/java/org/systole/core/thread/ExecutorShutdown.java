package org.systole.core.thread;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Ends an executor that writes files, without interrupting a write. */
public final class ExecutorShutdown {
    /** A hanging disk must not keep the node from exiting. */
    public static final Duration LIMIT = Duration.ofSeconds(3);

    private ExecutorShutdown() {}

    /** Cancels the tasks that are not due yet, and waits at most {@link #LIMIT} for the others. */
    public static void finishDueTasks(ScheduledThreadPoolExecutor executor) {
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.shutdown();
        try {
            executor.awaitTermination(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
