package org.systole.core.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;

/**
 * What {@code OutageRecorder} remembers between entries, apart from the records. Times are in milliseconds.
 *
 * @param term the term of the newest stamp
 * @param clockOffset by how much the cluster time of that term's leader is ahead of its monotonic clock
 * @param plannedAt when an operator last changed the configuration, or a node joined
 * @param unplanned how many unplanned outages were detected since then, and are still open
 * @param disturbed when a resource last failed on a node, or an attribute of it changed, since then
 * @param deleted the deleted services whose records are kept, oldest first
 * @param shutdown whether operators have ended the quorum
 */
public record OutageContext(
        long term,
        long clockOffset,
        long plannedAt,
        int unplanned,
        SortedMap<NodeId, Long> disturbed,
        List<String> deleted,
        ClusterShutdown shutdown) {
    public static final OutageContext INITIAL =
            new OutageContext(-1, 0, 0, 0, new TreeMap<>(), List.of(), ClusterShutdown.NONE);

    public OutageContext {
        disturbed = Collections.unmodifiableSortedMap(new TreeMap<>(disturbed));
        deleted = List.copyOf(deleted);
    }

    public OutageContext withClock(long newTerm, long offset) {
        return new OutageContext(newTerm, offset, plannedAt, unplanned, disturbed, deleted, shutdown);
    }

    public OutageContext afterClockStep(long step) {
        SortedMap<NodeId, Long> moved = new TreeMap<>(disturbed);
        moved.replaceAll((node, at) -> at + step);
        return new OutageContext(term, clockOffset + step, plannedAt + step, unplanned, moved, deleted, shutdown);
    }

    public OutageContext afterPlannedChange(long now) {
        return new OutageContext(term, clockOffset, now, 0, new TreeMap<>(), deleted, shutdown);
    }

    public OutageContext withUnplanned(int added) {
        return added == 0
                ? this
                : new OutageContext(
                        term, clockOffset, plannedAt, Math.max(0, unplanned + added), disturbed, deleted, shutdown);
    }

    public OutageContext withDisturbance(NodeId node, long now) {
        SortedMap<NodeId, Long> all = new TreeMap<>(disturbed);
        all.put(node, now);
        return new OutageContext(term, clockOffset, plannedAt, unplanned, all, deleted, shutdown);
    }

    public OutageContext withShutdown(ClusterShutdown now) {
        return now == shutdown
                ? this
                : new OutageContext(term, clockOffset, plannedAt, unplanned, disturbed, deleted, now);
    }

    public OutageContext withDeleted(String service, boolean isDeleted) {
        if (deleted.contains(service) == isDeleted) {
            return this;
        }
        List<String> all = new ArrayList<>(deleted);
        if (!all.remove(service)) {
            all.add(service);
        }
        return new OutageContext(term, clockOffset, plannedAt, unplanned, disturbed, all, shutdown);
    }
}
