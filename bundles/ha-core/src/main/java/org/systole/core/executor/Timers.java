package org.systole.core.executor;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.systole.core.thread.EssentialThread;

/** Does things later. Tests bring one whose time they move themselves. */
public interface Timers extends AutoCloseable {
    /**
     * Does the task after the delay, on a thread that must not be held up.
     *
     * @return cancels it, if it has not begun
     */
    Runnable after(Duration delay, Runnable task);

    /** Forgets everything that has not begun. */
    @Override
    void close();

    /** Timers of one daemon thread. The failure of a task goes to that thread's uncaught exception handler. */
    static Timers system(String threadName) {
        ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1, EssentialThread.factory(threadName));
        clock.setRemoveOnCancelPolicy(true);
        clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return new Timers() {
            @Override
            public Runnable after(Duration delay, Runnable task) {
                ScheduledFuture<?> later = clock.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
                return () -> later.cancel(false);
            }

            private void run(Runnable task) {
                try {
                    task.run();
                } catch (RuntimeException | Error failure) {
                    if (!clock.isShutdown()) {
                        Thread thread = Thread.currentThread();
                        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
                    }
                }
            }

            @Override
            public void close() {
                clock.shutdownNow();
            }
        };
    }
}
