package org.systole.core.node.health;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * How far this node's state is behind the leader's, in time. A member can make {@linkplain MemberProgress progress}
 * and still fall further behind. The member measures this itself, so an election does not reset it. Not thread-safe.
 */
final class ReplicationLag {
    static final Duration LIMIT = Duration.ofSeconds(10);

    /** When a leader first reported each index that this node has not applied yet. */
    private final NavigableMap<Long, Long> reportedNanos = new TreeMap<>();

    /** Records the index that the leader has applied. It can decrease when a lost majority is given up. */
    void leaderApplied(long index, long nowNanos) {
        reportedNanos.tailMap(index, false).clear();
        reportedNanos.putIfAbsent(index, nowNanos);
    }

    /** Whether this node lacks an entry that the leader had applied {@link #LIMIT} ago. */
    boolean exceedsLimit(long appliedIndex, long nowNanos) {
        reportedNanos.headMap(appliedIndex, true).clear();
        Map.Entry<Long, Long> oldest = reportedNanos.firstEntry();
        return oldest != null && nowNanos - oldest.getValue() >= LIMIT.toNanos();
    }
}
