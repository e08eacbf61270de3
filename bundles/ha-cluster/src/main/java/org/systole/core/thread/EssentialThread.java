package org.systole.core.thread;

import java.util.concurrent.ThreadFactory;

/**
 * A daemon thread that the node cannot work without. If it cannot be started, or its task fails, its uncaught exception
 * handler gets an {@link InternalError}, for which the launcher ends the process. Otherwise the node would stay a
 * member that does nothing.
 */
public final class EssentialThread extends Thread {
    private final boolean replaceable;

    public EssentialThread(Runnable task, String name) {
        this(task, name, false);
    }

    private EssentialThread(Runnable task, String name, boolean replaceable) {
        super(task, name);
        this.replaceable = replaceable;
        setDaemon(true);
    }

    /** Creates threads of this name for an executor. It replaces one after an exception, so only errors are fatal. */
    public static ThreadFactory factory(String name) {
        return task -> new EssentialThread(task, name, true);
    }

    /** Runs a task on an executor, which would hide its failure, and reports that as the death of the thread. */
    public static void runEssential(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            report(Thread.currentThread(), "has died", e);
        }
    }

    /** Reports a failure here, because the caller may be a scheduled task, whose exceptions nobody sees. */
    @Override
    public synchronized void start() {
        try {
            super.start();
        } catch (OutOfMemoryError e) {
            report(this, "cannot be started", e);
            throw e;
        }
    }

    @Override
    public void run() {
        try {
            super.run();
        } catch (Error e) {
            report(this, "has died", e);
        } catch (RuntimeException e) {
            if (replaceable) {
                throw e;
            }
            report(this, "has died", e);
        }
    }

    private static void report(Thread thread, String what, Throwable cause) {
        thread.getUncaughtExceptionHandler()
                .uncaughtException(
                        thread, new InternalError("thread " + thread.getName() + " " + what + ": " + cause, cause));
    }
}
