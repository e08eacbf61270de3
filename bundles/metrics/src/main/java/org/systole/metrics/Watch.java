package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.Measures;

/**
 * Looks at the node's snapshot again and again, and keeps what follows from the newest. Whoever scrapes takes what is
 * there and never waits for the cluster. Thread-safe.
 */
final class Watch {
    private static final Logger log = LoggerFactory.getLogger(Watch.class);

    /** After a reading so many times its duration passes before the next: a large cluster that is busy costs little. */
    private static final int REST = 20;

    /** Limits that pause, because load balancers act on the last reading. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

    /** Without a look for so long something hangs. */
    private static final Duration HANGING = Duration.ofSeconds(10);

    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration INTERVAL_WITHOUT_CLIENTS = Duration.ofSeconds(2);
    private static final Duration CLIENT_REMEMBERED = Duration.ofMinutes(10);

    private final ReentrantLock looking = new ReentrantLock();
    private final ClusterAccess cluster;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final History history = new History();
    private final Failovers failovers;
    private final Ages ages = new Ages();
    private final Counts counts;
    private final Pauses pauses;
    private volatile Optional<Newest> newest = Optional.empty();
    private volatile Supplier<List<MetricSnapshot>> ofPlugins = List::of;
    private volatile long looked;
    private volatile long clientsUntil;
    private volatile boolean withoutClients;
    private long restsUntil;
    private boolean failing;

    /** What is known of the newest state. */
    private record Newest(Snapshot snapshot, Reading reading, Sheet sheet) {}

    Watch(ClusterAccess cluster, Clock clock, Pauses pauses) {
        this(cluster, clock, pauses, System::nanoTime);
    }

    Watch(ClusterAccess cluster, Clock clock, Pauses pauses, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.looked = nanoTime.getAsLong();
        this.restsUntil = looked;
        this.clientsUntil = looked;
        this.cluster = cluster;
        this.clock = clock;
        this.pauses = pauses;
        this.failovers = new Failovers(clock.millis());
        this.counts = new Counts(clock.instant().getEpochSecond());
    }

    /** The time until the next {@link #look}, which is longer while no client asks. */
    Duration nextInterval() {
        withoutClients = nanoTime.getAsLong() - clientsUntil >= 0;
        return withoutClients ? INTERVAL_WITHOUT_CLIENTS : INTERVAL;
    }

    /** Call this before answering a client. During a long interval, it reads the state first. */
    void clientAsks() {
        clientsUntil = nanoTime.getAsLong() + CLIENT_REMEMBERED.toNanos();
        if (withoutClients) {
            look();
        }
    }

    /** Looks once, unless another thread is doing so. */
    void look() {
        if (looking.tryLock()) {
            try {
                lookUnlessResting();
            } finally {
                looking.unlock();
            }
        }
    }

    private void lookUnlessResting() {
        long begun = nanoTime.getAsLong();
        if (begun - restsUntil < 0) {
            return;
        }
        try {
            Snapshot now = cluster.polledSnapshot();
            if (newest.filter(n -> n.snapshot() == now).isEmpty()) {
                take(now);
            }
            failing = false;
            // The state is as old as the start of the read, also if the process was paused during it.
            looked = begun;
            restsUntil = begun + Math.min(MAX_INTERVAL.toNanos(), (nanoTime.getAsLong() - begun) * (REST + 1));
        } catch (IllegalStateException e) {
            // The node did not start and says so itself.
            log.debug("The cluster state is unavailable: {}", e.getMessage());
        } catch (RuntimeException e) {
            // One bad look must not end all others; what was known goes on being told.
            if (!failing) {
                log.warn(
                        "SY-1819 Cannot read the cluster state; metrics keep their last values until a read succeeds.",
                        e);
            }
            failing = true;
        }
    }

    private void take(Snapshot now) {
        Reading reading = newest.map(n -> n.reading().next(now)).orElseGet(() -> Reading.of(now));
        history.see(reading);
        failovers.see(now.outages());
        ages.see(reading, clock.instant().getEpochSecond());
        counts.see(reading);
        newest = Optional.of(new Newest(now, reading, new Sheet(() -> families(reading))));
    }

    /** Made at the first scrape after a change. */
    private List<MetricSnapshot> families(Reading reading) {
        List<MetricSnapshot> families = new ArrayList<>(FamiliarNames.of(reading));
        families.addAll(history.families());
        families.addAll(OwnNames.of(reading));
        families.addAll(Failovers.ofServices(reading.snapshot().outages()));
        families.addAll(PluginInventoryMetrics.of(reading.snapshot().plugins()));
        return families;
    }

    /** Adds these metrics to every scrape; the supplier must not wait. */
    void include(Supplier<List<MetricSnapshot>> families) {
        ofPlugins = families;
    }

    /** The newest reading; empty before the first. */
    Optional<Reading> reading() {
        return newest.map(Newest::reading);
    }

    private Duration sinceLook() {
        return Duration.ofNanos(nanoTime.getAsLong() - looked);
    }

    /** Whether this node goes on. */
    Health live() {
        Duration since = sinceLook();
        return since.compareTo(HANGING) < 0
                ? new Health(200, "alive")
                : new Health(503, "this node's state could not be read for " + since.toSeconds() + " s");
    }

    /** Everything as text. */
    byte[] scrape(Sheet.Format format, boolean packed) {
        long begun = nanoTime.getAsLong();
        Optional<Newest> now = newest;
        Sheet sheet = now.map(Newest::sheet).orElseGet(() -> new Sheet(List::of));
        List<MetricSnapshot> moving = new ArrayList<>();
        now.ifPresent(n -> moving.addAll(OwnNames.of(n.reading(), measures())));
        moving.addAll(ages.families(clock.instant().getEpochSecond()));
        moving.addAll(counts.families());
        moving.addAll(pauses.families());
        moving.add(failovers.family());
        moving.addAll(ofPlugins.get());
        moving.add(new Family("systole_state_age_seconds", "Time since this node's state was last read")
                .with(sinceLook().toMillis() / 1000.0)
                .gauge());
        Family success = new Family("ha_cluster_scrape_success", "Whether a collector succeeded.", "collector");
        Family took = new Family("ha_cluster_scrape_duration_seconds", "Duration of a collector scrape.", "collector");
        for (String collector : List.of("corosync", "pacemaker")) {
            success.with(now.isPresent(), collector);
            took.with((nanoTime.getAsLong() - begun) / 1e9, collector);
        }
        moving.add(success.gauge());
        moving.add(took.gauge());
        return packed ? sheet.packed(format, moving) : sheet.plain(format, moving);
    }

    private Measures measures() {
        try {
            return cluster.measures();
        } catch (IllegalStateException e) {
            log.debug("The node is shutting down: {}", e.getMessage());
            return Measures.NONE;
        }
    }
}
