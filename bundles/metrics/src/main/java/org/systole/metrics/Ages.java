package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.systole.cib.report.ClusterReport.NodeLine;

/** Since when the cluster, or a node, is in maintenance. */
final class Ages {
    /** Stands among the nodes for the cluster. */
    private static final String CLUSTER = "";

    private final Map<String, Long> since = new HashMap<>();
    private final Map<String, Boolean> maintained = new HashMap<>();
    private long seenAt;

    /**
     * Maintenance that the previous reading lacked is as old as the newest change of the configuration, or older.
     *
     * @param seconds since the epoch
     */
    synchronized void see(Reading reading, long seconds) {
        long changed = FamiliarNames.lastChange(reading);
        long begun = changed > 0 ? Math.min(Math.max(changed, seenAt), seconds) : seconds;
        maintained.clear();
        maintained.put(CLUSTER, reading.report().summary().maintenance());
        for (NodeLine node : reading.report().nodes()) {
            maintained.put(node.name(), node.maintenance());
        }
        maintained.forEach((who, is) -> {
            if (is) {
                since.putIfAbsent(who, begun);
            }
        });
        since.keySet().removeIf(who -> !maintained.getOrDefault(who, false));
        seenAt = reading.report().nodes().isEmpty() ? seenAt : seconds;
    }

    synchronized List<MetricSnapshot> families(long seconds) {
        Family nodes = new Family(
                "systole_node_maintenance_age_seconds",
                "How long a node has been in maintenance mode; 0 if it is not",
                "node");
        maintained.keySet().stream()
                .filter(who -> !who.equals(CLUSTER))
                .forEach(who -> nodes.with(age(who, seconds), who));
        return List.of(
                new Family(
                                "systole_maintenance_age_seconds",
                                "How long the cluster has been in maintenance mode; 0 if it is not")
                        .with(age(CLUSTER, seconds))
                        .gauge(),
                nodes.gauge());
    }

    /** At least a second, because 0 means none. */
    private double age(String who, long seconds) {
        return since.containsKey(who) ? Math.max(1, seconds - since.get(who)) : 0;
    }
}
