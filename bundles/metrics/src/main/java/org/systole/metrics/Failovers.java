package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.metrics.Reading.Copy;

/**
 * Times how services come back: after the loss of their node, from when it was noticed until it was confirmed off
 * ({@code fence}) and from then until all run again ({@code start}); after a failure of their own, as a whole. Every
 * node times what it sees, to the time between two looks. What was lost with quorum is timed
 * from when there is quorum again.
 */
final class Failovers {
    private static final double[] BOUNDS = {0.5, 1, 2, 3, 5, 10, 20, 30, 60, 120, 300, 600, Double.POSITIVE_INFINITY};

    private final List<Timer> timers = List.of(
            new Timer("fence", "node"),
            new Timer("start", "node"),
            new Timer("total", "node"),
            new Timer("total", "resource"));
    private final Map<String, Outage> lost = new HashMap<>();
    private final Map<String, Duration> failed = new HashMap<>();
    private Map<String, Set<String>> running = Map.of();

    /** A lost node. */
    private static final class Outage {
        private final Duration since;
        private final Set<String> missing;
        private Duration confirmed = Duration.ZERO;

        Outage(Duration since, Set<String> missing) {
            this.since = since;
            this.missing = missing;
        }

        boolean isConfirmed() {
            return !confirmed.isZero();
        }
    }

    /** One series. */
    private static final class Timer {
        private final String phase;
        private final String cause;
        private final long[] counts = new long[BOUNDS.length];
        private double sum;

        Timer(String phase, String cause) {
            this.phase = phase;
            this.cause = cause;
        }

        void add(Duration took) {
            double seconds = took.toMillis() / 1000.0;
            int bucket = Arrays.binarySearch(BOUNDS, seconds);
            counts[bucket < 0 ? -bucket - 1 : bucket]++;
            sum += seconds;
        }
    }

    private void time(String phase, String cause, Duration took) {
        timers.stream()
                .filter(t -> t.phase.equals(phase) && t.cause.equals(cause))
                .forEach(t -> t.add(took));
    }

    /** @param now time that only grows */
    synchronized void see(Reading reading, Duration now) {
        if (!reading.snapshot().quorate()) {
            return; // nobody decides anything, as for a moment after the coordinator's death
        }
        Map<String, Copy> services = new HashMap<>();
        for (Copy copy : reading.copies()) {
            // A copy of a clone has no other place to go to, and a device serves nobody.
            if (copy.copyOf().isEmpty() && !copy.instance().agent().startsWith("stonith:")) {
                services.put(copy.instance().id(), copy);
            }
        }
        nodes(reading, services, now);
        resources(services, now);
        running = running(reading, services);
    }

    /** By nodes that are online: each is lost once. */
    private static Map<String, Set<String>> running(Reading reading, Map<String, Copy> services) {
        Map<String, Set<String>> all = new HashMap<>();
        reading.report().nodes().stream().filter(NodeLine::online).forEach(n -> all.put(n.name(), new HashSet<>()));
        services.forEach((id, copy) -> copy.instance().places().stream()
                .filter(p -> all.containsKey(p.node()))
                .forEach(p -> all.get(p.node()).add(id)));
        return all;
    }

    private void nodes(Reading reading, Map<String, Copy> services, Duration now) {
        for (NodeLine node : reading.report().nodes()) {
            Set<String> had = running.getOrDefault(node.name(), Set.of());
            if (!node.online() && !had.isEmpty() && !lost.containsKey(node.name())) {
                lost.put(node.name(), new Outage(now, new HashSet<>(had)));
            }
            Outage outage = lost.get(node.name());
            if (outage != null && !node.unclean() && !outage.isConfirmed()) {
                outage.confirmed = now;
                time("fence", "node", now.minus(outage.since));
            }
        }
        lost.values().removeIf(outage -> isOver(outage, services, now));
    }

    private boolean isOver(Outage outage, Map<String, Copy> services, Duration now) {
        outage.missing.removeIf(id -> !services.containsKey(id) || isSettled(services.get(id)));
        if (!outage.isConfirmed() || !outage.missing.isEmpty()) {
            return false;
        }
        time("start", "node", now.minus(outage.confirmed));
        time("total", "node", now.minus(outage.since));
        return true;
    }

    /** Whether it runs as it should, or is not meant to. */
    private static boolean isSettled(Copy copy) {
        return copy.instance().disabled() || copy.instance().places().stream().anyMatch(p -> copy.runsOn(p.node()));
    }

    private void resources(Map<String, Copy> services, Duration now) {
        services.forEach((id, copy) -> {
            if (copy.instance().failed()) {
                failed.putIfAbsent(id, now);
            }
        });
        List<String> back = new ArrayList<>();
        failed.forEach((id, since) -> {
            if (!services.containsKey(id)) {
                back.add(id);
            } else if (isSettled(services.get(id))
                    && !services.get(id).instance().failed()) {
                back.add(id);
                time("total", "resource", now.minus(since));
            }
        });
        failed.keySet().removeAll(back);
    }

    synchronized MetricSnapshot family() {
        List<HistogramDataPointSnapshot> points = timers.stream()
                .map(t -> new HistogramDataPointSnapshot(
                        ClassicHistogramBuckets.of(BOUNDS, t.counts.clone()),
                        t.sum,
                        Labels.of("cause", t.cause, "phase", t.phase),
                        null,
                        0))
                .toList();
        return new HistogramSnapshot(
                new MetricMetadata(
                        "systole_failover_duration_seconds",
                        "Service downtime after the loss of a node or the failure of a resource"),
                points);
    }
}
