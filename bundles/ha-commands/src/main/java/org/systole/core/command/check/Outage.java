package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * One service that a change of the configuration would stop.
 *
 * @param resource the instance
 * @param where it runs now
 * @param then what becomes of it
 */
public record Outage(String resource, String where, String then) {
    private static final String STOPS = "stops";
    private static final Pattern INSTANCE_NUMBER = Pattern.compile(":\\d+$");

    /** What stops by the second plan and would not by the first. */
    public static List<Outage> between(Plan before, Plan after) {
        SortedSet<String> anyway = new TreeSet<>();
        stops(before).forEach(o -> anyway.add(o.resource + " " + o.where));
        List<Outage> out = new ArrayList<>(stops(after).stream()
                .filter(o -> !anyway.contains(o.resource + " " + o.where))
                .toList());
        // An instance gets another id when its resource is put into a clone, or taken out of one.
        Set<String> placed = new TreeSet<>();
        after.placement()
                .forEach((id, places) -> places.forEach(node -> placed.add(primitive(id.value()) + " " + node)));
        Map<String, Set<NodeId>> stopped = new HashMap<>();
        out.forEach(
                o -> stopped.computeIfAbsent(o.resource, _ -> new HashSet<>()).add(new NodeId(o.where)));
        before.placement().forEach((id, places) -> {
            boolean lost = after.placement().getOrDefault(id, new TreeSet<>()).isEmpty() // with its node
                    && places.stream().noneMatch(node -> placed.contains(primitive(id.value()) + " " + node));
            // The instance of a deleted clone is stopped under the id of its primitive.
            if (lost
                    && !places.isEmpty()
                    && !stopped.containsKey(id.value())
                    && Collections.disjoint(stopped.getOrDefault(primitive(id.value()), Set.of()), places)) {
                out.add(new Outage(id.value(), places.first().value(), STOPS));
                stopped.put(id.value(), Set.of(places.first()));
            }
        });
        return out;
    }

    /** The resource's id without the number of an instance. */
    public String primitive() {
        return primitive(resource);
    }

    static String primitive(String instance) {
        return INSTANCE_NUMBER.matcher(instance).replaceFirst("");
    }

    /** Whether it goes on elsewhere. */
    public boolean moves() {
        return then.startsWith("moves");
    }

    private static List<Outage> stops(Plan plan) {
        List<Outage> out = new ArrayList<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.ResourceAction act
                    && act.operation() == Action.Operation.STOP
                    && step.blocked().isEmpty()) {
                SortedSet<NodeId> places =
                        new TreeSet<>(plan.placement().getOrDefault(act.instance(), new TreeSet<>()));
                out.add(new Outage(act.instance().value(), act.node().value(), then(act.node(), places)));
            }
        }
        return out;
    }

    private static String then(NodeId from, SortedSet<NodeId> places) {
        if (places.isEmpty()) {
            return STOPS;
        }
        return places.contains(from) ? "restarts" : "moves to " + places.first();
    }

    @Override
    public String toString() {
        return resource + " on " + where + " " + then;
    }
}
