package org.systole.core.node.service;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.systole.core.thread.EssentialThread;
import org.systole.support.DaemonThreads;

/**
 * The threads of all {@link BackgroundTask}s of a process. One only keeps the deadlines. It passes each task to a pool
 * that grows while its threads are busy, so a task that blocks delays no other.
 */
final class SharedThreads {
    private static final String IDLE_NAME = "systole-task";
    static final SharedThreads PROCESS = new SharedThreads(DaemonThreads.factory(IDLE_NAME));

    /** These are started at once and kept, for a time when the process cannot start threads. */
    static final int RESERVED = 2;

    private static final Duration NO_THREAD_PAUSE = Duration.ofMillis(100);

    private final ScheduledThreadPoolExecutor deadlines =
            new ScheduledThreadPoolExecutor(1, EssentialThread.factory("systole-timer"));
    private final ThreadPoolExecutor pool;

    SharedThreads(ThreadFactory threads) {
        this.pool = new ThreadPoolExecutor(
                RESERVED, Integer.MAX_VALUE, 20, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
        pool.prestartAllCoreThreads();
        deadlines.setRemoveOnCancelPolicy(true);
    }

    /** See {@link NodeTimer#schedule}. */
    Runnable schedule(String name, Duration delay, Runnable task) {
        Future<?> later = deadlines.schedule(() -> dispatch(name, task), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> later.cancel(false);
    }

    private void dispatch(String name, Runnable task) {
        try {
            pool.execute(() -> run(name, task));
        } catch (OutOfMemoryError noThread) {
            var _ = schedule(name, NO_THREAD_PAUSE, task);
        }
    }

    /** The thread survives a failure, because it may be impossible to replace. */
    private static void run(String name, Runnable task) {
        Thread thread = Thread.currentThread();
        thread.setName(name);
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        } finally {
            thread.setName(IDLE_NAME);
        }
    }
}
