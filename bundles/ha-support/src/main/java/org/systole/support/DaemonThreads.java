package org.systole.support;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates named daemon threads. Their uncaught exceptions go to the default handler of the process, whatever the thread
 * group of their creator. In a node, that handler logs them and ends the process for an {@link InternalError}.
 */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a thread that is not started yet. It inherits the priority and context class loader of the caller. */
    public static Thread create(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(DaemonThreads::report);
        return thread;
    }

    /** Runs the task in a new thread. */
    public static void start(Runnable task, String name) {
        create(task, name).start();
    }

    /**
     * Returns an executor that runs each task in a new thread. Use it instead of the default of {@code
     * CompletableFuture}: on two cores that has a single thread, so a task that blocks would stall all others.
     */
    public static Executor perTask(String name) {
        return task -> start(task, name);
    }

    /** Returns a factory whose threads all have this name. */
    public static ThreadFactory factory(String name) {
        return task -> create(task, name);
    }

    /** Returns a factory whose threads are named by the prefix and a number that counts from 1. */
    public static ThreadFactory numberedFactory(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> create(task, prefix + count.incrementAndGet());
    }

    private static void report(Thread thread, Throwable failure) {
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        // Without a default handler, the thread group prints the stack trace.
        (handler == null ? thread.getThreadGroup() : handler).uncaughtException(thread, failure);
    }
}
