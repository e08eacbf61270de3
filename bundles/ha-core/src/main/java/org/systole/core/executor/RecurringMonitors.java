package org.systole.core.executor;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each recurring monitor once at its beginning, then an interval after each end: a slow monitor never overtakes
 * itself. Only the second run comes earlier, each monitor's at another time, so that what began together is spread over
 * the interval. A {@link MonitorSchedule} can set other times. Every result is passed on; what of it is news is for
 * others to decide.
 *
 * @param <K> tells one monitor from another
 * @param <R> what a run gives
 */
public final class RecurringMonitors<K, R> implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RecurringMonitors.class);

    /**
     * What is watched has just been started or looked at; a second look in the same moment tells nothing, and would
     * take processors and a place in the log from what waits for the start.
     */
    static final Duration FIRST = Duration.ofSeconds(1);

    /** What lies between the first runs of monitors that begin together, as hundreds do where much was started. */
    static final Duration APART = Duration.ofMillis(5);

    /** The golden ratio's part behind the point: steps of it, wrapped at 1, never leave a large gap. */
    private static final double STEP = 0.618034;

    private final Function<K, CompletableFuture<R>> run;
    private final BiConsumer<K, R> ended;
    private final Timers timers;
    private final Map<K, Round> rounds = new HashMap<>();
    private int waitForFirst;
    private double phase;

    /** What is under way or planned of one monitor; a new beginning makes a new one. */
    private static final class Round {
        private final MonitorSchedule schedule;
        private boolean first;
        private boolean postponed;
        private boolean spread;
        private boolean running;
        private boolean hurried;
        private Runnable next = () -> {};
        private CompletableFuture<?> current = CompletableFuture.completedFuture(null);

        private Round(MonitorSchedule schedule) {
            this.schedule = schedule;
        }
    }

    /**
     * @param run begins one run; cancelling what it returns must end the run
     * @param ended told every result, on the run's thread; must only queue
     */
    public RecurringMonitors(Function<K, CompletableFuture<R>> run, BiConsumer<K, R> ended, Timers timers) {
        this.run = run;
        this.ended = ended;
        this.timers = timers;
    }

    /** Begins a monitor, also anew; it runs first after about a second, or after its interval if that is shorter. */
    public void begin(K key, Duration interval) {
        begin(key, MonitorSchedule.every(interval));
    }

    /** Starts or restarts a monitor according to its schedule. */
    public void begin(K key, MonitorSchedule schedule) {
        end(key);
        Round round = new Round(schedule);
        Optional<Duration> configured = schedule.beforeFirst();
        synchronized (rounds) {
            rounds.put(key, round);
            round.postponed = configured.isPresent();
            round.next = timers.after(configured.orElseGet(() -> usualFirstWait(round)), () -> once(key, round));
        }
    }

    private Duration usualFirstWait(Round round) {
        round.first = true;
        Duration first = FIRST.plus(APART.multipliedBy(waitForFirst++));
        Duration interval = round.schedule.interval();
        return interval.compareTo(first) < 0 ? interval : first;
    }

    /**
     * Runs these monitors now, except those whose first run is postponed. One that is running may have looked too
     * early, so it runs again when it has ended.
     */
    public void hurry(Predicate<K> which) {
        synchronized (rounds) {
            rounds.forEach((key, round) -> {
                if (which.test(key) && round.running) {
                    round.hurried = true;
                } else if (which.test(key) && !round.postponed) {
                    round.next.run();
                    round.next = timers.after(Duration.ZERO, () -> once(key, round));
                }
            });
        }
    }

    private void once(K key, Round round) {
        synchronized (rounds) {
            if (rounds.get(key) != round || round.running) {
                return;
            }
            round.running = true;
            round.postponed = false;
        }
        passed(round);
        CompletableFuture<R> current = begun(key);
        synchronized (rounds) {
            round.current = current;
        }
        if (!isCurrent(key, round)) {
            current.cancel(false); // ended while it began
        }
        current.whenComplete((result, failure) -> {
            if (planNext(key, round)) {
                pass(key, result, failure);
            }
        });
    }

    private CompletableFuture<R> begun(K key) {
        try {
            return run.apply(key);
        } catch (RuntimeException | OutOfMemoryError e) { // the latter if no thread can be started
            return CompletableFuture.failedFuture(e);
        }
    }

    private boolean isCurrent(K key, Round round) {
        synchronized (rounds) {
            return rounds.get(key) == round;
        }
    }

    /** It does not wait for its first run any more. */
    private void passed(Round round) {
        synchronized (rounds) {
            waitForFirst -= round.first ? 1 : 0;
            round.first = false;
        }
    }

    private boolean planNext(K key, Round round) {
        synchronized (rounds) {
            boolean current = rounds.get(key) == round;
            round.running = false;
            if (current) {
                round.next = timers.after(pause(round), () -> once(key, round));
            }
            return current;
        }
    }

    private Duration pause(Round round) {
        if (round.hurried) {
            round.hurried = false;
            return Duration.ZERO;
        }
        Duration interval = round.schedule.interval();
        Duration pause = round.schedule.beforeNext().orElseGet(() -> round.spread ? interval : part(interval));
        round.spread = true;
        return pause;
    }

    private Duration part(Duration interval) {
        phase = (phase + STEP) % 1;
        return Duration.ofNanos((long) (interval.toNanos() * phase));
    }

    private void pass(K key, R result, Throwable failure) {
        if (failure == null) {
            ended.accept(key, result);
        } else {
            log.error("SY-1405 Cannot run monitor {}; it will be retried after its interval.", key, failure);
        }
    }

    /** Ends a monitor, the run under way as well; no result of it is passed on any more. */
    public void end(K key) {
        Round round;
        synchronized (rounds) {
            round = rounds.remove(key);
        }
        if (round != null) {
            passed(round);
            round.next.run();
            round.current.cancel(false);
        }
    }

    @Override
    public void close() {
        timers.close();
    }
}
