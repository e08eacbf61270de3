package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.systole.api.notify.ClusterEvent;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** What happened between two plans, and so made the second one necessary. */
public final class PlanCause {
    private static final int MOST = 3;

    private PlanCause() {}

    /** In a sentence; the first few things where there were many. */
    public static String between(ClusterState before, ClusterState after) {
        List<String> causes = new ArrayList<>();
        ClusterEvents.between(before, after, Position.NONE, after.time()).stream()
                .map(event -> event.kind() == ClusterEvent.Kind.CONFIGURATION_CHANGED
                        ? "configuration " + after.version().adminEpoch() + "."
                                + after.version().epoch() + changedBy(after)
                        : event.title())
                .forEach(causes::add);
        after.nodes().values().forEach(node -> attributes(before.node(node.node()), node, causes));
        if (causes.isEmpty()) {
            return before.seeded() ? "time has passed" : "cluster startup";
        }
        int more = causes.size() - MOST;
        return String.join("; ", causes.subList(0, Math.min(MOST, causes.size())))
                + (more > 0 ? "; and " + more + " more" : "");
    }

    /** The last change is kept as user, program, time and reason. */
    private static String changedBy(ClusterState state) {
        String[] change = state.lastChange().split("\t", 4);
        String reason = change.length == 4 && !change[3].isEmpty() ? ": " + change[3] : "";
        return change.length < 2 || change[0].isEmpty() ? "" : " by " + change[0] + " with " + change[1] + reason;
    }

    private static void attributes(NodeRecord before, NodeRecord after, List<String> causes) {
        if (before.attributes() == after.attributes()) {
            return;
        }
        TreeSet<String> names = new TreeSet<>(before.attributes().keySet());
        names.addAll(after.attributes().keySet());
        names.stream()
                .filter(name -> !name.startsWith(NodeRecord.PRIVATE) && !NodeRecord.isClusters(name))
                .filter(name -> !Objects.equals(
                        before.attributes().get(name), after.attributes().get(name)))
                .forEach(name -> causes.add(name + " of " + after.node() + " is "
                        + after.attributes().getOrDefault(name, "gone")));
    }
}
