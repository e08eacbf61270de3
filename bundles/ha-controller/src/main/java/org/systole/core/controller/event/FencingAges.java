package org.systole.core.controller.event;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.state.Fencing;
import org.systole.core.state.operation.IntentId;

/**
 * How long ago each fencing attempt ended, on this node's monotonic clock. Cluster time cannot measure a wait for a
 * device, because it jumps when the clocks agree again after an outage.
 */
public final class FencingAges {
    private final Knowledge known;
    private List<Fencing> seen = List.of();
    private SortedMap<IntentId, Long> endedAtMillis = new TreeMap<>();

    FencingAges(Knowledge known) {
        this.known = known;
    }

    /** Cluster time only dates an attempt when this node learns of its end. */
    @SuppressWarnings("ReferenceEquality") // an unchanged history is the same object
    public void update() {
        if (seen != known.state.fencingHistory()) {
            seen = known.state.fencingHistory();
            SortedMap<IntentId, Long> before = endedAtMillis;
            long at = known.at();
            endedAtMillis = new TreeMap<>();
            for (Fencing attempt : seen) {
                long estimate = known.nowMillis - 1000 * Math.max(0, at - attempt.ended());
                endedAtMillis.put(attempt.id(), before.getOrDefault(attempt.id(), estimate));
            }
        }
    }

    /** Takes an attempt of the current history. The result can be up to a second too long. */
    public long millisSince(Fencing attempt) {
        update();
        return known.nowMillis - endedAtMillis.get(attempt.id());
    }
}
