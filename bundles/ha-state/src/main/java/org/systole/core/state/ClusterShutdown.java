package org.systole.core.state;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;

/**
 * Whether nodes that were shut down one by one have ended the quorum. The remaining nodes cannot record their own
 * shutdown, so the log learns only after the restart that their services have stopped.
 */
enum ClusterShutdown {
    NONE,
    /** A shutdown has left too few voters. */
    QUORUM_ENDED,
    /** The first coordinator since then leads. */
    RESTARTED;

    /** Takes an accepted entry, and the state after it. */
    ClusterShutdown after(Entry entry, ClusterState state) {
        if (entry instanceof Entry.Drained drained && !state.isWorker(drained.node()) && lacksQuorum(state)) {
            return QUORUM_ENDED;
        }
        if (entry instanceof Entry.Barrier) {
            return this == QUORUM_ENDED ? RESTARTED : NONE;
        }
        // Under the same coordinator, the quorum was not lost after all.
        return entry instanceof Entry.Joined && this == QUORUM_ENDED ? NONE : this;
    }

    private static boolean lacksQuorum(ClusterState state) {
        List<NodeId> candidates = state.nodes().keySet().stream()
                .filter(node -> !state.isWorker(node))
                .toList();
        Set<NodeId> online = candidates.stream()
                .filter(node -> state.node(node).online())
                .collect(Collectors.toCollection(TreeSet::new));
        Set<NodeId> voters = VoterSelection.select(state, candidates, online);
        return !TwoNodeMode.isActive(state)
                && 2 * voters.stream().filter(online::contains).count() <= voters.size();
    }
}
