package org.systole.core.controller.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Joins what a forecast has executed of its plans into one plan. */
final class StepRecorder {
    private final List<Plan.Step> executed = new ArrayList<>();

    /** The steps of all plans so far, by what an intent says of them. */
    private final Map<List<Object>, Plan.Step> planned = new LinkedHashMap<>();

    private Plan latest = new Plan(List.of(), new TreeMap<>(), List.of(), List.of());

    private int beforeLatest;

    /** The instances for which some plan has found no room. */
    private final Set<ResourceId> withoutRoom = new TreeSet<>();

    void planned(Plan plan) {
        latest = plan;
        beforeLatest = executed.size();
        plan.reasons().stream()
                .filter(reason -> reason.rule().equals("UTILIZATION"))
                .map(Plan.Reason::resource)
                .filter(id -> plan.placement().getOrDefault(id, new TreeSet<>()).isEmpty())
                .forEach(withoutRoom::add);
        for (Plan.Step step : plan.steps()) {
            switch (step.action()) {
                case Action.ResourceAction action
                when !action.operation().byItself() ->
                    planned.put(List.of(action.operation().key(), action.resource(), action.node()), step);
                case Action.Notify notice ->
                    planned.put(List.of(notice.when() + notice.about(), notice.resource(), notice.node()), step);
                default -> {
                    // It is no operation.
                }
            }
        }
    }

    Plan latest() {
        return latest;
    }

    boolean hasStarted() {
        return executed.stream()
                .anyMatch(step -> step.action() instanceof Action.ResourceAction action
                        && action.operation() == Action.Operation.START);
    }

    /** Whether a resource has stopped and found no room, at least for a time, while others have moved. */
    boolean hasDisplaced() {
        List<Action.ResourceAction> actions = executed.stream()
                .flatMap(step ->
                        step.action() instanceof Action.ResourceAction action ? Stream.of(action) : Stream.empty())
                .toList();
        Set<ResourceId> stopped = actions.stream()
                .filter(action -> action.operation() == Action.Operation.STOP)
                .map(Action.ResourceAction::instance)
                .collect(Collectors.toCollection(TreeSet::new));
        boolean moved = actions.stream()
                .filter(action -> action.operation() == Action.Operation.START
                        || action.operation() == Action.Operation.MIGRATE_FROM)
                .anyMatch(action -> stopped.contains(action.instance()));
        return moved && stopped.stream().anyMatch(withoutRoom::contains);
    }

    /** An operation that was in progress at the beginning is in no plan. */
    void executed(List<Intent> intents) {
        for (Intent intent : intents) {
            String operation = intent.notice()
                    .map(notice -> notice.when() + notice.about())
                    .orElse(intent.operation());
            Plan.Step step = planned.get(List.of(operation, intent.resource(), intent.node()));
            if (step != null) {
                add(executed, step.action(), "", step.reason());
            }
        }
    }

    void fenced(NodeId node, String how) {
        add(executed, new Action.Fence(node, how), "", "");
    }

    private static void add(List<Plan.Step> steps, Action action, String blocked, String reason) {
        steps.add(new Plan.Step(steps.size(), action, new TreeSet<>(), false, blocked, reason));
    }

    /** For a forecast that has reached its limit: assumes that the latest plan is executed as it is. */
    Plan unfinished() {
        List<Plan.Step> steps = new ArrayList<>(executed.subList(0, beforeLatest));
        for (Plan.Step step : latest.steps()) {
            SortedSet<Integer> after = new TreeSet<>();
            step.after().forEach(id -> after.add(beforeLatest + id));
            steps.add(new Plan.Step(steps.size(), step.action(), after, false, step.blocked(), step.reason()));
        }
        return new Plan(steps, latest.withAttainablePlacement().placement(), latest.reasons(), latest.warnings());
    }

    /**
     * @param nodes those that may still run resources
     * @param waits those of the coordinator; empty without one
     * @param initial the state before the forecast
     */
    Plan plan(List<NodeRecord> nodes, Optional<List<Wait>> waits, ClusterState initial) {
        List<Plan.Step> steps = new ArrayList<>(executed);
        SortedMap<ResourceId, SortedSet<NodeId>> placement = placement(nodes);
        List<Plan.Step> left = waits.isPresent() ? latest.steps() : List.of();
        SortedMap<Integer, Integer> fencings = new TreeMap<>();
        for (Plan.Step step : left) {
            if (step.action() instanceof Action.Fence fence && initial.nodes().containsKey(fence.node())) {
                fencings.put(step.id(), steps.size());
                String obstacle = AssumedDevices.succeeds(initial, fence.node(), fence.cuts())
                        ? obstacle(step, waits.get(), fence.node())
                        : "an attempt to fence " + fence.node() + " has failed; see systole fence history";
                add(steps, fence, obstacle, step.reason());
            }
        }
        SortedMap<Integer, Integer> awaited = awaitedFencings(fencings.keySet());
        for (Plan.Step step : left) {
            if (!(step.action() instanceof Action.ResourceAction action)) {
                continue;
            }
            if (action.operation().byItself()) {
                if (placement.getOrDefault(action.instance(), new TreeSet<>()).contains(action.node())) {
                    add(steps, action, "", step.reason());
                }
            } else if (step.blocked().isEmpty() && awaited.containsKey(step.id())) {
                Plan.Step fencing = steps.get(fencings.get(awaited.get(step.id())));
                SortedSet<Integer> after = new TreeSet<>(Set.of(fencing.id()));
                steps.add(new Plan.Step(steps.size(), action, after, false, fencing.blocked(), step.reason()));
            } else {
                add(steps, action, obstacle(step, waits.get(), action.node()), step.reason());
            }
        }
        return new Plan(steps, placement, latest.reasons(), latest.warnings());
    }

    /** For each step of the latest plan that waits for one of these steps, the first of them that is found. */
    private SortedMap<Integer, Integer> awaitedFencings(Set<Integer> fencings) {
        SortedMap<Integer, Integer> awaited = new TreeMap<>();
        fencings.forEach(id -> awaited.put(id, id));
        for (int count = 0; count != awaited.size(); ) {
            count = awaited.size();
            for (Plan.Step step : latest.steps()) {
                step.after().stream()
                        .filter(id -> awaited.containsKey(id))
                        .findFirst()
                        .ifPresent(id -> awaited.putIfAbsent(step.id(), awaited.get(id)));
            }
        }
        return awaited;
    }

    /** A wait that names the step's node is preferred to one that holds for all nodes. */
    private static String obstacle(Plan.Step step, List<Wait> waits, NodeId node) {
        if (!step.blocked().isEmpty()) {
            return step.blocked();
        }
        return waits.stream()
                .min(Comparator.comparing((Wait wait) -> !wait.nodes().contains(node.value()))
                        .thenComparing(wait -> !wait.nodes().isEmpty()))
                .map(Wait::reason)
                .orElse("it waits for a step that cannot be completed");
    }

    /** The records say where a resource runs. The latest plan only numbers the instances of clones. */
    private SortedMap<ResourceId, SortedSet<NodeId>> placement(List<NodeRecord> nodes) {
        SortedMap<ResourceId, SortedSet<NodeId>> active = new TreeMap<>();
        nodes.forEach(node -> node.resources().forEach((id, record) -> {
            if (record.mayRun()) {
                active.computeIfAbsent(id, _ -> new TreeSet<>()).add(node.node());
            }
        }));
        Function<ResourceId, SortedSet<NodeId>> unassigned = instance -> active.getOrDefault(
                active.containsKey(instance) ? instance : AssumedAgents.primitive(instance), new TreeSet<>());
        SortedMap<ResourceId, SortedSet<NodeId>> placement = new TreeMap<>();
        latest.placement().forEach((instance, wanted) -> {
            SortedSet<NodeId> places = new TreeSet<>(wanted);
            places.retainAll(unassigned.apply(instance));
            unassigned.apply(instance).removeAll(places);
            placement.put(instance, places);
        });
        placement.forEach((instance, places) -> {
            if (places.isEmpty() && !unassigned.apply(instance).isEmpty()) {
                places.add(unassigned.apply(instance).removeFirst());
            }
        });
        return placement;
    }
}
