package org.systole.policy.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;

/**
 * The top-level resources on which another one depends: those that it is ordered after, and those with which it shares
 * a colocation. That counts in both directions, because the stickiness of a dependent also holds its primary.
 */
public final class Prerequisites {
    private final Instances instances;
    private final Map<ResourceId, List<ResourceId>> links = new LinkedHashMap<>();

    /** Reads the constraints of the configuration. */
    public Prerequisites(Configuration configuration, Instances instances) {
        this(configuration, configuration.colocations(), instances);
    }

    /** Reads only the order constraints. */
    public static Prerequisites byOrder(Configuration configuration, Instances instances) {
        return new Prerequisites(configuration, List.of(), instances);
    }

    private Prerequisites(Configuration configuration, List<Colocation> colocations, Instances instances) {
        this.instances = instances;
        configuration.orders().stream()
                .filter(order -> order.kind() == Order.Kind.MANDATORY)
                .forEach(order -> order.first().forEach(first -> link(order.then(), first)));
        for (Colocation colocation : colocations) {
            link(colocation.dependent(), colocation.primary());
            link(colocation.primary(), colocation.dependent());
        }
    }

    /** The direct and indirect prerequisites of a top-level resource. */
    public Set<ResourceId> of(ResourceId top) {
        return closure(direct(top), this::direct);
    }

    /** The direct and indirect prerequisites of any of these top-level resources. */
    public Set<ResourceId> of(Collection<ResourceId> tops) {
        return closure(tops.stream().flatMap(top -> direct(top).stream()).toList(), this::direct);
    }

    private List<ResourceId> direct(ResourceId top) {
        return links.getOrDefault(top, List.of());
    }

    private void link(ResourceId dependent, ResourceId prerequisite) {
        links.computeIfAbsent(top(dependent), key -> new ArrayList<>()).add(top(prerequisite));
    }

    private ResourceId top(ResourceId resource) {
        return instances
                .unit(resource)
                .flatMap(unit -> unit.instances().findFirst())
                .map(Instance::top)
                .orElse(resource);
    }

    /** The start, and everything that can be reached from it. */
    public static <T> Set<T> closure(Collection<T> start, Function<T, List<T>> links) {
        Set<T> found = new LinkedHashSet<>(start);
        Deque<T> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            links.apply(open.remove()).stream().filter(found::add).forEach(open::add);
        }
        return found;
    }
}
