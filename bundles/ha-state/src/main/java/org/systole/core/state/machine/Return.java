package org.systole.core.state.machine;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;

/**
 * A member that was given up for nothing but its absence, and is back before any fencing can have had an effect.
 * Nothing that it may run was started elsewhere meanwhile, so it goes on as if it had not been away. Once a device may
 * have carried out an order, only the end of the fencing settles what the node is.
 */
public final class Return {
    /** Why a member is given up that is no longer in view. */
    public static final String ABSENT = "is no longer in view";

    private Return() {}

    /** Whether the node could be taken back now. */
    public static boolean isOpen(ClusterState state, NodeId node) {
        return state.node(node).life() == Life.UNCLEAN
                && !state.fencings().containsKey(node)
                && state.fencing()
                        .demand(node)
                        .filter(Return::isForAbsence)
                        .filter(demand -> hadNoEffect(state, demand))
                        .isPresent();
    }

    private static boolean isForAbsence(Demand demand) {
        return demand.byCluster() && demand.how().isEmpty() && demand.reason().equals(ABSENT);
    }

    /** Whether every attempt certainly did nothing. One that is no longer in the history counts as uncertain. */
    private static boolean hadNoEffect(ClusterState state, Demand demand) {
        if (demand.tries() == 0) {
            return true;
        }
        List<Fencing> attempts = state.fencing().history().stream()
                .filter(attempt -> attempt.target().equals(demand.target()) && attempt.failed())
                .toList();
        return attempts.size() >= demand.tries()
                && attempts.subList(attempts.size() - demand.tries(), attempts.size()).stream()
                        .allMatch(attempt -> attempt.outcome() == Fencing.Outcome.FAILED);
    }

    /** Whether it is this very life of the node that could be taken back. */
    public static boolean isOpen(ClusterState state, NodeId node, Incarnation life) {
        return state.node(node).incarnation().filter(life::equals).isPresent() && isOpen(state, node);
    }
}
