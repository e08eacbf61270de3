package org.systole.core.controller.forecast;

import java.util.Collection;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;

/** What a forecast assumes of fence devices. */
final class AssumedDevices {
    private AssumedDevices() {}

    /** A fencing succeeds, unless it has already failed. A worker that is only being declared is expected to join. */
    static boolean canFence(ClusterState now, NodeId target) {
        return now.nodes().containsKey(target)
                && now.fencing().demand(target).stream().allMatch(demand -> demand.tries() == 0);
    }

    /** Why one of these fencings, which were assumed to succeed, may fail. */
    static Optional<String> doubt(FailoverReadiness now, Collection<NodeId> fenced) {
        return fenced.stream()
                .flatMap(node -> now.ifLost(node).obstacle().stream()
                        .filter(problem -> problem.code() == ProblemCode.FAILOVER_NO_FENCING)
                        .map(problem -> "the fencing of " + node + " may fail: " + problem.cause()))
                .findFirst();
    }
}
