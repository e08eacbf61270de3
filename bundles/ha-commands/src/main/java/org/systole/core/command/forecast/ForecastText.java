package org.systole.core.command.forecast;

import java.util.ArrayList;
import java.util.List;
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
        List<String> caused = steps(allSteps);
        List<String> moves = moves();
        if (!caused.isEmpty()) {
            lines.add(Session.Forecast.STEPS);
            caused.forEach(step -> lines.add("  " + step));
        } else if (moves.isEmpty() && after.unknown().isEmpty()) {
            lines.add("No resource would be affected.");
        }
        Stream.of(blocked(), moves, unknown()).forEach(lines::addAll);
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private List<String> steps(boolean all) {
        List<String> steps = new ArrayList<>(Steps.inOrder(after.plan()));
        if (!all) {
            Steps.inOrder(before.plan()).forEach(steps::remove);
        }
        return steps;
    }

    /** What the scenario causes, without what unrelated state decides: the order, and the numbers of instances. */
    Stream<String> effect(boolean allSteps) {
        List<String> notes = new ArrayList<>(notes());
        new ForecastText(before, before).notes().forEach(notes::remove);
        return Stream.of(steps(allSteps), moves(), notes)
                .flatMap(List::stream)
                .map(line -> line.replaceAll(":\\d+\\b", ""))
                .sorted();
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

    /** The instances of a clone can get other numbers, so only the nodes that a primitive leaves or gains count. */
    private List<String> moves() {
        SortedMap<String, SortedMap<NodeId, ResourceId>> earlier = instancesByPrimitive(before.plan());
        SortedMap<String, SortedMap<NodeId, ResourceId>> later = instancesByPrimitive(after.plan());
        SortedSet<String> primitives = new TreeSet<>(earlier.keySet());
        primitives.addAll(later.keySet());
        List<String> lines = new ArrayList<>();
        for (String primitive : primitives) {
            SortedMap<NodeId, ResourceId> left = new TreeMap<>(earlier.getOrDefault(primitive, new TreeMap<>()));
            SortedMap<NodeId, ResourceId> gained = new TreeMap<>(later.getOrDefault(primitive, new TreeMap<>()));
            Set<NodeId> kept = new TreeSet<>(left.keySet());
            kept.retainAll(gained.keySet());
            left.keySet().removeAll(kept);
            gained.keySet().removeAll(kept);
            left.forEach((node, instance) -> lines.add(instance + ": " + node + " -> "
                    + (gained.isEmpty() ? "stopped" : gained.pollFirstEntry().getKey())));
            gained.forEach((node, instance) -> lines.add(instance + ": stopped -> " + node));
        }
        return lines;
    }

    private static SortedMap<String, SortedMap<NodeId, ResourceId>> instancesByPrimitive(Plan plan) {
        SortedMap<String, SortedMap<NodeId, ResourceId>> all = new TreeMap<>();
        plan.placement()
                .forEach((instance, nodes) -> nodes.forEach(node -> {
                    // Several unique instances can share a node.
                    String key = all.getOrDefault(primitive(instance), new TreeMap<>())
                                    .containsKey(node)
                            ? instance.value()
                            : primitive(instance);
                    all.computeIfAbsent(key, _ -> new TreeMap<>()).put(node, instance);
                }));
        return all;
    }

    private static String primitive(ResourceId instance) {
        return ResourceTree.primitiveId(instance.value());
    }

    private static String places(Set<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
    }
}
