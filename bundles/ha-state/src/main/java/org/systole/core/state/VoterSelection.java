package org.systole.core.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;

/**
 * Which nodes should vote under {@code auto-tie-breaker} and {@code last-man-standing}. Both only lead to ordinary
 * single-step Raft membership changes, so quorum is always a strict majority of the voters.
 */
public final class VoterSelection {
    /** Two voters tolerate no failure, and a single one could act alone after a restore from backup. */
    private static final int FEWEST_VOTERS = 3;

    private VoterSelection() {}

    private static boolean isPossible(ClusterState state) {
        return state.nodes().size() - state.roll().workers().size() > FEWEST_VOTERS
                && state.level() >= LogLevel.DYNAMIC_VOTERS;
    }

    public static boolean isActive(ClusterState state) {
        return isPossible(state)
                && (state.options().autoTieBreaker() || state.options().lastManStanding());
    }

    static boolean breaksTies(ClusterState state) {
        return isPossible(state) && state.options().autoTieBreaker();
    }

    /**
     * The voters to aim for.
     *
     * @param candidates the current voters, and the other nodes that are ready to vote
     * @param present the nodes in the view; one that has been drained may stay there for the sake of its vote
     */
    public static SortedSet<NodeId> select(ClusterState state, Collection<NodeId> candidates, Set<NodeId> present) {
        SortedSet<NodeId> voters = new TreeSet<>(candidates);
        if (!isActive(state)) {
            return voters;
        }
        Predicate<NodeId> gone = node -> state.node(node).life() == Life.DOWN && !present.contains(node);
        Comparator<NodeId> dispensable = Comparator.comparing(gone::test)
                .thenComparing(node -> !state.node(node).witness())
                .thenComparing(Comparator.naturalOrder());
        while (voters.size() > FEWEST_VOTERS) {
            NodeId next = Collections.max(voters, dispensable);
            boolean tie = breaksTies(state) && voters.size() % 2 == 0;
            if (!tie && !(state.options().lastManStanding() && gone.test(next))) {
                break;
            }
            voters.remove(next);
        }
        return voters;
    }
}
