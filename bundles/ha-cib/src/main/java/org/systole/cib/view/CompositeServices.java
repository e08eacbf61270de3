package org.systole.cib.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;

/**
 * The services that need resources of other services, which name them in {@code part-of}. The service's own resources
 * only check it as a client. The scheduler knows nothing of this (decision 0066). Immutable.
 */
public final class CompositeServices {
    public static final String PART_OF = "part-of";

    private final NavigableMap<String, List<Primitive>> parts = new TreeMap<>();
    private final NavigableMap<ResourceId, List<String>> servicesByPart = new TreeMap<>();
    private final NavigableSet<ResourceId> checks = new TreeSet<>();

    CompositeServices(Configuration configuration) {
        NavigableMap<String, List<Primitive>> named = new TreeMap<>();
        for (Resource top : configuration.resources()) {
            top.primitives()
                    .forEach(part -> namedBy(part).stream()
                            .filter(name -> !name.equals(top.id().value()))
                            .forEach(name -> named.computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(part)));
        }
        for (Resource top : configuration.resources()) {
            String service = top.id().value();
            if (named.containsKey(service)) {
                parts.put(service, List.copyOf(named.get(service)));
                top.primitives().forEach(check -> checks.add(check.id()));
                named.get(service)
                        .forEach(part -> servicesByPart
                                .computeIfAbsent(part.id(), _ -> new ArrayList<>())
                                .add(service));
            }
        }
    }

    /** The value of its {@code part-of}, whether or not such services exist. */
    public static List<String> namedBy(Resource part) {
        String value = part.meta(PART_OF, "");
        return value.isEmpty()
                ? List.of()
                : Stream.of(value.split("[\\s,]+", -1))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
    }

    public NavigableSet<String> ids() {
        return Collections.unmodifiableNavigableSet(parts.navigableKeySet());
    }

    /** Empty for any other service. */
    public List<Primitive> partsOf(String service) {
        return parts.getOrDefault(service, List.of());
    }

    /** The services that are down without this primitive. */
    public List<String> needing(ResourceId primitive) {
        return List.copyOf(servicesByPart.getOrDefault(primitive, List.of()));
    }

    /** Whether this primitive is one of such a service's own. */
    public boolean isCheck(ResourceId primitive) {
        return checks.contains(primitive);
    }
}
