package org.systole.core.state;

import java.util.Optional;
import org.systole.core.model.Incarnation;

/** The transient attribute by which a node of a pair holds or releases its vote. Only the node itself writes it. */
public final class TwoNodeVote {
    public static final String ATTRIBUTE = "#two-node-vote";

    private TwoNodeVote() {}

    /** Says that this incarnation may take over if it loses its peer. */
    public static String held(Incarnation incarnation) {
        return "held by " + incarnation;
    }

    /** Says that this incarnation will never take over, so the peer may remove its vote. */
    public static String released(Incarnation incarnation) {
        return "released by " + incarnation;
    }

    public static boolean isHeld(NodeRecord node) {
        return hasValue(node, node.incarnation().map(TwoNodeVote::held));
    }

    public static boolean isReleased(NodeRecord node) {
        return hasValue(node, node.incarnation().map(TwoNodeVote::released));
    }

    private static boolean hasValue(NodeRecord node, Optional<String> value) {
        return value.isPresent() && value.get().equals(node.attributes().get(ATTRIBUTE));
    }
}
