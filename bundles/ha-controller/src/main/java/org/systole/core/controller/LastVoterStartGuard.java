package org.systole.core.controller;

import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Keeps a restarted last voter of two from starting resources before its peer has joined or is down. If it failed
 * before it had recorded the peer's fencing, its log still shows the peer as idle, although an operator may have let
 * the peer continue since then; see docs/internals/pairs.md.
 */
final class LastVoterStartGuard {
    private final Knowledge known;
    private boolean peerIsKnown;

    LastVoterStartGuard(Knowledge known) {
        this.known = known;
    }

    /** Returns true when starts have just become possible. */
    boolean update() {
        if (peerIsKnown || !known.quorate() || !known.me().isLiving(known.incarnation)) {
            return false;
        }
        if (!isLastVoterOfTwo()) {
            peerIsKnown = true;
            return false;
        }
        NodeRecord peer = known.peer();
        peerIsKnown = peer.life() == Life.DOWN
                || (known.seesPeer() && peer.isLiving(known.view.members().get(peer.node())));
        return peerIsKnown;
    }

    boolean holdsStarts() {
        return !peerIsKnown && isLastVoterOfTwo() && known.state.fencingEnabled();
    }

    private boolean isLastVoterOfTwo() {
        return known.layout().isLastVoterOfPair(known.self());
    }
}
