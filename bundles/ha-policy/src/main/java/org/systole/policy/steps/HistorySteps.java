package org.systole.policy.steps;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.FailCounts;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * What is forgotten: failures that have expired or were those of another definition (Pacemaker
 * Explained, Resource Operations, Handling Resource Failure), and the histories of resources that are not configured
 * any more or are another agent's now (Cluster Options, stop-removed-resources).
 */
final class HistorySteps {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses health;
    private final Draft draft;
    private final Map<NodeId, Integer> fencings;
    private final Set<String> forgiven = new LinkedHashSet<>();
    private final Set<ResourceId> replaced = new LinkedHashSet<>();
    /** The nodes that count failures of anything. */
    private final List<NodeStatus> counting;

    HistorySteps(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Draft draft,
            Map<NodeId, Integer> fencings) {
        this.snapshot = snapshot;
        this.instances = instances;
        this.health = health;
        this.draft = draft;
        this.fencings = fencings;
        this.counting = health.nodes().stream()
                .filter(n -> FailCounts.any(n.report().transientAttributes()))
                .toList();
    }

    /** Adds them. */
    void add(Map<ResourceActions, Steps> byWork) {
        byWork.forEach((work, steps) -> {
            if (!work.instance.orphan()) {
                failures(work);
                otherAgents(work, steps);
            } else if (removes() && work.managed() && !work.instance.primitive().anonymous()) {
                removed(work.instance.name().value(), work.instance.states(), steps);
            }
        });
        if (removes()) {
            instances.remains().forEach((name, states) -> removed(name, states, new Steps()));
        }
        health.locks().expired().forEach(this::unlock);
    }

    /** What waited for a node that was shut down, and has waited for too long. */
    private void unlock(String resource, NodeId node) {
        ResourceId id = new ResourceId(resource);
        draft.add(new Action.ClusterAction(Action.ClusterAction.Task.UNLOCK, id, id, node));
    }

    private boolean removes() {
        ClusterOptions options = snapshot.configuration().options();
        return options.stopOrphans() && !options.maintenance();
    }

    private void failures(ResourceActions work) {
        Instance instance = work.instance;
        for (NodeStatus node : counting) {
            FailCounts counts = FailCounts.of(
                    node.report().transientAttributes(),
                    instance.name().value(),
                    instance.primitive().anonymous());
            if (counts.count() == 0) {
                continue;
            }
            boolean old = counts.expired(instance.primitive(), snapshot.now());
            boolean over = old
                    ? counts.forgotten(instance, node.id(), snapshot.now())
                    : work.managed() && node.minded() && changed(work, node);
            if (present(node) && over && forgiven.add(instance.name() + " " + node.id())) {
                ResourceId name = new ResourceId(counts.name());
                int forget = forget(name, instance.primitive().anonymous() ? name : instance.id(), node.id());
                fencing(instance).ifPresent(f -> draft.orderMandatory(f, forget));
            }
        }
    }

    /** The fencing of what the instance connects to, after which the connection is as if it had never failed. */
    private Optional<Integer> fencing(Instance connection) {
        boolean connects = connection.primitive().connection();
        return Optional.ofNullable(
                connects ? fencings.get(new NodeId(connection.id().value())) : null);
    }

    /** A node that is about to leave forgets everything anyway. */
    private static boolean present(NodeStatus node) {
        return node.reachable() && !node.shutdown();
    }

    /** Whether it runs there with other parameters than those configured now, or failed with others. */
    private boolean changed(ResourceActions work, NodeStatus node) {
        ResourceState state = work.instance.on(node.id()).orElse(null);
        return state != null
                && (state.otherAgent(work.instance.primitive())
                        || Definitions.outdated(work.instance, node, snapshot)
                        || state.active() && state.entries().stream().anyMatch(e -> changed(work, node, e)));
    }

    private boolean changed(ResourceActions work, NodeStatus node, HistoryEntry entry) {
        boolean counts = entry.operation().equals("start") || entry.operation().equals("monitor");
        // The last result of a removed or postponed monitor stays, and must not keep failures from being counted.
        boolean superseded = snapshot.origin().nodesScheduleMonitors() && entry.recurring() && entry.asExpected();
        return counts
                && !superseded
                && !entry.pending()
                && !entry.digest().isEmpty()
                && Definitions.compare(work.instance.primitive(), entry, node, snapshot) != Definitions.SAME;
    }

    private int forget(ResourceId name, ResourceId instance, NodeId node) {
        return draft.add(new Action.ClusterAction(Action.ClusterAction.Task.FORGET_FAILURES, name, instance, node));
    }

    /** Where another agent ran it, its history goes before it starts. */
    private void otherAgents(ResourceActions work, Steps steps) {
        for (ResourceState state : work.managed() ? ofOtherAgents(work.instance) : List.<ResourceState>of()) {
            if (present(health.node(state.node()))) {
                int delete = delete(state);
                steps.stops.forEach(s -> draft.orderMandatory(s, delete));
                steps.starts.forEach(s -> draft.orderMandatory(delete, s));
            }
        }
    }

    /** Of copies that are all alike the first stands for what nodes know of any. */
    private List<ResourceState> ofOtherAgents(Instance instance) {
        if (!instance.primitive().anonymous() || !replaced.add(instance.name())) {
            return instance.ofOtherAgents();
        }
        return instances.states(instance.name()).stream()
                .filter(t -> t.otherAgent(instance.primitive()))
                .toList();
    }

    /** Of what is not configured any more nothing is left once it has stopped. */
    private void removed(String name, List<ResourceState> states, Steps steps) {
        ResourceId id = new ResourceId(name);
        for (NodeStatus node : health.nodes()) {
            int count = FailCounts.of(node.report().transientAttributes(), name, false)
                    .count();
            if (node.reachable() && count > 0) {
                int forget = forget(id, id, node.id());
                steps.stops.forEach(s -> draft.orderMandatory(forget, s));
            }
        }
        for (ResourceState state : states) {
            NodeStatus node = health.node(state.node());
            if (node.reachable() && node.minded()) {
                int delete = delete(state);
                steps.stops.forEach(s -> draft.orderMandatory(s, delete));
            }
        }
    }

    private int delete(ResourceState state) {
        ResourceId id = new ResourceId(state.id());
        return draft.add(
                new Action.ResourceAction(Action.Operation.DELETE, id, id, state.node(), Duration.ZERO, Duration.ZERO));
    }
}
