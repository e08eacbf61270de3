package org.systole.management.event;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.support.DeferredTask;

/**
 * Takes a view of the cluster for each reader and after the node has signaled a change, and passes it to listeners with
 * its new events. It does so on a thread of its own, so a reader's wait has a limit. Thread-safe.
 */
public final class ClusterWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClusterWatch.class);

    private static final Duration READ_LIMIT = Duration.ofSeconds(5);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** One change causes several signals. */
    private static final Duration GATHER = Duration.ofMillis(100);

    private static final Duration MIN_PAUSE = Duration.ofMillis(500);

    /** Up to this number of resources, a view costs too little to be postponed. */
    private static final int SMALL = 100;

    private final Console console;
    private final Duration readLimit;
    private final EventLog events;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final DeferredTask task = new DeferredTask("systole-management-watch", this::look);
    private final ScopedValue<AtomicReference<ClusterView>> viewOfRequest = ScopedValue.newInstance();

    private volatile AutoCloseable subscription = () -> {};
    private volatile boolean observed;
    private volatile ClusterView view;
    private volatile boolean failing;
    private volatile long readAt = System.nanoTime();
    private volatile long lookedAt = readAt;
    private volatile long lookCost;

    /** What the listeners have last seen. It differs from {@link #view} when that is outdated. */
    private ClusterView announced;

    /** The pause after a view, as a multiple of its CPU time. It matters in a large cluster that keeps changing. */
    private record Pace(int factor, Duration longest) {
        static final Pace PROMPT = new Pace(20, Duration.ofSeconds(5));

        /** Without subscribers, a view only registers MBeans, and records this node's own events for a later reader. */
        static final Pace LARGE_AND_UNOBSERVED = new Pace(200, Duration.ofSeconds(30));

        long pauseNanos(long cost) {
            return Math.clamp(factor * cost, MIN_PAUSE.toNanos(), longest.toNanos());
        }
    }

    /** Told on the watch's thread; must not block. */
    public interface Listener {
        /**
         * @param news what happened since the view before; empty for the first
         */
        void seen(ClusterView view, List<Event> news);
    }

    /** Takes the first view at once; that of a node that did not start is empty. */
    public ClusterWatch(Console console) {
        this(console, READ_LIMIT);
    }

    ClusterWatch(Console console, Duration readLimit) {
        this.console = console;
        this.readLimit = readLimit;
        this.view = first(console);
        this.announced = view;
        this.events = new EventLog(view, this::view);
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

    /** Begins to follow the node's changes; a listener added before misses nothing. */
    public void start() {
        subscription = console.onChange(this::lookSoon);
        lookSoon();
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** From now on somebody waits for notifications, so a large cluster gets shorter pauses. */
    public void markObserved() {
        observed = true;
        lookSoon();
    }

    /** Has the listeners called with a new view, even if the cluster does not change. Never waits. */
    public void lookSoon() {
        Pace pace = observed || view.resources().size() <= SMALL ? Pace.PROMPT : Pace.LARGE_AND_UNOBSERVED;
        long left = lookedAt + pace.pauseNanos(lookCost) - System.nanoTime();
        task.runWithin(Duration.ofNanos(Math.max(GATHER.toNanos(), left)));
    }

    /** The current view. If none can be taken, it is the last one, with that as its first problem. */
    public ClusterView view() {
        return viewOfRequest.isBound() ? viewOfRequest.get().get() : current();
    }

    /** Serves a request, for which the MBeans are up to date and all attributes come from one view. */
    public <T, X extends Throwable> T serve(ScopedValue.CallableOp<T, X> request) throws X {
        return ScopedValue.where(viewOfRequest, new AtomicReference<>(view())).call(request);
    }

    /** The rest of the request that this thread serves must see the effect of an operation. */
    public void afterOperation() {
        if (viewOfRequest.isBound()) {
            viewOfRequest.get().set(current());
        }
    }

    private ClusterView current() {
        return task.runAndWait(readLimit) && !failing ? view : outdated();
    }

    private ClusterView outdated() {
        ClusterView last = view;
        long age = Duration.ofNanos(System.nanoTime() - readAt).toSeconds();
        return last.node().isEmpty()
                ? last
                : last.withProblem("this node has not read the cluster state for " + age
                        + " s, so this status may be out of date; see its log file");
    }

    /** Is brought up to date whenever it is read. */
    public EventLog events() {
        return events;
    }

    private void look() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuBefore = threads.getCurrentThreadCpuTime();
        long begun = System.nanoTime();
        lookedAt = begun;
        try {
            view = console.view();
            readAt = begun;
            announce(view);
            failing = false;
        } catch (RuntimeException e) {
            fail(e);
        }
        lookCost = threads.getCurrentThreadCpuTime() - cpuBefore;
    }

    private void fail(RuntimeException e) {
        if (!failing) {
            log.warn("SY-1813 Cannot read the cluster state; MBeans keep their last values until a read succeeds.", e);
        }
        failing = true;
        task.runWithin(RETRY_AFTER);
        ClusterView outdated = outdated();
        if (outdated.health().code() != announced.health().code()) {
            announce(outdated);
        }
    }

    private void announce(ClusterView now) {
        List<Event> news = events.advance(now);
        announced = now;
        listeners.forEach(l -> l.seen(now, news));
    }

    @Override
    public void close() {
        task.close();
        try {
            subscription.close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop following the node", e);
        }
    }
}
