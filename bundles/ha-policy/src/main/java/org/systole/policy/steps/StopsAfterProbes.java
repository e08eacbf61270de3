package org.systole.policy.steps;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.policy.Action;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;

/**
 * Keeps a healthy resource running while a resource on which it depends, directly or indirectly, is being probed. After
 * a cleanup, that resource counts as stopped until its probes have found it. This only adds waits.
 */
final class StopsAfterProbes {
    private final Instances instances;
    private final Draft draft;
    private final Map<ResourceActions, Steps> byWork;

    StopsAfterProbes(Instances instances, Draft draft, Map<ResourceActions, Steps> byWork) {
        this.instances = instances;
        this.draft = draft;
        this.byWork = byWork;
    }

    void add(Configuration configuration, Probes probes, List<Ordering> orders) {
        Map<ResourceId, Set<Integer>> probesByTop = new LinkedHashMap<>();
        for (ResourceActions work : byWork.keySet()) {
            if (!work.active() && !probes.of(work.instance).isEmpty()) {
                probesByTop
                        .computeIfAbsent(work.instance.top(), top -> new LinkedHashSet<>())
                        .addAll(probes.of(work.instance));
            }
        }
        if (probesByTop.isEmpty()) {
            return;
        }
        Set<ResourceActions> urgent = urgent(orders);
        Map<ResourceId, List<ResourceId>> prerequisites = prerequisites(configuration);
        byWork.forEach((work, steps) -> {
            List<Integer> stops = urgent.contains(work) ? List.of() : interruptions(steps);
            if (!stops.isEmpty()) {
                closure(prerequisites.getOrDefault(work.instance.top(), List.of()), prerequisites).stream()
                        .flatMap(top -> probesByTop.getOrDefault(top, Set.of()).stream())
                        .forEach(probe -> stops.forEach(stop -> draft.orderOptional(probe, stop)));
            }
        });
    }

    private List<Integer> interruptions(Steps steps) {
        return Stream.of(steps.demotes, steps.stops, steps.moves)
                .flatMap(List::stream)
                .filter(step -> !draft.underWay(step) && draft.action(step) instanceof Action.ResourceAction)
                .toList();
    }

    /** What stops whatever the probes find, and what must stop before it. */
    private Set<ResourceActions> urgent(List<Ordering> orders) {
        Map<ResourceActions, List<ResourceActions>> dependents = new LinkedHashMap<>();
        orders.stream().filter(Ordering::mandatory).forEach(order -> order.first()
                .forEach(first -> dependents
                        .computeIfAbsent(first, key -> new ArrayList<>())
                        .add(order.then())));
        return closure(
                byWork.keySet().stream()
                        .filter(work -> work.mustStop && work.active() && work.wants(Act.STOP))
                        .toList(),
                dependents);
    }

    /** By top-level resource: those that it is ordered after or colocated with. */
    private Map<ResourceId, List<ResourceId>> prerequisites(Configuration configuration) {
        Map<ResourceId, List<ResourceId>> found = new LinkedHashMap<>();
        configuration.orders().stream()
                .filter(order -> order.kind() == Order.Kind.MANDATORY)
                .forEach(order -> order.first().forEach(first -> link(found, order.then(), first)));
        configuration.colocations().stream()
                .filter(colocation -> colocation.score() > 0)
                .forEach(colocation -> link(found, colocation.dependent(), colocation.primary()));
        return found;
    }

    private void link(Map<ResourceId, List<ResourceId>> links, ResourceId dependent, ResourceId prerequisite) {
        links.computeIfAbsent(top(dependent), key -> new ArrayList<>()).add(top(prerequisite));
    }

    private ResourceId top(ResourceId resource) {
        return instances
                .unit(resource)
                .flatMap(unit -> unit.instances().findFirst())
                .map(Instance::top)
                .orElse(resource);
    }

    private static <T> Set<T> closure(Collection<T> start, Map<T, List<T>> links) {
        Set<T> found = new LinkedHashSet<>(start);
        Deque<T> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            links.getOrDefault(open.remove(), List.of()).stream()
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }
}
