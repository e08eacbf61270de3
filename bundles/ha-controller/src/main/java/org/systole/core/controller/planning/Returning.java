package org.systole.core.controller.planning;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.core.state.report.MoveConstraint;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Where services that are being stopped are to start again. Plans are made anew while the stops are under way, and by
 * then little is left to tell where a service was: the plan that began to stop it knew.
 *
 * @param configuration for which this holds; null for none
 * @param places by resource; copies of clones are left out, as they change their names
 */
public record Returning(Element configuration, SortedMap<ResourceId, NodeId> places) {
    public static final Returning NOTHING = new Returning(null, new TreeMap<>());

    public Returning {
        places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
    }

    /**
     * What of it holds in the state. An operator who changes something meanwhile may want it elsewhere. The end of a
     * move only releases that move's target: the services that it has displaced may still be on their way.
     */
    SortedMap<ResourceId, NodeId> by(ClusterState state) {
        if (places.isEmpty() || state.configuration() == configuration) {
            return places;
        }
        Element current = state.configuration().childOrEmpty("constraints");
        SortedMap<String, String> ended = new TreeMap<>();
        for (Element constraint : configuration.childOrEmpty("constraints").children()) {
            MoveConstraint.parse(constraint)
                    .filter(_ -> !current.children().contains(constraint))
                    .ifPresent(move -> ended.put(constraint.id(), move.target()));
        }
        SortedMap<ResourceId, NodeId> kept = new TreeMap<>();
        if (!ended.isEmpty() && without(configuration, ended).equals(without(state.configuration(), ended))) {
            kept.putAll(places);
            kept.values().removeIf(node -> ended.containsValue(node.value()));
        }
        return kept;
    }

    private static Element without(Element configuration, SortedMap<String, String> constraints) {
        return configuration.replacing(configuration
                .childOrEmpty("constraints")
                .mapChildren(constraint -> constraints.containsKey(constraint.id()) ? null : constraint));
    }

    /**
     * The same after another plan, made for that state. A service that has stopped keeps its place while plans still
     * start it. Otherwise one that only restarts after another would move, and displace that one.
     */
    public Returning after(Plan plan, ClusterState state) {
        SortedMap<ResourceId, NodeId> starting = operations(plan, Action.Operation.START);
        starting.putAll(operations(plan, Action.Operation.MIGRATE_FROM));
        starting.keySet().removeIf(r -> !state.facts().exclusive(r));
        SortedSet<ResourceId> leaving = stopping(state);
        leaving.addAll(operations(plan, Action.Operation.STOP).keySet());
        leaving.addAll(by(state).keySet());
        leaving.removeAll(plan.runningUntilFencing()); // the stop may never be needed
        starting.keySet().retainAll(leaving);
        return new Returning(state.configuration(), starting);
    }

    private static SortedSet<ResourceId> stopping(ClusterState state) {
        SortedSet<ResourceId> found = new TreeSet<>();
        state.nodes()
                .values()
                .forEach(node -> node.resources()
                        .forEach((resource, record) -> record.pending()
                                .filter(p -> p.intent().operation().equals("stop"))
                                .ifPresent(p -> found.add(resource))));
        return found;
    }

    private static SortedMap<ResourceId, NodeId> operations(Plan plan, Action.Operation kind) {
        SortedMap<ResourceId, NodeId> found = new TreeMap<>();
        plan.steps().forEach(step -> {
            if (step.action() instanceof Action.ResourceAction o && o.operation() == kind) {
                found.put(o.instance(), o.node());
            }
        });
        return found;
    }
}
