package org.systole.policy.state;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Location;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;

/**
 * Which resources of the top level matter to each other: those that colocations, orders or containers bind, be it over
 * others. What happens on one island changes nothing on another, but for how many resources a node has.
 *
 * <p>Only plain islands count, of primitives and groups of them. A clone, a bundle, a fence device or a connection
 * spoils the one it is on, and so does a location rule that asks for the time or for failures.
 */
public final class ConstrainedTogether {
    private final Configuration configuration;
    /** The resources of the top level, by their place in the document. */
    private final Map<ResourceId, Integer> places = new LinkedHashMap<>();

    private final List<ResourceId> ids;

    /** By place the number of the island. */
    private final int[] islands;
    /** By island whether it is not plain. */
    private final boolean[] spoilt;

    private ConstrainedTogether(Configuration configuration) {
        this.configuration = configuration;
        configuration.resources().forEach(r -> places.putIfAbsent(r.id(), places.size()));
        this.ids = List.copyOf(places.keySet());
        int[] nearer = IntStream.range(0, places.size()).toArray(); // towards the one that stands for the island
        for (Order order : configuration.orders()) {
            order.first().forEach(first -> bind(first, order.then(), nearer));
        }
        configuration.colocations().forEach(c -> bind(c.dependent(), c.primary(), nearer));
        configuration.resources().stream()
                .flatMap(Resource::primitives)
                .filter(p -> p.container().isPresent())
                .forEach(p -> bind(p.id(), p.container().get(), nearer));
        this.islands =
                IntStream.range(0, nearer.length).map(i -> end(i, nearer)).toArray();
        this.spoilt = new boolean[islands.length];
        configuration.resources().stream().filter(r -> !plain(r)).forEach(r -> mark(r.id(), spoilt));
        configuration.locations().stream()
                .filter(ConstrainedTogether::restless)
                .forEach(l -> mark(l.resource(), spoilt));
    }

    /**
     * The islands of a configuration.
     *
     * @param before those of an earlier one, which are the same if that is the very same; null for none
     */
    public static ConstrainedTogether of(Configuration configuration, ConstrainedTogether before) {
        return before != null && before.configuration == configuration
                ? before
                : new ConstrainedTogether(configuration);
    }

    /**
     * The resources of the top level, in document order, on islands where nothing is touched.
     *
     * @param touched resources of any level, by the ids of the configuration or of instances
     */
    public Set<ResourceId> beyond(Set<ResourceId> touched) {
        boolean[] out = spoilt.clone();
        touched.forEach(id -> mark(id, out));
        Set<ResourceId> beyond = new LinkedHashSet<>();
        places.forEach((id, place) -> {
            if (!out[islands[place]]) {
                beyond.add(id);
            }
        });
        return beyond;
    }

    /** One top-level resource that stands for all that are tied to this one; empty if it is not configured. */
    public Optional<ResourceId> representative(ResourceId id) {
        int place = place(id);
        return place < 0 ? Optional.empty() : Optional.of(ids.get(islands[place]));
    }

    private static boolean plain(Resource resource) {
        return (resource instanceof Primitive || resource instanceof Group)
                && resource.primitives().noneMatch(p -> p.fencing() || p.connection() || p.implied());
    }

    /** Whether it may come to say something else while all nodes stay as they are. */
    private static boolean restless(Location location) {
        return location.rules().stream().flatMap(Element::descendants).anyMatch(ConstrainedTogether::restless);
    }

    private static boolean restless(Element expression) {
        String attribute = expression.attribute("attribute", "");
        return expression.name().equals("date_expression")
                || attribute.startsWith("fail-count-")
                || attribute.startsWith("last-failure-")
                || attribute.contains("%"); // which may become one of these
    }

    /** The place of the resource of the top level it belongs to; -1 for none. */
    private int place(ResourceId id) {
        Resource resource = configuration.resource(id).orElse(null);
        while (resource != null && resource.parent().isPresent()) {
            resource = configuration.resource(resource.parent().get()).orElse(null);
        }
        return resource == null ? -1 : places.getOrDefault(resource.id(), -1);
    }

    private void bind(ResourceId one, ResourceId other, int[] nearer) {
        int a = place(one);
        int b = place(other);
        if (a >= 0 && b >= 0) {
            nearer[end(b, nearer)] = end(a, nearer);
        }
    }

    private static int end(int place, int[] nearer) {
        int at = place;
        while (nearer[at] != at) {
            nearer[at] = nearer[nearer[at]]; // so that long ways are gone once
            at = nearer[at];
        }
        return at;
    }

    private void mark(ResourceId id, boolean[] marks) {
        int place = place(id);
        if (place >= 0) {
            marks[islands[place]] = true;
        }
    }
}
