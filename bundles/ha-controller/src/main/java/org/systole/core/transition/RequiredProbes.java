package org.systole.core.transition;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * The probes that a plan omits because of {@code resource-discovery} or {@code container}. Admission lets nothing start
 * that may be active on a node, so without them the resource would wait forever.
 */
final class RequiredProbes {
    private final Plan plan;
    private final ClusterState state;
    private final Instant now;
    private final SortedSet<String> scheduled = new TreeSet<>();
    private boolean planRead;

    RequiredProbes(Plan plan, ClusterState state, Instant now) {
        this.plan = plan;
        this.state = state;
        this.now = now;
    }

    /** The probes that an action needs before it can be admitted. Each is returned only once. */
    List<Action.ResourceAction> before(Action.ResourceAction action) {
        boolean migrates = action.operation() == Action.Operation.MIGRATE_TO;
        if (!migrates && action.operation() != Action.Operation.START) {
            return List.of();
        }
        List<Action.ResourceAction> probes = new ArrayList<>();
        Predicate<NodeRecord> mayBeActive = state.mayBeActive(action.resource());
        boolean exclusive = state.facts().exclusive(action.resource());
        List<NodeId> involved = new ArrayList<>(List.of(action.node()));
        if (migrates) {
            involved.addAll(plan.placement().getOrDefault(action.instance(), new TreeSet<>()));
        }
        for (NodeRecord node : state.nodesConcerning(action.resource(), involved)) {
            boolean concerned = involved.contains(node.node())
                    || ((migrates || exclusive) && mayBeActive.test(node))
                    || node.awaitsProbeOf(action.resource());
            if (concerned && isUnprobed(node, action)) {
                state.view()
                        .primitive(action.resource())
                        .filter(primitive -> omitsProbes(primitive) && schedule(action, node.node()))
                        .ifPresent(primitive -> probes.add(probe(action, primitive, node.node())));
            }
        }
        return List.copyOf(probes);
    }

    /** A plan probes only where no history is, but a lasting failure keeps its history when a hold ends. */
    List<Action.ResourceAction> despiteHistory() {
        List<Action.ResourceAction> probes = new ArrayList<>();
        for (NodeRecord node : state.nodes().values()) {
            node.resources(Unusual.UNCONFIRMED, state.facts()).forEach((id, record) -> {
                if (node.online() && record.pending().isEmpty()) {
                    state.facts().primitive(id).ifPresent(primitive -> probes.add(probe(id, primitive, node)));
                }
            });
        }
        return List.copyOf(probes);
    }

    /** A cleanup or a restart can leave a resource unknown on a node that its scope no longer includes. */
    List<Action.ResourceAction> outsideScopes() {
        List<Action.ResourceAction> probes = new ArrayList<>();
        if (state.view().scopes().isEmpty()) {
            return List.of();
        }
        state.nodes()
                .values()
                .forEach(node -> node.resources().forEach((id, record) -> {
                    if (record.history().isEmpty() && !state.scopeOf(id).test(node.node())) {
                        Action.ResourceAction probe =
                                probe(id, state.view().primitive(id).orElseThrow(), node);
                        if (isUnprobed(node, probe) && schedule(probe, node.node())) {
                            probes.add(probe);
                        }
                    }
                }));
        return List.copyOf(probes);
    }

    private static boolean isUnprobed(NodeRecord node, Action.ResourceAction action) {
        ResourceRecord record = node.resources().get(action.resource());
        return node.online()
                && !node.certainlyInactive(action.resource())
                && (record == null
                        || (record.history().isEmpty() && record.pending().isEmpty()));
    }

    private boolean omitsProbes(Primitive primitive) {
        return primitive.container().isPresent()
                || state.view().locations().stream()
                        .anyMatch(location -> !location.discovery().equals("always"));
    }

    private boolean schedule(Action.ResourceAction action, NodeId node) {
        if (!planRead) {
            planRead = true;
            for (Plan.Step step : plan.steps()) {
                if (step.action() instanceof Action.ResourceAction planned
                        && planned.operation() == Action.Operation.PROBE) {
                    scheduled.add(planned.resource() + " " + planned.node());
                }
            }
        }
        return scheduled.add(action.resource() + " " + node);
    }

    private Action.ResourceAction probe(ResourceId id, Primitive primitive, NodeRecord node) {
        return new Action.ResourceAction(
                Action.Operation.PROBE,
                id,
                id,
                node.node(),
                Duration.ZERO,
                primitive.operation("monitor", Duration.ZERO).timeout(),
                Optional.of(node.configured(primitive, state.view(), now)));
    }

    private Action.ResourceAction probe(Action.ResourceAction action, Primitive primitive, NodeId node) {
        return new Action.ResourceAction(
                Action.Operation.PROBE,
                action.resource(),
                action.instance(),
                node,
                Duration.ZERO,
                primitive.operation("monitor", Duration.ZERO).timeout(),
                action.definition().or(() -> Optional.of(primitive.definition())));
    }
}
