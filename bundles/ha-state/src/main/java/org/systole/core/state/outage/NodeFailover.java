package org.systole.core.state.outage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.OutageRecord.Phase;

/** The outages that one loss or fencing of a node has caused. Times are cluster time in milliseconds. */
public record NodeFailover(String node, List<OutageRecord> outages) {
    public NodeFailover {
        outages = List.copyOf(outages);
    }

    /** All that the history has, oldest first. */
    public static List<NodeFailover> in(OutageHistory history) {
        Map<String, List<OutageRecord>> groups = new LinkedHashMap<>();
        for (OutageRecord outage : history.all()) {
            // A planned outage can be prolonged by the loss of another node than the one that the service has left.
            boolean ofItsNode = outage.detail().startsWith(outage.node() + " ");
            if (ofItsNode && (outage.cause() == Cause.NODE_LOST || outage.cause() == Cause.FENCED)) {
                // One entry gives these phases to all services of the node.
                long at = outage.phases()
                        .getOrDefault(Phase.FENCED, outage.phases().getOrDefault(Phase.DETECTED, outage.began()));
                groups.computeIfAbsent(outage.node() + " " + at, key -> new ArrayList<>())
                        .add(outage);
            }
        }
        return groups.values().stream()
                .map(outages -> new NodeFailover(outages.get(0).node(), outages))
                .toList();
    }

    /** The node's last sign of life. */
    public long began() {
        return outages.get(0).began();
    }

    /** When the first service reached the phase. */
    public OptionalLong reached(Phase phase) {
        return outages.stream()
                .filter(outage -> outage.phases().containsKey(phase))
                .mapToLong(outage -> outage.phases().get(phase))
                .min();
    }

    /** When the last outage ended; empty while one is open. */
    public OptionalLong ended() {
        return outages.stream().anyMatch(OutageRecord::isOpen)
                ? OptionalLong.empty()
                : outages.stream().mapToLong(OutageRecord::ended).max();
    }
}
