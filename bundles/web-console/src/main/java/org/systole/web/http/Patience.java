package org.systole.web.http;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.systole.support.DaemonThreads;

/**
 * Ends connections whose other end does not read or write: a thread that is interrupted while it waits for a socket
 * closes it. Has a thread of its own only while somebody is waited for.
 */
final class Patience implements AutoCloseable {
    private final ScheduledThreadPoolExecutor alarms =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("systole-console-patience"));

    private final ThreadLocal<Watch> current = new ThreadLocal<>();

    Patience() {
        alarms.setKeepAliveTime(5, TimeUnit.SECONDS);
        alarms.allowCoreThreadTimeOut(true);
        alarms.setRemoveOnCancelPolicy(true);
        alarms.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy()); // at the end nobody is waited for
    }

    /** One thread at work for one client. */
    final class Watch {
        private final Thread thread = Thread.currentThread();
        private ScheduledFuture<?> alarm;
        private long round;

        /** The client has so long from now on. */
        synchronized void allow(Duration limit) {
            forget();
            long mine = round;
            alarm = alarms.schedule(() -> ring(mine), limit.toMillis(), TimeUnit.MILLISECONDS);
        }

        /** Nothing is expected of the client now. */
        synchronized void forget() {
            round++;
            if (alarm != null) {
                alarm.cancel(false);
                alarm = null;
            }
        }

        private synchronized void ring(long expected) {
            if (round == expected) {
                thread.interrupt();
            }
        }
    }

    /** Does the work for a client who has this long until somebody says otherwise. */
    void during(Duration limit, Runnable work) {
        Watch watch = new Watch();
        current.set(watch);
        watch.allow(limit);
        try {
            work.run();
        } finally {
            watch.forget();
            current.remove();
        }
    }

    /** The watch over the calling thread. */
    Watch watch() {
        return current.get();
    }

    @Override
    public void close() {
        alarms.shutdownNow();
    }
}
