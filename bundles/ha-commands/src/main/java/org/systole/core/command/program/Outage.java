package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.session.Session;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * One service that a change of the configuration would stop.
 *
 * @param resource the instance
 * @param where it runs now
 * @param then what becomes of it
 */
record Outage(String resource, String where, String then) {
    private static final String STOPS = "stops";

    /** What would stop if the document were this one. */
    static List<Outage> of(Session session, Element changed) {
        return between(session.planFor(session.cib()), session.planFor(changed));
    }

    /** What stops by the second plan and would not by the first. */
    static List<Outage> between(Plan before, Plan after) {
        SortedSet<String> anyway = new TreeSet<>();
        stops(before).forEach(o -> anyway.add(o.resource + " " + o.where));
        List<Outage> out = new ArrayList<>(stops(after).stream()
                .filter(o -> !anyway.contains(o.resource + " " + o.where))
                .toList());
        before.placement().forEach((id, places) -> {
            boolean lost = after.placement().getOrDefault(id, new TreeSet<>()).isEmpty(); // with its node
            if (lost && !places.isEmpty() && out.stream().noneMatch(o -> o.resource.equals(id.value()))) {
                out.add(new Outage(id.value(), places.iterator().next().value(), STOPS));
            }
        });
        return out;
    }

    /** Whether it goes on elsewhere. */
    boolean moves() {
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
