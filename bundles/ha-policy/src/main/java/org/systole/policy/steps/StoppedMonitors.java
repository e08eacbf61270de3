package org.systole.policy.steps;

import java.util.List;
import java.util.Map;
import org.systole.cib.view.resource.Operation;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Recurring monitors with {@code role=Stopped}: they watch on every node on which a resource should not run that it
 * does not (Pacemaker Explained, Resource Operations, Monitoring Resources When Administration is Disabled and
 * Monitoring Resources for Failure). Nodes begin and end them by themselves.
 */
final class StoppedMonitors {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Draft draft;

    StoppedMonitors(ClusterSnapshot snapshot, NodeStatuses health, Draft draft) {
        this.snapshot = snapshot;
        this.health = health;
        this.draft = draft;
    }

    /** Adds those that are missing, and the ends of those on nodes where it is going to run. */
    void add(Map<ResourceActions, Steps> byWork, Probes probes) {
        if (!snapshot.configuration().watchingStopped()) {
            return;
        }
        byWork.forEach((work, steps) -> {
            boolean silent = work.management.maintenance()
                    || snapshot.lacksSecret(work.instance.primitive())
                    || work.instance.orphan()
                    || work.instance.primitive().cloned()
                    || work.instance.inside() != null;
            for (Operation operation :
                    silent ? List.<Operation>of() : work.instance.primitive().recurring()) {
                if (operation.whileStopped()) {
                    health.nodes().stream()
                            .filter(n -> n.remote() == null && n.reachable())
                            .forEach(n -> watch(work, steps, probes, n, operation));
                }
            }
        });
    }

    private void watch(ResourceActions work, Steps steps, Probes probes, NodeStatus node, Operation operation) {
        boolean watched = watched(work, node, operation);
        boolean home = work.assignment.assigned() && work.assignment.node().index() == node.index() && work.willRun();
        boolean leaves = work.places.contains(node) && work.managed();
        boolean missing = !watched && !Monitors.postponed(operation, snapshot);
        if (home && watched && !leaves) {
            int cancel = step(work, node, operation, Action.Operation.CANCEL);
            steps.starts.forEach(s -> draft.orderMandatory(cancel, s));
        } else if (!home && (leaves || missing && !work.places.contains(node))) {
            int step = step(work, node, operation, Action.Operation.MONITOR);
            steps.stops.stream().filter(s -> on(s, node)).forEach(s -> draft.orderMandatory(s, step));
            if (work.managed()) {
                probes.of(work.instance).stream().filter(p -> on(p, node)).forEach(p -> draft.orderMandatory(p, step));
            }
        }
    }

    private static boolean watched(ResourceActions work, NodeStatus node, Operation operation) {
        List<HistoryEntry> entries =
                work.instance.on(node.id()).map(ResourceState::entries).orElse(List.of());
        return entries.stream()
                .anyMatch(e ->
                        e.operation().equals("monitor") && e.interval().equals(operation.interval()) && !e.cancelled());
    }

    private int step(ResourceActions work, NodeStatus node, Operation operation, Action.Operation kind) {
        return draft.add(new Action.ResourceAction(
                kind,
                OwnSteps.name(work.instance, node),
                work.instance.id(),
                node.id(),
                operation.interval(),
                operation.timeout()));
    }

    private boolean on(int step, NodeStatus node) {
        return draft.action(step) instanceof Action.ResourceAction o && o.node().equals(node.id());
    }
}
