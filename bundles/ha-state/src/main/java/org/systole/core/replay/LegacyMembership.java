package org.systole.core.replay;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;
import org.systole.core.state.machine.Membership;

/** How the earlier levels let a node join. */
final class LegacyMembership extends Membership {
    private final int level;

    LegacyMembership(int level) {
        this.level = level;
    }

    /** Whether the rules for a pair applied, if they apply today. */
    static boolean allowsPair(ClusterState state) {
        return RuleChange.TWO_NODES.isIn(state)
                && (RuleChange.GROWING_PAIRS.isIn(state) || state.nodes().size() == 2);
    }

    @Override
    protected boolean mayReturn(ClusterState state, NodeId node) {
        boolean attempted = state.fencing()
                .demand(node)
                .filter(demand -> demand.tries() > 0)
                .isPresent();
        return (attempted ? RuleChange.RETURNS_AFTER_FAILED_FENCING : RuleChange.RETURNS).isAt(level)
                && super.mayReturn(state, node);
    }

    @Override
    protected ClusterState awaitingPeer(ClusterState state, NodeRecord beforeStart) {
        return allowsPair(state) ? super.awaitingPeer(state, beforeStart) : state;
    }

    @Override
    protected StateCause causeOfWait(NodeRecord beforeStart, NodeRecord peer) {
        StateCause cause = super.causeOfWait(beforeStart, peer);
        RuleChange change = cause == StateCause.DRAINED ? RuleChange.WAIT_AFTER_CLEAN_STOP : RuleChange.CLEAN_RESTARTS;
        return change.isAt(level) ? cause : StateCause.OTHER;
    }

    @Override
    protected Optional<String> refusalOfDuplicate(ClusterState state, Entry.Joined entry) {
        return RuleChange.DUPLICATE_MACHINES.isAt(level) ? super.refusalOfDuplicate(state, entry) : Optional.empty();
    }
}
