package org.systole.core.state.machine;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;

/**
 * Unfencing attempts that ended in the log without a result from their executor. A device cannot tell an old order from
 * a new one, so an executor that was only paused can still switch the target on, also after a later fencing.
 */
public final class InterruptedUnfencings {
    private InterruptedUnfencings() {}

    /** Those whose executor has neither rebooted nor reported the result of a later attempt. */
    public static List<Fencing> of(ClusterState state) {
        List<Fencing> history = state.fencingHistory();
        return history.stream()
                .filter(attempt -> !attempt.cuts() && !hasResult(attempt))
                .filter(attempt -> state.node(attempt.executor())
                        .incarnation()
                        .filter(attempt.executorLife()::sameBoot)
                        .isPresent())
                .filter(attempt -> history.stream().noneMatch(later -> isLaterResult(later, attempt)))
                .toList();
    }

    private static boolean isLaterResult(Fencing later, Fencing attempt) {
        return later.id().compareTo(attempt.id()) > 0
                && later.executor().equals(attempt.executor())
                && hasResult(later);
    }

    private static boolean hasResult(Fencing attempt) {
        return attempt.outcome() != Fencing.Outcome.OVERTAKEN
                && !attempt.said().equals(executorGone(attempt.executor()))
                && !attempt.said().equals(executorOverdue(attempt.executor()));
    }

    /** What the history says of an attempt that the coordinator ended at its deadline. */
    public static String executorOverdue(NodeId executor) {
        return "its executor " + executor + " reported no result in time";
    }

    /** What the history says of an attempt whose executor was lost. */
    public static String executorGone(NodeId executor) {
        return "its executor " + executor + " is gone";
    }
}
