package org.systole.core.command.forecast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.Steps;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.controller.forecast.Forecast;
import org.systole.policy.Plan;

/**
 * Prints what a scenario causes.
 *
 * @param before what happens without it
 */
record ForecastText(Forecast before, Forecast after) {
    /** @param allSteps whether to include the steps that would be executed anyway */
    String of(boolean allSteps) {
        List<String> lines = new ArrayList<>(nodeNotes());
        List<String> caused = new ArrayList<>(Steps.inOrder(after.plan()));
        if (!allSteps) {
            Steps.inOrder(before.plan()).forEach(caused::remove);
        }
        List<String> moves = moves();
        if (!caused.isEmpty()) {
            lines.add(Session.Forecast.STEPS);
            caused.forEach(step -> lines.add("  " + step));
        } else if (moves.isEmpty() && after.complete()) {
            lines.add("No resource would be affected.");
        }
        Stream.of(blocked(), moves, unknown()).forEach(lines::addAll);
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** All lines but the steps and the moves. */
    List<String> notes() {
        return Stream.of(nodeNotes(), blocked(), unknown())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> nodeNotes() {
        List<String> lines = new ArrayList<>();
        if (!after.quorate()) {
            lines.add("The remaining nodes would have no quorum: they would start nothing, and handle their resources"
                    + " according to no-quorum-policy.");
        }
        if (!after.reset().isEmpty()) {
            lines.add("These nodes would reset themselves: " + places(after.reset()) + ".");
        }
        return lines;
    }

    private List<String> blocked() {
        return after.plan().steps().stream()
                .filter(step -> !step.blocked().isEmpty() && !Steps.text(step).isEmpty())
                .map(step -> "It could not " + Steps.text(step) + ": " + step.blocked())
                .toList();
    }

    private List<String> unknown() {
        return after.unknown().stream()
                .map(what -> "The rest is not known: " + what + ".")
                .toList();
    }

    /** Where instances end up, for those whose place differs. */
    private List<String> moves() {
        List<String> out = new ArrayList<>();
        Map<String, List<NodeId>> nodesBefore = nodesByPrimitive(before.plan());
        Map<String, List<NodeId>> nodesAfter = nodesByPrimitive(after.plan());
        SortedMap<ResourceId, SortedSet<NodeId>> placement = new TreeMap<>(after.plan().placement());
        // No plan has a deleted resource in the end, and none is made once all nodes are gone.
        before.plan().placement().keySet().stream()
                .filter(id -> !nodesAfter.containsKey(primitive(id)))
                .forEach(id -> placement.put(id, new TreeSet<>()));
        placement.forEach((id, nodes) -> {
            Set<NodeId> earlier = before.plan().placement().getOrDefault(id, new TreeSet<>());
            // The instances of a clone can get other numbers, although each stays on its node.
            if (!earlier.equals(nodes)
                    && !nodesAfter.getOrDefault(primitive(id), List.of()).equals(nodesBefore.getOrDefault(primitive(id), List.of()))) {
                out.add(id + ": " + places(earlier) + " -> " + places(nodes));
            }
        });
        return out;
    }

    private static Map<String, List<NodeId>> nodesByPrimitive(Plan plan) {
        Map<String, List<NodeId>> nodes = new TreeMap<>();
        plan.placement()
                .forEach((id, placed) -> nodes.computeIfAbsent(primitive(id), _ -> new ArrayList<>())
                        .addAll(placed));
        nodes.values().forEach(Collections::sort);
        return nodes;
    }

    private static String primitive(ResourceId instance) {
        return ResourceTree.primitiveId(instance.value());
    }

    private static String places(Set<NodeId> nodes) {
        return nodes.isEmpty() ? "stopped" : nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
    }
}
