package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.systole.core.command.ClusterAccess.FencingRecord;

/** Counts what happened since this process began: fencings and elections. */
final class Counts {
    private static final List<String> OUTCOMES = List.of("confirmed", "failed", "unknown", "overtaken");

    private final long begun;
    private final Map<String, Map<String, Long>> fencings = new TreeMap<>();
    private final Set<String> running = new HashSet<>();
    private Set<FencingRecord> known = Set.of();
    private long term;
    private long elections;

    /** @param begun when this process began, in seconds since the epoch; what ended before is not counted again */
    Counts(long begun) {
        this.begun = begun;
    }

    synchronized void see(Reading reading) {
        Set<String> nodes = new HashSet<>();
        reading.report().nodes().forEach(n -> nodes.add(n.name()));
        nodes.forEach(n -> fencings.computeIfAbsent(n, name -> new TreeMap<>()));
        Set<FencingRecord> ended = new HashSet<>();
        running.clear();
        for (FencingRecord f : reading.snapshot().fencing()) {
            if (f.how().equals("on")) {
                continue; // it brings a node back
            }
            if (f.outcome().equals("pending")) {
                running.add(f.target().value());
            } else if (f.ended() >= begun) {
                ended.add(f);
            }
        }
        ended.stream()
                .filter(f -> !known.contains(f))
                .forEach(f -> fencings.computeIfAbsent(f.target().value(), name -> new TreeMap<>())
                        .merge(f.outcome(), 1L, Long::sum));
        known = ended;
        fencings.keySet().retainAll(nodes);
        long now = reading.snapshot().leadership().term();
        elections += term == 0 ? 0 : Math.max(0, now - term);
        term = Math.max(term, now);
    }

    synchronized List<MetricSnapshot> families() {
        Family ended = new Family(
                "systole_fencing",
                "Fencing attempts by node and outcome since this node's process started",
                "node",
                "outcome");
        Family now = new Family("systole_fencing_running", "Whether a node is being fenced", "node");
        fencings.forEach((node, counts) -> {
            OUTCOMES.forEach(outcome -> ended.with(counts.getOrDefault(outcome, 0L), node, outcome));
            now.with(running.contains(node), node);
        });
        return List.of(
                ended.counter(),
                now.gauge(),
                new Family("systole_elections", "Leader elections since this node's process started")
                        .with(elections)
                        .counter());
    }
}
