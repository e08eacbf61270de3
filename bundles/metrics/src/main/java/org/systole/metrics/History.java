package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.ResourceHistory;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.Capabilities;

/**
 * What the nodes remember of operations. A series that was there once stays while its node and resource are configured,
 * although the cluster forgets what a lost node had run.
 */
final class History {
    /** What an agent answers for a resource that is not running. */
    private static final int NOT_RUNNING = 7;

    private static final double MILLIS = 1000.0;

    private record Where(String node, String resource) {}

    private record What(String resource, String operation, String interval) {}

    private record Took(double seconds, double limit) {}

    private final Map<Where, Double> failures = new HashMap<>();
    private final Map<Where, Double> thresholds = new HashMap<>();
    private final Map<What, Took> operations = new HashMap<>();

    synchronized void see(Reading reading) {
        failures.replaceAll((where, count) -> 0.0);
        Capabilities own = Capabilities.of(
                reading.snapshot().agents().getOrDefault(reading.snapshot().self(), new TreeSet<>()));
        for (NodeLine node : reading.report().nodes()) {
            for (ResourceHistory history : node.history()) {
                if (!history.operations().stream().allMatch(History::foundNothing)) {
                    see(new Where(node.name(), history.resource()), history);
                }
                if (node.name().equals(reading.self())) {
                    history.operations().forEach(o -> see(reading, own, history.resource(), o));
                }
            }
        }
        forget(reading);
    }

    private static boolean foundNothing(OperationLine o) {
        return probe(o) && o.rc() == NOT_RUNNING;
    }

    private static boolean probe(OperationLine o) {
        return o.task().equals("monitor") && o.interval() == 0;
    }

    private void see(Where where, ResourceHistory history) {
        failures.put(where, number(history.failCount()));
        thresholds.put(where, threshold(history.threshold()));
    }

    private static double number(String count) {
        return count.matches("[0-9]{1,18}") ? FamiliarNames.number(Long.parseLong(count)) : 0;
    }

    private static double threshold(String count) {
        return count.matches("[0-9]{1,18}") ? Long.parseLong(count) : 0;
    }

    private void see(Reading reading, Capabilities own, String resource, OperationLine line) {
        if (probe(line) || line.pending()) {
            return;
        }
        Optional<Primitive> primitive =
                reading.configuration().primitive(new ResourceId(resource.replaceFirst(":[0-9]+$", "")));
        primitive.ifPresent(p -> {
            Operation operation = p.operation(line.task(), Duration.ofMillis(line.interval()));
            operations.put(
                    new What(resource, line.task(), String.valueOf(line.interval() / MILLIS)),
                    new Took(
                            line.tookMillis() / MILLIS,
                            operation
                                            .timeout(own.recommendedTimeout(p.agent(), line.task()))
                                            .toMillis()
                                    / MILLIS));
        });
    }

    private void forget(Reading reading) {
        Set<String> nodes = new HashSet<>();
        reading.report().nodes().forEach(n -> nodes.add(n.name()));
        Set<String> resources = new HashSet<>();
        reading.copies().forEach(c -> resources.add(c.instance().id()));
        failures.keySet().removeIf(w -> !nodes.contains(w.node()) || !resources.contains(w.resource()));
        thresholds.keySet().retainAll(failures.keySet());
        operations.keySet().removeIf(w -> !resources.contains(w.resource()));
    }

    synchronized List<MetricSnapshot> families() {
        Family count = new Family(
                "ha_cluster_pacemaker_fail_count",
                "The Fail count number per node and resource id",
                "node",
                "resource");
        failures.forEach((w, value) -> count.with(value, w.node(), w.resource()));
        Family threshold = new Family(
                "ha_cluster_pacemaker_migration_threshold",
                "The migration_threshold number per node and resource id",
                "node",
                "resource");
        thresholds.forEach((w, value) -> threshold.with(value, w.node(), w.resource()));
        Family took = new Family(
                "systole_operation_duration_seconds",
                "How long the last operation of each kind took on this node",
                "resource",
                "operation",
                "interval");
        Family limit = new Family(
                "systole_operation_timeout_seconds",
                "Configured timeout of the operation",
                "resource",
                "operation",
                "interval");
        operations.forEach((w, t) -> {
            took.with(t.seconds(), w.resource(), w.operation(), w.interval());
            limit.with(t.limit(), w.resource(), w.operation(), w.interval());
        });
        return List.of(count.gauge(), threshold.gauge(), took.gauge(), limit.gauge());
    }
}
