package org.systole.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A task that runs only on request. One run serves all requests that were made before it began, and the thread does not
 * wake without one. A run that throws is repeated, and reported as by {@link PeriodicExecutor}. Thread-safe.
 */
public final class DeferredTask implements AutoCloseable {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ScheduledThreadPoolExecutor executor;
    private final Runnable task;

    /** Of the executor's thread alone. */
    private String lastFailure = "";

    // Guarded by this.
    private Future<?> scheduled = CompletableFuture.completedFuture(null);
    private boolean requested;
    private long dueAt;
    private CountDownLatch nextEnd = new CountDownLatch(1);
    private Thread runner;
    private long begunAt;

    public DeferredTask(String threadName, Runnable task) {
        this(new PeriodicExecutor(DaemonThreads.factory(threadName)), task);
    }

    /** Shares an executor of one thread, which {@link #close} ends. */
    public DeferredTask(ScheduledThreadPoolExecutor executor, Runnable task) {
        this.executor = executor;
        this.task = task;
        executor.setRemoveOnCancelPolicy(true);
        // A request must also succeed while the process cannot start a thread.
        executor.prestartCoreThread();
    }

    /** Requests a run that begins after this delay at the latest, or at once if that is negative. Never waits. */
    public synchronized void runWithin(Duration delay) {
        long due = System.nanoTime() + delay.toNanos();
        if (requested && due - dueAt >= 0) {
            return;
        }
        scheduled.cancel(false);
        requested = true;
        dueAt = due;
        try {
            scheduled = executor.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            requested = false;
        }
    }

    /**
     * Waits for a whole run that begins after this call. Returns false after the limit, and at once if the task is
     * closed or has been running for that long. Within the task itself, it returns true at once.
     */
    public boolean runAndWait(Duration limit) {
        CountDownLatch end;
        synchronized (this) {
            if (Thread.currentThread().equals(runner)) {
                return true;
            }
            if (executor.isShutdown() || (runner != null && System.nanoTime() - begunAt >= limit.toNanos())) {
                return false;
            }
            end = nextEnd;
            runWithin(Duration.ZERO);
        }
        try {
            return end.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void run() {
        CountDownLatch end = begin();
        try {
            task.run();
            lastFailure = "";
        } catch (RuntimeException | Error failure) {
            lastFailure = PeriodicExecutor.report(failure, lastFailure, executor);
            runWithin(RETRY_AFTER);
        } finally {
            synchronized (this) {
                runner = null;
            }
            end.countDown();
        }
    }

    private synchronized CountDownLatch begin() {
        CountDownLatch end = nextEnd;
        nextEnd = new CountDownLatch(1);
        requested = false;
        scheduled.cancel(false);
        runner = Thread.currentThread();
        begunAt = System.nanoTime();
        return end;
    }

    /** Interrupts a run in progress, and does not wait for it. */
    @Override
    public void close() {
        executor.shutdownNow();
    }
}
