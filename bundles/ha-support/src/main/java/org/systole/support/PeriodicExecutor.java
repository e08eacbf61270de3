package org.systole.support;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * A scheduled executor of one thread whose periodic tasks continue after a failure. The JDK's executor silently ends a
 * task that throws, for example because no thread could be started at that moment.
 *
 * <p>A failure goes to the thread's uncaught exception handler, unless the previous run failed with the same type.
 */
public final class PeriodicExecutor extends ScheduledThreadPoolExecutor {
    public PeriodicExecutor(ThreadFactory threads) {
        super(1, threads);
    }

    public PeriodicExecutor(ThreadFactory threads, RejectedExecutionHandler afterShutdown) {
        super(1, threads, afterShutdown);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
        return super.scheduleWithFixedDelay(new GuardedTask(task), initialDelay, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return super.scheduleAtFixedRate(new GuardedTask(task), initialDelay, period, unit);
    }

    /** Returns the failure's type, which the next call takes as the previous one. */
    static String report(Throwable failure, String previousType, ExecutorService executor) {
        String type = failure.getClass().getName();
        if (!type.equals(previousType) && !executor.isShutdown()) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        }
        return type;
    }

    private final class GuardedTask implements Runnable {
        private final Runnable task;

        /** A name, because a class would keep the class loader of a removed plug-in alive. */
        private String lastFailure = "";

        GuardedTask(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            try {
                task.run();
                lastFailure = "";
            } catch (RuntimeException | Error failure) {
                lastFailure = report(failure, lastFailure, PeriodicExecutor.this);
            }
        }
    }
}
