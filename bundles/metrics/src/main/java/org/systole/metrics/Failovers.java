package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.systole.core.state.Availability;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.outage.NodeFailover;

/** The recorded outages as metrics. The histogram has those that have ended since this process started. */
final class Failovers {
    private static final double[] BOUNDS = {0.5, 1, 2, 3, 5, 10, 20, 30, 60, 120, 300, 600, Double.POSITIVE_INFINITY};

    private final Timer fence = new Timer("fence", "node");
    private final Timer start = new Timer("start", "node");
    private final Timer node = new Timer("total", "node");
    private final Timer resource = new Timer("total", "resource");
    private final long startedAt;
    private OutageHistory seen = OutageHistory.NONE;

    /** One series. */
    private static final class Timer {
        private final Labels labels;
        private final long[] counts = new long[BOUNDS.length];
        private double sum;

        Timer(String phase, String cause) {
            this.labels = Labels.of("cause", cause, "phase", phase);
        }

        void add(long millis) {
            int bucket = Arrays.binarySearch(BOUNDS, millis / 1000.0);
            counts[bucket < 0 ? -bucket - 1 : bucket]++;
            sum += millis / 1000.0;
        }

        HistogramDataPointSnapshot point() {
            return new HistogramDataPointSnapshot(
                    ClassicHistogramBuckets.of(BOUNDS, counts.clone()), sum, labels, null, 0);
        }
    }

    /** @param startedAt in milliseconds since the epoch */
    Failovers(long startedAt) {
        this.startedAt = startedAt;
    }

    synchronized void see(OutageHistory history) {
        Set<OutageRecord> ended = new HashSet<>();
        for (String service : history.changedSince(seen)) {
            List<OutageRecord> known = seen.of(service);
            history.of(service).stream()
                    .filter(outage -> !outage.isOpen() && outage.ended() >= startedAt && !known.contains(outage))
                    .forEach(ended::add);
        }
        seen = history;
        ended.stream()
                .filter(outage -> outage.cause() == Cause.FAILURE && outage.isRecovery())
                .forEach(outage -> resource.add(outage.millis(0)));
        if (ended.stream().anyMatch(outage -> outage.cause() == Cause.NODE_LOST || outage.cause() == Cause.FENCED)) {
            NodeFailover.in(history).stream()
                    .filter(failover -> failover.outages().stream().anyMatch(ended::contains))
                    .forEach(failover -> failover.ended().ifPresent(end -> add(failover, end)));
        }
    }

    private void add(NodeFailover failover, long end) {
        long down = failover.reached(OutageRecord.Phase.FENCED)
                .orElse(failover.reached(OutageRecord.Phase.DETECTED).orElse(failover.began()));
        fence.add(down - failover.began());
        start.add(end - down);
        node.add(end - failover.began());
    }

    synchronized MetricSnapshot family() {
        return new HistogramSnapshot(
                new MetricMetadata(
                        "systole_failover_duration_seconds",
                        "Service downtime after the loss of a node or the failure of a resource"),
                List.of(fence.point(), start.point(), node.point(), resource.point()));
    }

    /** The counters leave out an open outage, because it can still be discarded or become unplanned. */
    static List<MetricSnapshot> ofServices(OutageHistory history) {
        Family count = new Family("systole_service_outages", "Outages that have ended", "service", "planned");
        Family downtime = new Family(
                "systole_service_downtime_seconds", "Duration of the outages that have ended", "service", "planned");
        Family open = new Family(
                "systole_service_down_since_seconds",
                "When the open outage began, in seconds since the epoch; 0 without one",
                "service");
        for (ServiceOutages service : history.services()) {
            String name = service.service();
            if (!history.isDeleted(name)) {
                Availability sum = service.completed();
                count.with((double) sum.unplanned().count(), name, "false")
                        .with((double) sum.planned().count(), name, "true");
                downtime.with(sum.unplanned().millis() / 1000.0, name, "false")
                        .with(sum.planned().millis() / 1000.0, name, "true");
                open.with(service.openOutage().map(OutageRecord::began).orElse(0L) / 1000.0, name);
            }
        }
        return List.of(count.counter(), downtime.counter(), open.gauge());
    }
}
