package org.systole.core.node.health;

import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;

/** For how many rounds each member has not reported to the leader. Not thread-safe. */
final class ReportAges {
    private final SortedMap<NodeId, Integer> rounds = new TreeMap<>();

    void nextRound(Set<NodeId> expected) {
        rounds.keySet().retainAll(expected);
        expected.forEach(member -> rounds.merge(member, 1, Integer::sum));
    }

    void reported(NodeId member) {
        rounds.put(member, 0);
    }

    /** The members that have reported neither in this round nor in the one before. */
    SortedSet<NodeId> silent() {
        SortedSet<NodeId> silent = new TreeSet<>(rounds.keySet());
        silent.removeIf(member -> rounds.get(member) < 2);
        return silent;
    }
}
