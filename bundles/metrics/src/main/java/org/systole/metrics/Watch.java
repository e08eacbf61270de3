package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.Measures;
import org.systole.support.DeferredTask;

/**
 * Reads the node's snapshot when a client asks, and keeps what follows from it. Concurrent clients share one reading,
 * which runs on a thread of its own so that their wait has a limit. Thread-safe.
 */
final class Watch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Watch.class);

    /** Half of the time that Prometheus allows for a scrape by default. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(5);

    private final DeferredTask reader = new DeferredTask("systole-metrics-read", this::look);
    private final ClusterAccess cluster;
    private final Clock clock;
    private final Duration readLimit;
    private final History history = new History();
    private final Failovers failovers;
    private final Ages ages = new Ages();
    private final Counts counts;
    private final Pauses pauses = new Pauses();
    private volatile Optional<Newest> newest = Optional.empty();
    private volatile Supplier<List<MetricSnapshot>> ofPlugins = List::of;
    private volatile long looked = System.nanoTime();
    private boolean failing;

    /** What is known of the newest state. */
    private record Newest(Snapshot snapshot, Reading reading, Sheet sheet) {}

    Watch(ClusterAccess cluster, Clock clock) {
        this(cluster, clock, READ_LIMIT);
    }

    Watch(ClusterAccess cluster, Clock clock, Duration readLimit) {
        this.cluster = cluster;
        this.clock = clock;
        this.readLimit = readLimit;
        this.failovers = new Failovers(clock.millis());
        this.counts = new Counts(clock.instant().getEpochSecond());
    }

    /** Reads the state; call it before answering a client. The result tells whether the reading is current. */
    Health refresh() {
        long asked = System.nanoTime();
        return reader.runAndWait(readLimit) && looked - asked >= 0
                ? new Health(200, "alive")
                : new Health(
                        503,
                        "this node's state could not be read for " + sinceLook().toSeconds() + " s");
    }

    private void look() {
        long begun = System.nanoTime();
        try {
            Snapshot now = cluster.snapshot();
            if (newest.filter(n -> n.snapshot() == now).isEmpty()) {
                take(now);
            }
            failing = false;
            looked = begun;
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

    /** Adds these metrics to every scrape; the supplier limits its own wait. */
    void include(Supplier<List<MetricSnapshot>> families) {
        ofPlugins = families;
    }

    /** The newest reading; empty before the first. */
    Optional<Reading> reading() {
        return newest.map(Newest::reading);
    }

    private Duration sinceLook() {
        return Duration.ofNanos(System.nanoTime() - looked);
    }

    /** Everything as text. */
    byte[] scrape(Sheet.Format format, boolean packed) {
        long begun = System.nanoTime();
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
            took.with((System.nanoTime() - begun) / 1e9, collector);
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

    @Override
    public void close() {
        reader.close();
        pauses.close();
    }
}
