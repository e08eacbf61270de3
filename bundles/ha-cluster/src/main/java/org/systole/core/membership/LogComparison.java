package org.systole.core.membership;

import org.systole.core.transport.protocol.MemberAddress;

/** Compares this node's Raft log with the one that another node describes. Called for each passport that arrives. */
public interface LogComparison {
    enum Result {
        /** The two nodes may share a view. */
        COMPATIBLE,
        /** The sender stays out of the view, but must get to see this node's passport. */
        WON,
        /** This node is about to exit. If it joined the sender's view first, it would be fenced for leaving. */
        LOST
    }

    Result compare(MemberAddress sender, Passport shown);
}
