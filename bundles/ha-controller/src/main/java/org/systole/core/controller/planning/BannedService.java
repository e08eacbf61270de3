package org.systole.core.controller.planning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.state.ClusterState;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.state.ConstrainedTogether;
import org.systole.support.Booleans;

/**
 * Resources that constraints tie together, of which some are wanted but have no node, while failures ban some.
 *
 * @param down the instances without a node
 * @param retried false if {@code failure-retry} is off for the cluster, so that an attempt is only offered
 * @param nodes where the plan places each of the resources
 * @param reasons why it does that; if they change, an attempt may have another result
 */
record BannedService(
        SortedSet<ResourceId> down,
        List<FailureBan> bans,
        boolean retried,
        SortedMap<ResourceId, SortedSet<NodeId>> nodes,
        List<Plan.Reason> reasons) {
    static final String OPTION = "failure-retry";

    /** Each costs a plan. The others get their turn when these have failed again. */
    private static final int MAX_NODES = 8;

    /** The services in a plan that was made for this state, by their first configured resource. */
    static SortedMap<ResourceId, BannedService> of(Plan plan, ClusterState state) {
        List<FailureBan> bans = FailureBan.of(plan, state);
        SortedMap<ResourceId, BannedService> services = new TreeMap<>();
        List<ResourceId> down = bans.isEmpty() ? List.of() : down(plan, state);
        if (down.isEmpty()) {
            return services;
        }
        ConstrainedTogether together = ConstrainedTogether.of(state.view(), null);
        Map<ResourceId, List<FailureBan>> bansBy = byService(bans, FailureBan::resource, together);
        Map<ResourceId, List<ResourceId>> instancesBy =
                byService(plan.placement().keySet(), id -> id, together);
        Map<ResourceId, List<Plan.Reason>> reasonsBy = byService(plan.reasons(), Plan.Reason::resource, together);
        byService(down, id -> id, together).forEach((first, instances) -> {
            List<FailureBan> all = bansBy.getOrDefault(first, List.of());
            boolean retried = all.stream().anyMatch(ban -> isRetried(state, ban.resource(), false));
            List<FailureBan> usable = all.stream()
                    .filter(ban -> isRetried(state, ban.resource(), !retried))
                    .toList();
            if (!usable.isEmpty()) {
                services.put(
                        first,
                        new BannedService(
                                new TreeSet<>(instances),
                                usable,
                                retried,
                                nodesOf(instancesBy.get(first), plan, state),
                                reasonsBy.getOrDefault(first, List.of())));
            }
        });
        return services;
    }

    private static <T> Map<ResourceId, List<T>> byService(
            Iterable<T> items, Function<T, ResourceId> resource, ConstrainedTogether together) {
        Map<ResourceId, List<T>> groups = new TreeMap<>();
        for (T item : items) {
            together.representative(resource.apply(item))
                    .ifPresent(first -> groups.computeIfAbsent(first, id -> new ArrayList<>())
                            .add(item));
        }
        return groups;
    }

    /** The meta attribute overrides the cluster option. */
    private static boolean isRetried(ClusterState state, ResourceId resource, boolean asIfEnabled) {
        boolean cluster = asIfEnabled || state.options().truth(OPTION, true);
        return state.view()
                .primitive(resource)
                .filter(primitive -> Booleans.parse(primitive.meta(OPTION, ""), cluster))
                .isPresent();
    }

    /** A clone is down if no instance has a node, or if it has no primary. */
    private static List<ResourceId> down(Plan plan, ClusterState state) {
        SortedMap<ResourceId, SortedSet<NodeId>> placed =
                nodesOf(plan.placement().keySet(), plan, state);
        return plan.placement().entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .filter(instance -> state.view()
                        .primitive(instance)
                        .filter(primitive -> primitive.managed() && primitive.targetRole() != TargetRole.STOPPED)
                        .filter(primitive -> isRetried(state, instance, true))
                        .filter(primitive ->
                                placed.get(historyId(instance, state)).isEmpty()
                                        || lacksPrimary(primitive, plan, state))
                        .isPresent())
                .toList();
    }

    private static boolean lacksPrimary(Primitive primitive, Plan plan, ClusterState state) {
        return primitive.promotable()
                && primitive.targetRole() != TargetRole.UNPROMOTED
                && state.nodes().values().stream()
                        .map(node -> node.resources().get(primitive.id()))
                        .noneMatch(record -> record != null && record.known() == Known.PROMOTED)
                && plan.steps().stream()
                        .noneMatch(step -> step.action() instanceof Action.ResourceAction action
                                && action.operation() == Action.Operation.PROMOTE
                                && action.resource().equals(primitive.id()));
    }

    /** The instances of an anonymous clone are interchangeable, so they count as one resource. */
    private static SortedMap<ResourceId, SortedSet<NodeId>> nodesOf(
            Iterable<ResourceId> instances, Plan plan, ClusterState state) {
        SortedMap<ResourceId, SortedSet<NodeId>> nodes = new TreeMap<>();
        for (ResourceId instance : instances) {
            nodes.computeIfAbsent(historyId(instance, state), id -> new TreeSet<>())
                    .addAll(plan.placement().get(instance));
        }
        return nodes;
    }

    static ResourceId historyId(ResourceId instance, ClusterState state) {
        return state.view()
                .primitive(instance)
                .filter(Primitive::anonymous)
                .map(Primitive::id)
                .orElse(instance);
    }

    /**
     * The sets of bans that an attempt could clear: those of one node each, the oldest failure first, and last all of
     * them. With one node, a new failure cannot drag the running resources from node to node.
     */
    List<List<FailureBan>> candidates(ClusterState state) {
        Map<NodeId, List<FailureBan>> byNode =
                bans.stream().collect(Collectors.groupingBy(FailureBan::node, TreeMap::new, Collectors.toList()));
        List<List<FailureBan>> candidates = new ArrayList<>();
        byNode.values().stream()
                .sorted(Comparator.comparingLong(
                        (List<FailureBan> some) -> latest(some).failedAt()))
                .limit(MAX_NODES)
                .map(some -> bans.stream()
                        .filter(ban -> some.contains(ban) || isOfClone(ban, state))
                        .toList())
                .distinct()
                .forEach(candidates::add);
        if (!candidates.contains(bans)) {
            candidates.add(bans);
        }
        return candidates;
    }

    /** After a fault that hit all nodes, a clone needs all its instances back. */
    private static boolean isOfClone(FailureBan ban, ClusterState state) {
        return state.view().primitive(ban.resource()).filter(Primitive::cloned).isPresent();
    }

    static FailureBan latest(List<FailureBan> some) {
        return some.stream().max(Comparator.comparingLong(FailureBan::failedAt)).orElseThrow();
    }

    /** Where a forecast places each resource, in the form of {@link #nodes}. */
    static SortedMap<ResourceId, SortedSet<NodeId>> nodesOf(Plan forecast, ClusterState state) {
        return nodesOf(forecast.placement().keySet(), forecast, state);
    }

    /** The first resource that is down and would get a node. */
    Optional<ResourceId> recoveredBy(SortedMap<ResourceId, SortedSet<NodeId>> forecast, ClusterState state) {
        return down.stream()
                .map(instance -> historyId(instance, state))
                .filter(id -> forecast.getOrDefault(id, new TreeSet<>()).size()
                        > nodes.get(id).size())
                .min(Comparator.comparing((ResourceId id) ->
                        bans.stream().noneMatch(ban -> ban.resource().equals(id))));
    }

    /** Whether a resource that runs would have to leave its node. */
    boolean isInterruptedBy(SortedMap<ResourceId, SortedSet<NodeId>> forecast, ClusterState state) {
        return nodes.entrySet().stream()
                .anyMatch(entry -> entry.getValue().stream()
                        .filter(node -> !forecast.getOrDefault(entry.getKey(), new TreeSet<>())
                                .contains(node))
                        .map(node -> state.node(node).resources().get(entry.getKey()))
                        .anyMatch((ResourceRecord record) -> record != null && !record.certainlyInactive()));
    }
}
