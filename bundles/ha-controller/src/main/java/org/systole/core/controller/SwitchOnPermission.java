package org.systole.core.controller;

import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;

/**
 * Whether a node without quorum may finish a reboot. An {@code on} must not undo a later fencing, and only a majority
 * can order one. If the reboot itself has ended the quorum, no majority exists until the target is back.
 */
public final class SwitchOnPermission {
    private SwitchOnPermission() {}

    /** Whether the voters that are neither in the executor's view nor fenced by it are too few for a majority. */
    public static boolean withoutQuorum(ClusterState state, View view, Fencing attempt) {
        // One of two nodes regains quorum by a takeover, whose own "off" could arrive after this "on".
        return !state.layout()
                .couldHaveQuorum(voter -> !view.members().containsKey(voter)
                        && !voter.equals(attempt.target())
                        && state.fencings().values().stream()
                                .noneMatch(other -> other.target().equals(voter)
                                        && other.cuts()
                                        && other.executor().equals(attempt.executor())));
    }
}
