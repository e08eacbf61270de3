package org.systole.core.controller.membership;

import java.util.Optional;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeVote;

/** This node's vote in two-node mode: whether the node may take over, and the handover when it shuts down. */
public final class OwnVote {
    static final long HANDOVER_MILLIS = 10_000;
    private static final long RETRY_MILLIS = 500;

    private final Knowledge known;
    private Optional<Incarnation> entitled = Optional.empty();
    private boolean released;
    private long handoverEnds;
    private long notBefore = Long.MIN_VALUE;

    public OwnVote(Knowledge known) {
        this.known = known;
    }

    /** Whether this process has been a working voter, so that its log has every acknowledged change. */
    public boolean mayTakeOver() {
        return entitled.filter(known.incarnation::equals).isPresent();
    }

    /** The node may take over again only after it has had quorum again. */
    public void revoke() {
        entitled = Optional.empty();
    }

    /**
     * Follows the state. The attribute is written after this incarnation has joined, and so after any removal of its
     * vote that an earlier incarnation allowed: a node that sees the attribute has also seen that removal.
     *
     * @param confirmed whether the cluster has confirmed this node's membership since it was last paused
     */
    public void update(boolean confirmed) {
        NodeRecord me = known.me();
        if (released || !me.mayFence(known.incarnation) || !known.layout().isVoter(known.self())) {
            revoke();
        } else if (!TwoNodeVote.isHeld(me)) {
            publish(TwoNodeVote.held(known.incarnation));
        } else if (confirmed && known.quorate()) {
            entitled = Optional.of(known.incarnation);
        }
    }

    /** Releases the vote of a node that is about to exit. Returns false while it must wait for the handover. */
    public boolean handOver() {
        revoke();
        if (!released) {
            released = true;
            handoverEnds = known.nowMillis + HANDOVER_MILLIS;
        }
        boolean peerStays = known.seesPeer() && known.peer().online() && !TwoNodeVote.isReleased(known.peer());
        boolean recorded = TwoNodeVote.isReleased(known.me());
        if (!peerStays || (recorded && !known.layout().isVoter(known.self()))) {
            return true;
        }
        if (known.nowMillis >= handoverEnds) {
            known.warn("SY-1141 this node exits although " + known.peer().node() + " has not taken over its vote");
            return true;
        }
        if (!recorded) {
            publish(TwoNodeVote.released(known.incarnation));
        }
        return false;
    }

    private void publish(String value) {
        if (known.quorate() && known.nowMillis >= notBefore) {
            notBefore = Long.MAX_VALUE;
            known.submit(
                    new Entry.SetAttribute(known.self(), TwoNodeVote.ATTRIBUTE, Optional.of(value), known.at()),
                    result -> notBefore = known.nowMillis + RETRY_MILLIS);
        }
    }
}
