package org.systole.core.controller.forecast;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;

/** What a forecast assumes of fence devices. */
final class AssumedDevices {
    private AssumedDevices() {}

    /**
     * A fencing, or else an unfencing, succeeds unless it has already failed. A worker that is only being declared is
     * expected to join.
     */
    static boolean succeeds(ClusterState now, NodeId target, boolean cuts) {
        return now.nodes().containsKey(target)
                && now.fencing().demand(target).stream()
                        .noneMatch(demand -> demand.cuts() == cuts && demand.tries() > 0);
    }

    /** Why a fencing that is assumed to succeed may fail. */
    static Optional<String> doubt(FailoverReadiness now, NodeId target) {
        return now.ifLost(target)
                .obstacle()
                .filter(problem -> problem.code() == ProblemCode.FAILOVER_NO_FENCING)
                .map(problem -> "the fencing of " + target + " may fail: " + problem.cause());
    }
}
