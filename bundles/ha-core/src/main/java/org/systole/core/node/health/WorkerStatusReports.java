package org.systole.core.node.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Problem;
import org.systole.core.node.health.RecentReports.Report;
import org.systole.core.state.ClusterState;

/** Limits the status report of a worker with the workers' key. */
public final class WorkerStatusReports {
    private WorkerStatusReports() {}

    /** The encoded report within the usual size, without problems about other nodes or remedies of its own. */
    public static byte[] ownPart(NodeId worker, ClusterState state, byte[] message) {
        StatusReport report = StatusReport.decode(message);
        List<Problem> problems = Stream.ofNullable(report.nodes().get(worker))
                .flatMap(own -> own.problems().stream())
                .filter(problem -> problem.subject().isBlank()
                        || problem.subject().equals(worker.value())
                        || !state.nodes().containsKey(new NodeId(problem.subject())))
                .map(Problem::withGeneralRemedy)
                .toList();
        return new StatusReport(
                        report.appliedIndex(),
                        new TreeMap<>(Map.of(worker, new Report(Duration.ZERO, problems, List.of()))))
                .encode();
    }
}
