package org.systole.core.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Notices that something which must make progress does not, such as the controller's loop. Membership alone
 * would keep such a node, because its heartbeats come from other threads. Call {@link #check} from a timer.
 *
 * <p>Only time in which this process ran counts: while a machine is frozen or has no processor for this node, the timer
 * does not get on either, and nothing is wrong with the worker.
 */
public final class StallWatchdog {
    /** Of a longer gap between two checks the rest is a pause of the whole process. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(1);

    private static final Duration BUSY_INTERVAL = Duration.ofMillis(500);

    private final Duration limit;
    private final Duration idleInterval;
    private final LongSupplier ticker;
    private final Consumer<String> stalled;
    private final Consumer<String> goesOn;
    private final List<Progress> watched = new CopyOnWriteArrayList<>();
    private long last;

    /**
     * @param limit how long one piece of work may take
     * @param ticker nanoseconds that only grow
     * @param stalled told which work stalled, once per piece of work, on the thread that checks
     * @param goesOn told which worker has finished such a piece of work after all, on the same thread
     */
    public StallWatchdog(Duration limit, LongSupplier ticker, Consumer<String> stalled, Consumer<String> goesOn) {
        this.limit = limit;
        this.idleInterval = Collections.max(List.of(BUSY_INTERVAL, limit.dividedBy(10)));
        this.ticker = ticker;
        this.stalled = stalled;
        this.goesOn = goesOn;
        this.last = ticker.getAsLong();
    }

    /** Watches one more worker, which works on one thing at a time. */
    public Progress watch(String name) {
        Progress progress = new Progress(name, ticker);
        watched.add(progress);
        return progress;
    }

    /** Looks at all workers once. Returns the time until the next check, which is longer while none is working. */
    public synchronized Duration check() {
        long now = ticker.getAsLong();
        long ran = Math.min(now - last, LONGEST_GAP.toNanos());
        last = now;
        for (Progress progress : watched) {
            switch (progress.look(ran, limit.toNanos(), idleInterval.toNanos())) {
                case STALLED ->
                    stalled.accept(
                            progress.name + " has been blocked in one step for more than " + limit.toMillis() + " ms");
                case GOES_ON -> goesOn.accept(progress.name);
                case NOTHING_NEW -> {}
            }
        }
        return watched.stream().anyMatch(Progress::wasWorking) ? BUSY_INTERVAL : idleInterval;
    }

    private enum News {
        NOTHING_NEW,
        STALLED,
        GOES_ON
    }

    /** One worker's progress; an idle worker is never stalled. */
    public static final class Progress {
        private final String name;
        private final LongSupplier ticker;
        private long step;
        private long begunAt;
        private boolean working;
        private long seen = -1;
        private long stuck;
        private boolean reported;

        private Progress(String name, LongSupplier ticker) {
            this.ticker = ticker;
            this.name = name;
        }

        /** A piece of work begins. */
        public synchronized void begin() {
            step++;
            begunAt = ticker.getAsLong();
            working = true;
        }

        /** It is done; the worker waits for more. */
        public synchronized void end() {
            working = false;
        }

        private synchronized boolean wasWorking() {
            return seen >= 0;
        }

        /** @param unobserved how much of a step can have passed before its first check, unless there was a pause */
        private synchronized News look(long ran, long limit, long unobserved) {
            if (working && seen == step) {
                stuck += ran;
                boolean news = stuck > limit && !reported;
                reported |= news;
                return news ? News.STALLED : News.NOTHING_NEW;
            }
            seen = working ? step : -1;
            stuck = working ? Math.min(ticker.getAsLong() - begunAt, unobserved) : 0;
            boolean was = reported;
            reported = false;
            return was ? News.GOES_ON : News.NOTHING_NEW;
        }
    }
}
