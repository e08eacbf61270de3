package org.systole.core.state;

/**
 * Whether nodes that were shut down one by one have ended the quorum. The remaining nodes cannot record their own
 * shutdown, so the log learns only after the restart that their services have stopped.
 */
public enum ClusterShutdown {
    NONE,
    /** A shutdown has left too few voters. */
    QUORUM_ENDED,
    /** The first coordinator since then leads. */
    RESTARTED;

    /** Takes an accepted entry, and the state after it. */
    public ClusterShutdown after(Entry entry, ClusterState state) {
        if (entry instanceof Entry.Drained drained
                && !state.isWorker(drained.node())
                && !state.layout().keepsQuorumAfterShutdowns()) {
            return QUORUM_ENDED;
        }
        if (entry instanceof Entry.Barrier) {
            return this == QUORUM_ENDED ? RESTARTED : NONE;
        }
        // Under the same coordinator, the quorum was not lost after all.
        return entry instanceof Entry.Joined && this == QUORUM_ENDED ? NONE : this;
    }
}
