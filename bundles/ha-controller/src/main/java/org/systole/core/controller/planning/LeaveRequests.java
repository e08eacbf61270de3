package org.systole.core.controller.planning;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Who has asked to leave, and whether it is time to act on it. Somebody who ends a whole site ends one node after the
 * other; so each node goes on as before until the others have had time to ask as well. Else services would move to
 * nodes that are about to end, too. It costs nothing but this time: what runs, runs on meanwhile.
 */
public final class LeaveRequests {
    /** Who ends a site does so within a second, and it takes a moment until that is in the log. */
    public static final Duration TOGETHER = Duration.ofSeconds(2);

    private final Knowledge known;
    /** Since when each is known to have asked; one whose time has come stays due until it has left. */
    private final SortedMap<NodeId, Long> asked = new TreeMap<>();

    private final SortedSet<NodeId> due = new TreeSet<>();
    /** Since when this node is the last to leave. */
    private long lastSince = -1;

    private ClusterState seen;
    private long seenAt;

    LeaveRequests(Knowledge known) {
        this.known = known;
    }

    /** The nodes that have asked, but too lately to act on it. */
    SortedSet<NodeId> early() {
        look();
        SortedSet<NodeId> early = new TreeSet<>(asked.keySet());
        early.removeAll(due);
        return Collections.unmodifiableSortedSet(early);
    }

    /**
     * Whether the node may go as soon as it runs nothing. The leader goes last, so that the others' leaving can still
     * be committed.
     */
    public boolean isTurn(NodeId node) {
        look();
        return due.contains(node) && (!node.equals(known.self()) || isLast());
    }

    /**
     * Whether nothing is left to do for the leader: where nobody stays who would go on with it, it first sees that lost
     * nodes are fenced. Else the next start would begin with that, while they are booting. The plan would have it wait
     * for every fencing; but then no leader could be restarted while a fencing device is broken.
     */
    private boolean isLast() {
        List<NodeRecord> others = known.state.nodes().values().stream()
                .filter(n -> !n.node().equals(known.self()))
                .toList();
        if (others.stream().anyMatch(n -> n.online() && n.draining())) {
            lastSince = -1;
            return false;
        }
        lastSince = lastSince < 0 ? known.nowMillis : lastSince;
        boolean waited = known.nowMillis - lastSince
                >= known.settings.leaveTogether().dividedBy(2).toMillis();
        return waited
                || others.stream().anyMatch(n -> n.online() && !n.witness())
                || others.stream().noneMatch(n -> n.life() == Life.UNCLEAN);
    }

    private void look() {
        if (seen == known.state && (asked.isEmpty() || seenAt == known.nowMillis)) {
            return;
        }
        seen = known.state;
        seenAt = known.nowMillis;
        SortedSet<NodeId> leaving = new TreeSet<>();
        boolean all = true;
        for (NodeRecord node : known.state.nodes().values()) {
            if (node.online() && node.draining()) {
                leaving.add(node.node());
            } else if (all && node.online() && !node.witness()) {
                all = false;
            }
        }
        asked.keySet().retainAll(leaving);
        due.retainAll(leaving);
        leaving.forEach(node -> asked.computeIfAbsent(node, n -> known.nowMillis - age(n)));
        long newest = asked.values().stream().mapToLong(Long::longValue).max().orElse(0);
        if (all || known.nowMillis - newest >= TOGETHER.toMillis()) {
            due.addAll(leaving);
        }
    }

    /** How long ago it asked, as far as a new leader can tell by cluster time. */
    private long age(NodeId node) {
        String since = known.state.node(node).attributes().getOrDefault(NodeRecord.SHUTDOWN, "");
        boolean old = since.matches("\\d{1,15}") && known.at() - Long.parseLong(since) > TOGETHER.toSeconds();
        return old ? TOGETHER.toMillis() : 0;
    }
}
