package org.systole.management.event;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/**
 * Takes a view of the cluster again and again, keeps the newest, and passes it to listeners with its new events.
 * One thread of its own; readers never wait for it.
 */
public final class ClusterWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClusterWatch.class);

    /** A large cluster that keeps changing is left alone so many times as long as a look at it took. */
    private static final int REST = 20;

    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private final Console console;
    private final EventLog events;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread;
    private final LongSupplier nanoTime;
    private volatile ClusterView view;
    private volatile long readAt;
    /** What the listeners have last seen. It differs from {@link #view} when that is outdated. */
    private ClusterView announced;

    private boolean failing;
    private long restsUntil;

    /** Told on the watch's thread; must not block. */
    public interface Listener {
        /**
         * @param news what happened since the view before; empty for the first
         */
        void seen(ClusterView view, List<Event> news);
    }

    /** Takes the first view at once; that of a node that did not start is empty. */
    public ClusterWatch(Console console) {
        this(console, System::nanoTime);
    }

    ClusterWatch(Console console, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.readAt = nanoTime.getAsLong();
        this.restsUntil = readAt;
        this.console = console;
        this.view = first(console);
        this.announced = view;
        this.events = new EventLog(view);
        this.thread = new PeriodicExecutor(DaemonThreads.factory("systole-management-watch"));
    }

    /** A node that did not start has nothing to show; it says why and ends by itself. */
    private static ClusterView first(Console console) {
        try {
            return console.view();
        } catch (IllegalStateException e) {
            log.warn("SY-1812 The cluster state is unavailable: {}", e.getMessage());
            return ClusterView.unknown(e.getMessage(), System.currentTimeMillis());
        }
    }

    /** Begins to look; a listener added before misses nothing. */
    public void start(Duration interval) {
        thread.scheduleWithFixedDelay(
                this::lookUnlessResting, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** The newest view. If it is outdated, that is its first problem, so it never counts as healthy. */
    public ClusterView view() {
        Duration age = Duration.ofNanos(nanoTime.getAsLong() - readAt);
        return age.compareTo(MAX_AGE) < 0
                ? view
                : view.withProblem("this node has not read the cluster state for " + age.toSeconds()
                        + " s, so this status may be out of date; see its log file");
    }

    public EventLog events() {
        return events;
    }

    private void lookUnlessResting() {
        if (nanoTime.getAsLong() - restsUntil >= 0) {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadCpuTime();
            look();
            restsUntil = nanoTime.getAsLong()
                    + Math.min(LONGEST_REST_NANOS, REST * (threads.getCurrentThreadCpuTime() - before));
        }
    }

    /** Takes a view now. */
    void look() {
        try {
            long begun = nanoTime.getAsLong();
            ClusterView now = console.view();
            view = now;
            readAt = begun;
            announce(now);
            failing = false;
        } catch (RuntimeException e) {
            if (!failing) {
                log.warn(
                        "SY-1813 Cannot read the cluster state; MBeans keep their last values until a read succeeds.",
                        e);
            }
            failing = true;
            ClusterView outdated = view();
            if (outdated.health().code() != announced.health().code()) {
                announce(outdated);
            }
        }
    }

    private void announce(ClusterView now) {
        List<Event> news = events.advance(now);
        announced = now;
        listeners.forEach(l -> l.seen(now, news));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
