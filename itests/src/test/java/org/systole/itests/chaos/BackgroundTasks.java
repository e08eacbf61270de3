package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Tasks that run beside a test, and whose exceptions fail it. */
final class BackgroundTasks implements AutoCloseable {
    /** Enough for every task to block at the same time. */
    private static final int THREADS = 24;

    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(THREADS);
    private final List<Future<?>> tasks = new CopyOnWriteArrayList<>();

    void repeat(Duration pause, Runnable task) {
        tasks.add(schedule(pause, task));
    }

    Future<?> repeatUntilCancelled(Duration pause, Runnable task) {
        return add(schedule(pause, task));
    }

    private Future<?> schedule(Duration pause, Runnable task) {
        return executor.scheduleWithFixedDelay(task, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    interface Action {
        void run() throws IOException;
    }

    Future<?> after(Duration delay, Action action) {
        Callable<Void> task = () -> {
            action.run();
            return null;
        };
        return add(executor.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
    }

    private Future<?> add(Future<?> task) {
        tasks.add(task);
        return task;
    }

    /** Throws if a task has failed. */
    void check() throws ExecutionException, InterruptedException {
        for (Future<?> task : tasks) {
            if (task.isDone() && !task.isCancelled()) {
                task.get();
            }
        }
    }

    /** Lets running tasks finish, and starts no others. */
    @Override
    public void close() {
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.shutdown();
        try {
            assertThat(executor.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
