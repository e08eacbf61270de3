package org.systole.core.state;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/** What the replicated state says about the votes in a cluster of two nodes; see docs/internals/pairs.md. */
public final class TwoNodeMode {
    /** A transient attribute that only the node itself writes: {@link #held} or {@link #released}. */
    public static final String VOTE = "#two-node-vote";

    private TwoNodeMode() {}

    public static boolean isActive(ClusterState state) {
        return state.options().twoNode() && isPossible(state);
    }

    /** Whether the mode is active, and the node is one of the two. */
    public static boolean isActiveFor(ClusterState state, NodeId node) {
        return isActive(state) && members(state).contains(node);
    }

    private static boolean isPossible(ClusterState state) {
        return isPair(state) && state.level() >= LogLevel.TWO_NODES;
    }

    /** Whether the cluster has two {@link #members} and no workers, whatever the option says. */
    public static boolean isPair(ClusterState state) {
        return state.roll().workers().isEmpty() && members(state).size() == 2;
    }

    /**
     * The nodes that count, by name. A node that was added to a pair counts when it has joined. It gets its vote only
     * after a later entry, so both nodes of the pair know by then that neither may take over.
     */
    public static List<NodeId> members(ClusterState state) {
        boolean ignoresAdded =
                state.nodes().size() > 2 && state.roll().called() && state.level() >= LogLevel.GROWING_PAIRS;
        return state.nodes().values().stream()
                .filter(node ->
                        !ignoresAdded || !node.isAwaited() || state.voters().contains(node.node()))
                .map(NodeRecord::node)
                .toList();
    }

    /** The other one of two nodes. */
    public static NodeRecord peerOf(ClusterState state, NodeId node) {
        List<NodeId> members = members(state);
        return state.node(members.get(members.get(0).equals(node) ? members.size() - 1 : 0));
    }

    /** Says that this incarnation may take over if it loses its peer. */
    public static String held(Incarnation incarnation) {
        return "held by " + incarnation;
    }

    /** Says that this incarnation will never take over, so the peer may remove its vote. */
    public static String released(Incarnation incarnation) {
        return "released by " + incarnation;
    }

    public static boolean holdsVote(NodeRecord node) {
        return hasVoteAttribute(node, node.incarnation().map(TwoNodeMode::held));
    }

    public static boolean hasReleasedVote(NodeRecord node) {
        return hasVoteAttribute(node, node.incarnation().map(TwoNodeMode::released));
    }

    private static boolean hasVoteAttribute(NodeRecord node, Optional<String> value) {
        return value.isPresent() && value.get().equals(node.attributes().get(VOTE));
    }

    /** A node that lost its vote without knowing it could take over with an outdated log. */
    public static boolean mayLoseVote(ClusterState state, NodeId voter) {
        return !state.nodes().containsKey(voter) || hasReleasedVote(state.node(voter));
    }

    public static boolean isSoleVoter(ClusterState state, NodeId node) {
        return state.roll().voters().equals(Set.of(node));
    }

    /**
     * When the only voter starts, its peer must join or be fenced before any resource starts. The peer may be active
     * although this log has it down: on an operator's confirmation, or because this log was restored from a backup.
     */
    static ClusterState afterStartOf(ClusterState state, NodeRecord beforeStart) {
        NodeId started = beforeStart.node();
        // The option does not matter: the peer does not know if it was removed meanwhile.
        if (!isPossible(state) || !isSoleVoter(state, started) || !state.fencingEnabled()) {
            return state;
        }
        NodeRecord peer = peerOf(state, started);
        if (state.roll().witnesses().contains(peer.node()) && state.level() >= LogLevel.UNAWAITED_WITNESSES) {
            return state;
        }
        boolean cleanRestart = beforeStart.cause() == StateCause.DRAINED;
        StateCause cause = StateCause.OTHER;
        if (cleanRestart && peer.drained() && state.level() >= LogLevel.WAIT_AFTER_CLEAN_STOP) {
            cause = StateCause.DRAINED;
        } else if (cleanRestart && state.level() >= LogLevel.CLEAN_RESTARTS) {
            cause = StateCause.PEER_RESTARTED;
        }
        return peer.life() == Life.DOWN ? state.withNode(peer.withLife(Life.UNSEEN, cause.text)) : state;
    }

    /** Both nodes shut down cleanly, and this one has not started yet. Nothing has failed, so it is not fenced. */
    public static boolean isAwaitedAfterCleanStop(NodeRecord node) {
        return node.life() == Life.UNSEEN && node.cause() == StateCause.DRAINED;
    }

    /** Whether {@link #isAwaitedAfterCleanStop} will hold for this node if its peer restarts cleanly now. */
    public static boolean wouldBeAwaitedAfterRestart(ClusterState state, NodeRecord node) {
        return state.level() >= LogLevel.WAIT_AFTER_CLEAN_STOP && state.fencingEnabled() && node.drained();
    }

    /** Whether {@link #afterStartOf} applies to this unseen node, which is fenced even without startup fencing. */
    public static boolean isAwaitedByLastVoter(ClusterState state, NodeRecord unseen) {
        return isPossible(state)
                && isSoleVoter(state, peerOf(state, unseen.node()).node());
    }
}
