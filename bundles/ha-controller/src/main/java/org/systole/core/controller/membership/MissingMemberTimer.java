package org.systole.core.controller.membership;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/**
 * Measures how long the members that the Raft log records as online have been missing from the view. The coordinator
 * does not declare them lost during maintenance or a cold start, but the status must not show them as online.
 */
public final class MissingMemberTimer {
    /** A view and the entry for the same join or drain reach a node at slightly different times. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private final Knowledge known;
    private ClusterState seenState;
    private View seenView;
    private final SortedMap<NodeId, Long> missingSinceMillis = new TreeMap<>();

    public MissingMemberTimer(Knowledge known) {
        this.known = known;
    }

    @SuppressWarnings("ReferenceEquality")
    public // comparing the contents would cost more than the update
    void update() {
        if (known.state == seenState && known.view == seenView) {
            return;
        }
        seenState = known.state;
        seenView = known.view;
        missingSinceMillis.keySet().removeIf(node -> !isMissing(known.state.node(node)));
        for (NodeRecord record : known.state.nodes().values()) {
            if (isMissing(record)) {
                missingSinceMillis.putIfAbsent(record.node(), known.nowMillis);
            }
        }
    }

    public boolean hasExpired() {
        return missingSinceMillis.values().stream()
                .anyMatch(since -> known.nowMillis - since >= GRACE_PERIOD.toMillis());
    }

    private boolean isMissing(NodeRecord record) {
        return record.online() && !known.view.members().containsKey(record.node());
    }
}
