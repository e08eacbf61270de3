package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.core.command.Measures;
import org.systole.core.console.ProductVersion;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.metrics.Reading.Copy;

/** What no other exporter tells, under {@code systole_}. */
final class OwnNames {
    private OwnNames() {}

    /** What follows from the state of the cluster alone. */
    static List<MetricSnapshot> of(Reading reading) {
        return List.of(
                new Family("systole_node_info", "This node, its cluster and its version", "cluster", "node", "version")
                        .with(
                                1,
                                reading.report().summary().options().getOrDefault("cluster-name", ""),
                                reading.self(),
                                ProductVersion.VALUE)
                        .gauge(),
                new Family(
                                "systole_quorum_margin",
                                "How many more nodes can fail without losing quorum; -1 without quorum")
                        .with(
                                reading.snapshot().quorate()
                                        ? Math.max(0, reading.snapshot().votes().toleratedFailures())
                                        : -1)
                        .gauge(),
                new Family("systole_leftover_constraints", "Constraints left behind by a move or ban")
                        .with(reading.report().leftovers().size())
                        .gauge(),
                new Family("systole_health", "0 without problems, 2 if one is critical, and otherwise 1")
                        .with(reading.snapshot().status().health().code())
                        .gauge(),
                problems(reading),
                running(reading),
                groups(reading),
                wanted(reading));
    }

    private static MetricSnapshot problems(Reading reading) {
        Family problems =
                new Family("systole_problems", "Number of problems that are not acknowledged", "code", "severity");
        List<Problem> all = reading.snapshot().status().health().problems();
        for (ProblemCode code : ProblemCode.values()) {
            problems.with(all.stream().filter(problem -> problem.code() == code).count(), code.key(), code.severity());
        }
        return problems.gauge();
    }

    private static MetricSnapshot running(Reading reading) {
        Family running = new Family("systole_resource_running", "Number of nodes on which a resource runs", "resource");
        reading.copies().stream()
                .collect(Collectors.groupingBy(Copy::primitive, Collectors.summingLong(OwnNames::places)))
                .forEach((id, count) -> running.with(count, id));
        return running.gauge();
    }

    private static long places(Copy copy) {
        long serving = copy.instance().places().stream().filter(Place::serves).count();
        return copy.instance().runs() ? Math.max(1, serving) : 0; // a live migration counts once
    }

    private static MetricSnapshot groups(Reading reading) {
        Family running =
                new Family("systole_group_running", "Number of copies of a group in which all members run", "group");
        for (Item item : reading.report().resources()) {
            if (item instanceof Group group) {
                running.with(group.runs(), group.id());
            } else if (item instanceof Clone clone && clone.ofGroup()) {
                running.with(clone.copies().stream().filter(Group::runs).count(), clone.child());
            }
        }
        return running.gauge();
    }

    private static MetricSnapshot wanted(Reading reading) {
        Family wanted = new Family(
                "systole_resource_wanted", "Whether a resource should be running; 0 if it is disabled", "resource");
        reading.copies()
                .forEach(c ->
                        wanted.with(!c.instance().disabled() && !c.instance().orphaned(), c.primitive()));
        return wanted.gauge();
    }

    /** What this node measures beside the state of the cluster. */
    static List<MetricSnapshot> of(Reading reading, Measures measures) {
        Family lost = new Family(
                "systole_networks_lost", "Number of networks over which this node cannot reach a member", "node");
        for (NodeLine node : reading.report().nodes()) {
            lost.with(
                    measures.lostNetworks().values().stream()
                            .filter(nodes -> nodes.contains(new NodeId(node.name())))
                            .count(),
                    node.name());
        }
        return List.of(
                lost.gauge(),
                new Family("ha_cluster_corosync_ring_errors", "The number of networks that do not connect all members")
                        .with(measures.lostNetworks().size())
                        .gauge(),
                new Family(
                                "systole_clock_offset_seconds",
                                "How far this node's clock is ahead of cluster time, accurate to about two seconds")
                        .with(measures.clockAheadSeconds())
                        .gauge());
    }
}
