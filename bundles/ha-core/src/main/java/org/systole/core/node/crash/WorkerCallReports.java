package org.systole.core.node.crash;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.secret.WorkerView;
import org.systole.core.status.PluginCrash;

/** Limits the {@link CallReport} of a worker with the workers' key, because a crash suspends the call on all nodes. */
public final class WorkerCallReports {
    private static final int MAX_CALLS = 64;

    private WorkerCallReports() {}

    /** The message of a {@link CallReporter}, with only the worker's own calls of agents within its scope. */
    public static String ownPart(NodeId worker, ClusterState state, String message) {
        String[] parts = message.split("\n", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException("unreadable report of plug-in calls from " + worker);
        }
        CallReport report = CallReport.parse(parts[2]);
        CallReport own = new CallReport(
                own(worker, state, report.calls()), report.heapNearlyFull(), own(worker, state, report.crashes()));
        return parts[0] + "\n" + parts[1] + "\n" + own.format();
    }

    private static List<PluginCrash> own(NodeId worker, ClusterState state, List<PluginCrash> calls) {
        return calls.stream()
                .filter(call -> call.node().equals(worker.value())
                        && call.kind().equals(SuspensionRules.AGENT)
                        && !call.subject().isBlank()
                        && WorkerView.isInScope(state, new ResourceId(call.subject()), worker))
                .limit(MAX_CALLS)
                .toList();
    }
}
