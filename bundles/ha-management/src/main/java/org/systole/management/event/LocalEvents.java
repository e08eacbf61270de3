package org.systole.management.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.core.console.ClusterView;
import org.systole.core.model.EventJournal.Event;
import org.systole.core.model.EventType;
import org.systole.core.model.Problem;

/** Finds the events that no entry can record, because they are this node's own findings. */
final class LocalEvents {
    private final long at;
    private final List<Event> found = new ArrayList<>();

    private LocalEvents(long at) {
        this.at = at;
    }

    /** Quorum first, then the problems, and last the health that results. */
    static List<Event> between(ClusterView before, ClusterView after) {
        LocalEvents events = new LocalEvents(after.taken());
        if (before.quorate() && !after.quorate()) {
            events.add(EventType.CLUSTER_QUORUM_LOST, "", "This node has no quorum: no resources will be started");
        } else if (!before.quorate() && after.quorate()) {
            events.add(EventType.CLUSTER_QUORUM_REGAINED, "", "This node has quorum");
        }
        if (!before.health().equals(after.health())) {
            events.problems(EventType.CLUSTER_PROBLEM_CLEARED, "No longer a problem: ", before, after);
            events.problems(EventType.CLUSTER_PROBLEM_RAISED, "New problem: ", after, before);
            events.health(before, after);
        }
        return events.found;
    }

    /** A problem whose text changes, or that is acknowledged, stays the same problem. */
    private void problems(EventType type, String prefix, ClusterView with, ClusterView without) {
        Set<String> known = without.health().all().map(Problem::id).collect(Collectors.toSet());
        with.health()
                .all()
                .filter(problem -> known.add(problem.id()))
                .forEach(problem -> add(type, problem.subject(), prefix + problem.cause()));
    }

    private void health(ClusterView before, ClusterView after) {
        if (before.health().code() != after.health().code()) {
            String cause =
                    after.problems().stream().findFirst().map(": "::concat).orElse("");
            add(
                    EventType.CLUSTER_HEALTH_CHANGED,
                    "",
                    "The health changed from " + before.healthStatus() + " to " + after.healthStatus() + cause);
        }
    }

    private void add(EventType type, String object, String message) {
        found.add(new Event(at, type, object, "", message + "."));
    }
}
