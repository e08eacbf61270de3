package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.Event;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Steps of a node as a whole: where capacities count, nothing that needs some comes to a node before what leaves it has
 * freed some (Pacemaker Explained, Utilization and Placement Strategy); and a node that is to leave does so when
 * everything on it has stopped.
 */
final class NodeSteps {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Draft draft;
    private final Map<NodeId, List<Integer>> stops = new LinkedHashMap<>();

    NodeSteps(ClusterSnapshot snapshot, NodeStatuses health, Draft draft) {
        this.snapshot = snapshot;
        this.health = health;
        this.draft = draft;
    }

    /** Adds them. */
    void add(Map<ResourceActions, Steps> byWork, Collection<Integer> fencings, Probes probes) {
        byWork.values()
                .forEach(s ->
                        s.stops.forEach(step -> stops.computeIfAbsent(node(draft.action(step)), n -> new ArrayList<>())
                                .add(step)));
        boolean counts = !snapshot.configuration()
                .options()
                .get("placement-strategy", "default")
                .equals("default");
        if (counts && byWork.keySet().stream().anyMatch(NodeSteps::needs)) {
            health.nodes().stream()
                    .filter(n -> byWork.keySet().stream().anyMatch(w -> needs(w) && allowed(w, n)))
                    .forEach(n -> freed(n, byWork, probes));
        }
        Map<NodeStatus, Integer> shutdowns = new LinkedHashMap<>();
        health.nodes().stream()
                .filter(n -> n.shutdown() && n.remote() == null && n.reachable())
                .forEach(n -> shutdowns.put(n, shutdown(n, byWork.keySet())));
        shutdowns.forEach((node, last) -> {
            if (coordinates(node)) { // it leads the others' shutdown and the fencings, and goes last
                fencings.forEach(f -> draft.orderMandatory(f, last));
                shutdowns.values().forEach(s -> draft.orderMandatory(s, last));
            }
        });
    }

    /** Whether it may be on the node; in an opt-in cluster a location constraint must say so, or it runs there. */
    private boolean allowed(ResourceActions work, NodeStatus node) {
        Instance instance = work.instance;
        return snapshot.configuration().options().symmetric()
                || work.places.contains(node)
                || snapshot.configuration().locations().stream()
                        .filter(l -> l.resource().equals(instance.primitive().id())
                                || l.resource().equals(instance.top()))
                        .anyMatch(l -> !l.rules().isEmpty()
                                || l.node().equalsIgnoreCase(node.id().value()));
    }

    private static boolean needs(ResourceActions work) {
        return !work.instance.primitive().utilization().isEmpty();
    }

    private static NodeId node(Action action) {
        return action instanceof Action.ResourceAction o ? o.node() : new NodeId(((Action.Pseudo) action).node());
    }

    private void freed(NodeStatus node, Map<ResourceActions, Steps> byWork, Probes probes) {
        List<Integer> leave = new ArrayList<>();
        List<Integer> come = new ArrayList<>();
        byWork.forEach((work, steps) -> {
            if (needs(work)) {
                // A migration that this plan abandons uses room on its target too, until it is stopped.
                boolean abandoned =
                        snapshot.origin().stopsAfterProbes() && !isAssignedTo(work, node) && isMigratingTo(work, node);
                steps.stops.stream()
                        .filter(s -> abandoned || node(draft.action(s)).equals(node.id()))
                        .forEach(leave::add);
                if (isAssignedTo(work, node)) {
                    come.addAll(steps.starts);
                    steps.moves.stream().filter(this::sends).forEach(come::add);
                }
            }
        });
        ResourceId name = new ResourceId(Action.Pseudo.CAPACITY_FREED + node.id());
        int freed = draft.add(new Action.Pseudo("", name, ""));
        leave.forEach(s -> draft.orderMandatory(s, freed));
        come.forEach(s -> draft.orderOptional(freed, s));
        if (snapshot.origin().stopsAfterProbes()) {
            // What has not been probed counts as stopped, but may still use its room.
            byWork.keySet().stream()
                    .filter(work -> needs(work) && snapshot.offers(node.id(), work.instance.primitive()))
                    .flatMap(work -> probes.of(work.instance).stream())
                    .filter(probe -> node(draft.action(probe)).equals(node.id()))
                    .forEach(probe -> draft.orderOptional(probe, freed));
        }
    }

    private static boolean isAssignedTo(ResourceActions work, NodeStatus node) {
        return work.assignment.assigned() && work.assignment.node().index() == node.index();
    }

    private static boolean isMigratingTo(ResourceActions work, NodeStatus node) {
        return work.instance.active().stream()
                .anyMatch(state ->
                        state.migrationTarget().equals(Optional.of(node.id().value())));
    }

    private boolean sends(int step) {
        return draft.action(step) instanceof Action.ResourceAction o && o.operation() == Action.Operation.MIGRATE_TO;
    }

    /** What failed there and may not be stopped holds the node, but not in maintenance. */
    private int shutdown(NodeStatus node, Collection<ResourceActions> works) {
        BlockReason held = works.stream()
                .filter(w -> w.management.rule().equals("BLOCKED") && w.places.contains(node) && !node.maintenance())
                .map(w -> BlockReason.unrunnable(Event.of(w, Act.STOP)))
                .findFirst()
                .orElse(BlockReason.NONE);
        int step = draft.add(Action.ClusterAction.shutdown(node.id()), false, held, "");
        stops.getOrDefault(node.id(), List.of()).forEach(s -> draft.orderMandatory(s, step));
        return step;
    }

    private static boolean coordinates(NodeStatus node) {
        return node.report().attributes().getOrDefault("#is_dc", "").equals("true");
    }
}
