package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;

/**
 * Bounds the coordinator's waits for members that are in the view but make no progress. A member that misses its
 * deadline by {@code cluster-delay} is lost.
 *
 * <p>A stall of the whole log makes every member look late. So the coordinator first commits an entry, and the member
 * is lost only if it is still late {@link #GRACE_MILLIS} after that.
 */
final class MemberDeadlines {
    static final long GRACE_MILLIS = 10_000;

    private static final long CHECK_MILLIS = 1000;

    /** A longer gap between two checks is a pause of this node, which no member has to answer for. */
    private static final long MAX_GAP_MILLIS = 2000;

    private final Knowledge known;
    private final SortedMap<NodeId, MemberWait> waits = new TreeMap<>();
    private final SortedMap<NodeId, Long> sinceCommitMillis = new TreeMap<>();
    private final SortedSet<NodeId> committing = new TreeSet<>();
    private SortedSet<NodeId> behind = new TreeSet<>();
    private long checkedAt;

    MemberDeadlines(Knowledge known) {
        this.known = known;
    }

    /** Each coordinator counts from zero. */
    void reset() {
        waits.clear();
        sinceCommitMillis.clear();
        behind = new TreeSet<>();
    }

    /** These members do not keep up with the log. */
    void behind(SortedSet<NodeId> members) {
        behind = members;
    }

    /** Advances the timers, and returns the members that are lost now, with the reason. */
    SortedMap<NodeId, String> check() {
        SortedMap<NodeId, String> lost = new TreeMap<>();
        long elapsed = Math.min(known.nowMillis - checkedAt, MAX_GAP_MILLIS);
        if (elapsed < CHECK_MILLIS) {
            return lost;
        }
        checkedAt = known.nowMillis;
        waits.entrySet().removeIf(wait -> !isMember(wait.getKey(), wait.getValue()));
        sinceCommitMillis.keySet().retainAll(waits.keySet());
        sinceCommitMillis.replaceAll((node, millis) -> millis + elapsed);
        known.view.members().forEach((node, present) -> {
            NodeRecord record = known.state.node(node);
            if (record.online()) {
                MemberWait wait = waits.computeIfAbsent(node, name -> new MemberWait(record));
                wait.advance(known.state, record, inactivity(record, present), elapsed);
                if (isLost(record, wait)) {
                    lost.put(node, wait.reason());
                }
            }
        });
        return lost;
    }

    private boolean isMember(NodeId node, MemberWait wait) {
        return known.view.members().containsKey(node) && wait.isFor(known.state.node(node));
    }

    private Optional<String> inactivity(NodeRecord record, Incarnation present) {
        if (!record.isLiving(present)) {
            return Optional.of("runs with an older incarnation than the Raft log has recorded");
        }
        if (record.agents().isEmpty()) {
            return Optional.of("has not reported its agents");
        }
        return behind.contains(record.node()) ? Optional.of("does not keep up with the Raft log") : Optional.empty();
    }

    private boolean isLost(NodeRecord record, MemberWait wait) {
        NodeId node = record.node();
        long remaining = known.state.options().clusterDelay().toMillis() - wait.lateMillis();
        if (remaining > GRACE_MILLIS || !canFence(record)) {
            sinceCommitMillis.remove(node);
            return false;
        }
        if (!sinceCommitMillis.containsKey(node)) {
            commitBarrier(node);
            return false;
        }
        return remaining <= 0 && sinceCommitMillis.get(node) >= GRACE_MILLIS;
    }

    /** Without fencing, a lost member's resources would start elsewhere although it evidently still runs. */
    private boolean canFence(NodeRecord record) {
        return known.state.fencingEnabled() && !known.inMaintenance() && !record.witness();
    }

    private void commitBarrier(NodeId node) {
        if (committing.add(node)) {
            known.submit(new Entry.Barrier(known.leadership.term(), known.self(), known.at()), answer -> {
                committing.remove(node);
                if (answer.how() == Event.Submission.How.ACCEPTED) {
                    sinceCommitMillis.put(node, 0L);
                }
            });
        }
    }

    /** The members that are late, and what will happen to them. */
    List<String> problems() {
        return waits.entrySet().stream()
                .filter(wait ->
                        behind.contains(wait.getKey()) || wait.getValue().lateMillis() >= GRACE_MILLIS)
                .filter(wait -> wait.getValue().lateMillis() > 0)
                .map(wait -> wait.getKey() + " " + wait.getValue().reason() + "; "
                        + (canFence(known.state.node(wait.getKey()))
                                ? "it will be fenced if that lasts for cluster-delay"
                                : "check its log file, its network and its load, or restart Systole there"))
                .toList();
    }
}
