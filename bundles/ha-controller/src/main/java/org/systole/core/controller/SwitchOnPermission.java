package org.systole.core.controller;

import java.util.Collection;
import org.systole.api.model.NodeId;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.TwoNodeMode;

/**
 * Whether a node without quorum may finish a reboot. An {@code on} must not undo a later fencing, and only a majority
 * can order one. If the reboot itself has ended the quorum, no majority exists until the target is back.
 */
public final class SwitchOnPermission {
    private SwitchOnPermission() {}

    /** Whether the voters that are neither in the executor's view nor fenced by it are too few for a majority. */
    public static boolean withoutQuorum(ClusterState state, View view, Fencing attempt) {
        Collection<NodeId> voters = state.voters();
        long elsewhere = voters.stream()
                .filter(voter -> !view.members().containsKey(voter) && !voter.equals(attempt.target()))
                .filter(voter -> state.fencings().values().stream()
                        .noneMatch(other -> other.target().equals(voter)
                                && other.cuts()
                                && other.executor().equals(attempt.executor())))
                .count();
        // One of two nodes regains quorum by a takeover, whose own "off" could arrive after this "on".
        return !TwoNodeMode.isActive(state) && elsewhere < new Votes(0, voters.size()).needed();
    }
}
