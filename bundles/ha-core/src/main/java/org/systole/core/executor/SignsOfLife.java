package org.systole.core.executor;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Ticker;

/**
 * Sees whether what runs on this node is still there: the processes that its start left running, and what its agent can
 * tell at a glance ({@link org.systole.api.agent.ShowsLife}). It looks when the kernel tells of a change, and several
 * times a second for what the kernel does not tell. Neither takes more than a hundredth of a processor.
 */
public final class SignsOfLife implements AutoCloseable {
    /** From one look to the next, if that costs little enough. */
    static final Duration LOOK = Duration.ofMillis(100);

    /** Agents may answer with what they read so long ago: {@link org.systole.api.linux.RecentFile}. */
    private static final Duration STALE = Duration.ofMillis(50);

    /** A look pauses so many times as long as it took. */
    private static final int SHARE = 100;

    /** All processes are gone through no more often than this. */
    static final Duration SEARCH = Duration.ofSeconds(1);

    /** What comes and goes in a loop is told no more often than this for one resource. */
    static final Duration APART = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(SignsOfLife.class);

    private final KernelEvents kernel;
    private final LeftRunning leftRunning;
    private final Consumer<ResourceId> gone;
    private final Timers timers;
    private final Ticker ticker;
    private final LongSupplier spent;
    private final Map<ResourceId, Signs> watched = new HashMap<>();
    private final Map<ResourceId, Long> told = new HashMap<>();
    private final Map<ResourceId, Long> lastAlive = new HashMap<>();
    private final Map<ResourceId, Long> lastAliveOfFailed = new ConcurrentHashMap<>();
    private final Set<ResourceId> toSearch = new HashSet<>();

    /** Reported as lost, and the agent's sign has not appeared since. It may not work for that resource. */
    private final Set<ResourceId> unconfirmed = ConcurrentHashMap.newKeySet();

    private long nextSearch;
    private long nextEvent;
    private boolean looking;
    private final Set<KernelEvents.Kind> events = EnumSet.noneOf(KernelEvents.Kind.class);

    /** What one resource shows; an absent sign counts only if it is known to have been there. */
    private static final class Signs {
        private final List<Sign> all = new ArrayList<>();
    }

    private static final class Sign {
        private final BooleanSupplier there;
        private final boolean ofAgent;
        private boolean seen;

        private Sign(BooleanSupplier there, boolean ofAgent, boolean seen) {
            this.there = there;
            this.ofAgent = ofAgent;
            this.seen = seen;
        }

        private boolean hasGone() {
            boolean now = there.getAsBoolean();
            seen |= now;
            return seen && !now;
        }
    }

    /**
     * @param ledger tells which operations are under way
     * @param gone told of a resource that lost something; must only queue
     */
    public SignsOfLife(OperationLedger ledger, Consumer<ResourceId> gone) {
        this(
                ledger,
                new KernelEvents("/usr/bin/perl"),
                gone,
                Timers.system("systole-signs"),
                Ticker.system(),
                ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    /** @param spent processor time of the current thread in nanoseconds: on a busy machine a look may take long */
    SignsOfLife(
            OperationLedger ledger,
            KernelEvents kernel,
            Consumer<ResourceId> gone,
            Timers timers,
            Ticker ticker,
            LongSupplier spent) {
        this.spent = spent;
        this.kernel = kernel;
        this.leftRunning = new LeftRunning(ProcessTable.local(), ledger::isUnderWay, kernel);
        this.gone = gone;
        this.timers = timers;
        this.ticker = ticker;
        this.nextSearch = ticker.nanos();
        this.nextEvent = nextSearch;
    }

    /** Whether a monitor that answers this found the resource running, and not failed. */
    public static boolean isRunning(Status status) {
        return switch (status) {
            case OK, RUNNING_PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
            case GENERIC_ERROR,
                    INVALID_PARAMETER,
                    UNIMPLEMENTED,
                    INSUFFICIENT_PRIVILEGES,
                    NOT_INSTALLED,
                    NOT_CONFIGURED,
                    NOT_RUNNING,
                    FAILED_PROMOTED -> false;
        };
    }

    /**
     * A recurring monitor found the resource running.
     *
     * @param ofAgent what its agent can tell; empty for nothing
     */
    public synchronized void runs(ResourceId resource, Optional<BooleanSupplier> ofAgent) {
        lastAlive.put(resource, ticker.nanos());
        lastAliveOfFailed.remove(resource);
        Signs signs = watched.get(resource);
        if (signs == null) {
            signs = new Signs();
            watched.put(resource, signs);
            toSearch.add(resource);
        }
        signs.all.removeIf(sign -> sign.ofAgent);
        if (ofAgent.isPresent()) {
            signs.all.add(new Sign(() -> confirm(resource, ofAgent.get()), true, !unconfirmed.contains(resource)));
        }
        if (!signs.all.isEmpty() || !toSearch.isEmpty()) {
            lookLater(LOOK);
        }
    }

    private boolean confirm(ResourceId resource, BooleanSupplier sign) {
        boolean there = sign.getAsBoolean();
        if (there) {
            unconfirmed.remove(resource);
        }
        return there;
    }

    /** A recurring monitor did not find the resource running. */
    public synchronized void failed(ResourceId resource) {
        Long alive = lastAlive.getOrDefault(resource, lastAliveOfFailed.get(resource));
        forget(resource);
        if (alive != null) {
            lastAliveOfFailed.put(resource, alive);
        }
    }

    /**
     * For a resource whose monitor has failed, the {@link System#nanoTime} at which its process or another sign
     * disappeared, or else that of its last successful monitor.
     */
    public OptionalLong lastAliveOfFailed(ResourceId resource) {
        Long alive = lastAliveOfFailed.get(resource);
        return alive == null ? OptionalLong.empty() : OptionalLong.of(alive);
    }

    /** It is stopped, or nobody monitors it any more. */
    public synchronized void forget(ResourceId resource) {
        watched.remove(resource);
        toSearch.remove(resource);
        told.remove(resource);
        unconfirmed.remove(resource);
        lastAlive.remove(resource);
        lastAliveOfFailed.remove(resource);
    }

    private void lookLater(Duration pause) {
        if (!looking) {
            looking = true;
            timers.after(pause, this::look);
        }
    }

    private void look() {
        kernel.listen(this::heard);
        long begun = ticker.nanos();
        synchronized (this) {
            if (!toSearch.isEmpty() && begun - nextSearch >= 0) {
                long before = spent.getAsLong();
                search();
                nextSearch = begun + pause(before, SEARCH).toNanos();
            }
        }
        long before = spent.getAsLong();
        List<ResourceId> lost = lost(begun);
        synchronized (this) {
            looking = false;
            if (!toSearch.isEmpty() || watched.values().stream().anyMatch(signs -> !signs.all.isEmpty())) {
                lookLater(pause(before, LOOK));
            }
        }
        lost.forEach(gone);
    }

    /** Events that come in a flock share a look. */
    private synchronized void heard(KernelEvents.Kind kind) {
        if (!watched.isEmpty() && events.add(kind)) {
            long least = kind == KernelEvents.Kind.PROCESS_ENDED ? 0 : STALE.toNanos();
            timers.after(Duration.ofNanos(Math.max(least, nextEvent - ticker.nanos())), () -> lookAfter(kind));
        }
    }

    private void lookAfter(KernelEvents.Kind kind) {
        synchronized (this) {
            events.remove(kind);
        }
        long before = spent.getAsLong();
        List<ResourceId> lost = lost(ticker.nanos());
        synchronized (this) {
            nextEvent = ticker.nanos() + pause(before, Duration.ZERO).toNanos();
        }
        lost.forEach(gone);
    }

    /** Those that have lost something; they are watched again when a monitor has found them running. */
    private List<ResourceId> lost(long now) {
        Map<ResourceId, List<Sign>> due = new HashMap<>();
        synchronized (this) {
            watched.forEach((resource, signs) -> {
                boolean mayTell = !told.containsKey(resource) || now - told.get(resource) >= APART.toNanos();
                if (mayTell && !signs.all.isEmpty()) {
                    due.put(resource, List.copyOf(signs.all));
                }
            });
        }
        // Without the lock: an agent's check that hangs must not block monitors or the controller.
        List<ResourceId> lost = new ArrayList<>(due.keySet());
        lost.removeIf(resource -> !hasLost(resource, due.get(resource)));
        synchronized (this) {
            lost.removeIf(resource -> watched.remove(resource) == null);
            lost.forEach(resource -> {
                toSearch.remove(resource);
                told.put(resource, now);
                unconfirmed.add(resource);
                lastAlive.put(resource, now);
            });
        }
        return lost;
    }

    /** As long as it takes to keep to the share, and no shorter than this. */
    private Duration pause(long before, Duration least) {
        Duration pause = Duration.ofNanos((spent.getAsLong() - before) * SHARE);
        return pause.compareTo(least) > 0 ? pause : least;
    }

    private void search() {
        leftRunning
                .look(toSearch)
                .forEach((resource, sign) -> watched.get(resource).all.add(new Sign(sign, false, true)));
        toSearch.clear();
    }

    private boolean hasLost(ResourceId resource, List<Sign> signs) {
        try {
            return signs.stream().anyMatch(Sign::hasGone);
        } catch (RuntimeException e) {
            log.warn("SY-1406 The liveness check of {} failed; relying on its recurring monitor.", resource, e);
            synchronized (this) {
                Optional.ofNullable(watched.get(resource)).ifPresent(all -> all.all.removeIf(sign -> sign.ofAgent));
            }
            return false;
        }
    }

    @Override
    public void close() {
        kernel.close();
        timers.close();
    }
}
