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

    /** Reports a failure here, because the caller may be a scheduled task, whose exceptions nobody sees. */
    @Override
    public synchronized void start() {
        try {
            super.start();
        } catch (OutOfMemoryError e) {
            report("cannot be started", e);
            throw e;
        }
    }

    @Override
    public void run() {
        try {
            super.run();
        } catch (Error e) {
            report("has died", e);
        } catch (RuntimeException e) {
            if (replaceable) {
                throw e;
            }
            report("has died", e);
        }
    }

    private void report(String what, Throwable cause) {
        getUncaughtExceptionHandler()
                .uncaughtException(this, new InternalError("thread " + getName() + " " + what + ": " + cause, cause));
    }
}
