package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.core.model.Position;

/** Collects what all nodes and clients observe, and checks the safety properties of Raft against it. Thread-safe. */
final class RaftInvariants {
    private final Map<Long, Integer> leaders = new ConcurrentHashMap<>();
    private final Map<Long, String> applied = new ConcurrentHashMap<>();
    private final Map<String, Position> acknowledged = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final List<String> violations = new CopyOnWriteArrayList<>();

    void leads(int node, long term) {
        Integer other = leaders.putIfAbsent(term, node);
        if (other != null && other != node) {
            violations.add("n" + other + " and n" + node + " both led in term " + term);
        }
    }

    void applied(int node, Position position, String entry) {
        String now = entry + " at " + position;
        String before = applied.putIfAbsent(position.index(), now);
        if (before != null && !before.equals(now)) {
            violations.add("n" + node + " applied " + now + ", another node " + before);
        }
    }

    void acknowledged(String entry, Position position) {
        acknowledged.put(entry, position);
    }

    void refused(String entry) {
        refused.add(entry);
    }

    void violated(String description) {
        violations.add(description);
    }

    int acknowledgedCount() {
        return acknowledged.size();
    }

    int terms() {
        return leaders.size();
    }

    void assertNoViolation() {
        assertThat(violations).isEmpty();
    }

    /** Checks the entries of a node that has caught up. */
    void assertComplete(List<String> entries) {
        assertNoViolation();
        Set<String> distinct = Set.copyOf(entries);
        assertThat(entries).as("each entry once").hasSameSizeAs(distinct);
        assertThat(acknowledged.keySet().stream().filter(entry -> !distinct.contains(entry)))
                .as("acknowledged, but lost")
                .isEmpty();
        assertThat(refused).as("refused, but applied").noneMatch(distinct::contains);
        acknowledged.forEach(
                (entry, position) -> assertThat(applied.get(position.index())).isEqualTo(entry + " at " + position));
    }
}
