package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.membership.PauseDetector;
import org.systole.core.membership.StallWatchdog;
import org.systole.core.model.View;
import org.systole.core.thread.EssentialThread;

/**
 * The node's one loop: takes events from a bounded queue, lets the controller decide, carries the effects out. States
 * from the log overtake each other: only the newest is looked at.
 */
final class NodeLoop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeLoop.class);

    /** More events than this waiting means that the controller is stuck; senders then wait. */
    private static final int QUEUE_LIMIT = 10_000;

    /** How long one step may take before this node leaves the view: far more than any configuration needs. */
    static final Duration STEP_LIMIT = Duration.ofSeconds(30);

    /** A step that takes longer is logged; {@code benchmarks/scale --workers} reads these lines. */
    private static final long SLOW_STEP_MILLIS = 50;

    private static final Event NEWS = new Event.Tick();
    private static final Event TICK = new Event.Tick();

    private final NodeController controller;
    private final Consumer<Effect> edge;
    private final Consumer<NodeController> published;
    private final PauseDetector pauses;
    private final TickInterval interval;
    private final StallWatchdog.Progress progress;
    private final LongSupplier monotonicMillis;
    private final LongSupplier wallSeconds;
    private final BlockingQueue<Event> queue = new ArrayBlockingQueue<>(QUEUE_LIMIT);
    private final AtomicReference<Event.StateAdvanced> newest = new AtomicReference<>();
    private volatile View newestView;
    private volatile long pauseNanos;
    private final Thread thread;
    private long ticked = System.nanoTime();
    private boolean tickWaits;
    private volatile boolean closed;

    /**
     * The settings that determine the loop's timing.
     *
     * @param pauseLimit a longer gap between two steps is reported to the controller first, and an older decision does
     *     not feed the watchdog
     */
    record Timing(Duration pauseLimit, boolean hasWatchdogDevice) {}

    /**
     * @param edge carries one effect out; must not wait
     * @param published told after each event, before its effects, on the loop's thread: time for a new snapshot
     * @param watchdog watches that no step takes too long
     */
    NodeLoop(
            NodeController controller,
            Consumer<Effect> edge,
            Consumer<NodeController> published,
            LongSupplier monotonicMillis,
            LongSupplier wallSeconds,
            Timing timing,
            StallWatchdog watchdog) {
        this.controller = controller;
        this.edge = edge;
        this.interval = new TickInterval(timing.hasWatchdogDevice(), System.nanoTime());
        this.published = published;
        this.monotonicMillis = monotonicMillis;
        this.wallSeconds = wallSeconds;
        this.pauseNanos = timing.pauseLimit().toNanos();
        this.pauses = new PauseDetector(
                timing.pauseLimit(),
                System::nanoTime,
                gap -> stepNow(new Event.Paused(gap.toMillis()), System.nanoTime()));
        this.progress = watchdog.watch("the controller");
        this.thread = new EssentialThread(this::run, "systole-controller");
    }

    /** From now on a longer gap is told. */
    void pauseLimit(Duration limit) {
        pauseNanos = limit.toNanos();
        pauses.limit(limit);
    }

    void start() {
        thread.start();
    }

    /** Where the controller is now, in a form that a logger prints as a stack trace. */
    Throwable stackTrace() {
        Throwable trace = new Throwable("the controller is " + thread.getState());
        trace.setStackTrace(thread.getStackTrace());
        return trace;
    }

    /** Queues an event; waits only if the controller is hopelessly behind. */
    void tell(Event event) {
        if (event instanceof Event.ViewChanged changed) {
            newestView = changed.view();
        }

        try {
            while (!closed && !queue.offer(event, 1, TimeUnit.SECONDS)) {
                log.warn("SY-1301 The controller is falling behind: {} events are queued.", queue.size());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Queues the newest state of the log; never waits. */
    void tellState(Event.StateAdvanced state) {
        newest.set(state);
        if (!queue.offer(NEWS)) {
            log.debug("The queue is full; the new state will be processed with the next event.");
        }
    }

    private void run() {
        while (!closed) {
            try {
                Event event = queue.poll(interval.next(pauseNanos, System.nanoTime()), TimeUnit.NANOSECONDS);
                Event.StateAdvanced state = newest.getAndSet(null);
                if (state != null) {
                    step(state);
                }
                if (event == null || event == TICK) {
                    tick();
                } else if (event != NEWS && !isSuperseded(event)) {
                    step(event);
                }
                queueTick();
            } catch (InterruptedException e) {
                log.debug("The controller's event loop was interrupted.");
            } catch (RuntimeException e) {
                if (closed) {
                    log.debug("The node closed during the controller's last step.", e);
                    return;
                }
                log.error(
                        "SY-1302 The controller failed to process an event; skipping it and continuing with the next one.",
                        e);
            }
        }
    }

    /** When many workers join or leave, the newest view is enough. A change of the voters is never skipped. */
    private boolean isSuperseded(Event event) {
        return event instanceof Event.ViewChanged changed
                && changed.view().number() == controller.view().number()
                && !controller.state().roll().workers().isEmpty()
                && !changed.view().equals(newestView)
                && controller.state().fullMembers().stream()
                        .allMatch(voter -> Objects.equals(
                                changed.view().members().get(voter),
                                controller.view().members().get(voter)));
    }

    /** Behind what waits already: whatever depends on the time must know all that came before. */
    private void queueTick() {
        long now = System.nanoTime();
        if (!tickWaits && now - ticked >= interval.next(pauseNanos, now) && queue.offer(TICK)) {
            tickWaits = true;
            ticked = now;
        }
    }

    private void tick() {
        long now = System.nanoTime();
        long waited = tickWaits ? now - ticked : 0;
        tickWaits = false;
        ticked = now;
        if (!pauses.check() && waited > pauseNanos) {
            stepNow(new Event.Paused(TimeUnit.NANOSECONDS.toMillis(waited)), now);
        }
        stepNow(TICK, now - waited);
    }

    private void step(Event event) {
        pauses.check();
        stepNow(event, System.nanoTime());
    }

    /**
     * @param known up to when all is known: the others count on it that the watchdog is not fed much later ({@link
     *     org.systole.core.settings.WatchdogSettings#certainlyOff})
     */
    private void stepNow(Event event, long known) {
        long start = System.nanoTime();
        progress.begin();
        try {
            List<Effect> effects = controller.handle(event, monotonicMillis.getAsLong(), wallSeconds.getAsLong());
            // On a worker, most changes concern other nodes.
            boolean passive = controller.isWorker()
                    && (event instanceof Event.StateAdvanced || event instanceof Event.ViewChanged);
            interval.onStep(passive ? TICK : event, effects, controller.quorate(), known);
            // First, because the edge and its threads look into the snapshot for what they were just told to do.
            published.accept(controller);
            for (Effect effect : effects) {
                if (!(effect instanceof Effect.FeedWatchdog) || System.nanoTime() - known <= pauseNanos) {
                    edge.accept(effect);
                }
            }
        } finally {
            progress.end();
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            if (millis >= SLOW_STEP_MILLIS) {
                log.debug(
                        "A step of the controller took {} ms: {}",
                        millis,
                        event.getClass().getSimpleName());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        if (Thread.currentThread() != thread) {
            thread.interrupt();
        }
    }
}
