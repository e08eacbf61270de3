package org.systole.core.node.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.Wait;

/**
 * The latest report of each member, received directly or through the leader. A report stays valid across elections and
 * expires by its age alone, so an election neither hides a problem nor renews old evidence. Not thread-safe.
 */
final class RecentReports {
    static final Duration MAX_AGE = Duration.ofSeconds(10);

    /** The problems that a member had {@code age} ago. Only the coordinator has waits. */
    record Report(Duration age, List<Problem> problems, List<Wait> waits) {
        Report olderBy(Duration delay) {
            return new Report(age.plus(delay), problems, waits);
        }
    }

    private record Stored(Incarnation incarnation, long createdNanos, Report report) {}

    private final SortedMap<NodeId, Stored> reports = new TreeMap<>();
    private final LongSupplier nanoTime;

    RecentReports(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Drops the reports of all other nodes, so that a node that returns has to report again. */
    void retain(Set<NodeId> members) {
        reports.keySet().retainAll(members);
    }

    /** Stores the report, unless a more recent one of this member is known. */
    void add(NodeId member, Incarnation incarnation, Report report) {
        reports.merge(
                member,
                new Stored(incarnation, nanoTime.getAsLong() - report.age().toNanos(), report),
                (known, received) -> received.createdNanos() - known.createdNanos() >= 0 ? received : known);
    }

    /** The reports of these incarnations that have not expired, with their current age. */
    SortedMap<NodeId, Report> all(Map<NodeId, Incarnation> members) {
        long now = nanoTime.getAsLong();
        SortedMap<NodeId, Report> valid = new TreeMap<>();
        reports.forEach((node, stored) -> valid.put(
                node,
                new Report(
                        Duration.ofNanos(now - stored.createdNanos()),
                        stored.report().problems(),
                        stored.report().waits())));
        valid.keySet().removeIf(node -> !reports.get(node).incarnation().equals(members.get(node)));
        valid.values().removeIf(report -> report.age().compareTo(MAX_AGE) >= 0);
        return valid;
    }
}
