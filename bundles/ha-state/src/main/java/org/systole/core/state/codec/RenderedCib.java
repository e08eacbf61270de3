package org.systole.core.state.codec;

import org.systole.cib.Element;
import org.systole.core.state.ClusterState;

/** Renders one state after the other, and of each only what is not as in the one before. Of one thread at a time. */
public final class RenderedCib {
    private ClusterState state;
    private Element rendered;

    /** The same as {@link CibRendering#cib} gives. */
    public Element of(ClusterState now, boolean haveQuorum) {
        // A node that is alone sees to what is on it, and nobody will receive what it was sending.
        ClusterState seen = haveQuorum ? SentCopies.withSenders(now) : now;
        rendered = CibRendering.again(seen, haveQuorum, state, rendered);
        state = seen;
        return rendered;
    }
}
