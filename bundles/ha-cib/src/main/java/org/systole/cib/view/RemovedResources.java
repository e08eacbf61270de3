package org.systole.cib.view;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.support.Booleans;

/** What the last configuration of each deleted primitive specified about its stop, kept until it has stopped. */
public record RemovedResources(SortedMap<String, Removed> byId) {
    /** No resource. */
    public static final RemovedResources NONE = new RemovedResources(new TreeMap<>());

    private static final String ATTRIBUTE = "removed-resources";
    private static final int FIELDS = 7;

    /**
     * One deleted primitive.
     *
     * @param stopMillis the configured timeout; 0 for none
     * @param demoteMillis the same for a demotion
     * @param blocks whether a failed stop blocks it, instead of fencing its node
     * @param dependents the primitives that stop before it
     * @param promotedDependents the primitives that are demoted before it stops
     * @param prerequisites the primitives that stop after it, if they stop
     */
    public record Removed(
            long stopMillis,
            long demoteMillis,
            boolean blocks,
            SortedSet<String> dependents,
            SortedSet<String> promotedDependents,
            SortedSet<String> prerequisites) {
        /** Whether the operation had a timeout in the configuration. */
        public boolean hasTimeout(String operation) {
            return (operation.equals("stop") && stopMillis > 0) || (operation.equals("demote") && demoteMillis > 0);
        }

        /** The {@code <operations>} with these timeouts. */
        public Element operations() {
            return Element.of("operations")
                    .withChildren(Stream.of("stop", "demote")
                            .filter(this::hasTimeout)
                            .map(name -> Element.of("op", "name", name, "interval", "0")
                                    .with("timeout", (name.equals("stop") ? stopMillis : demoteMillis) + "ms"))
                            .toList());
        }
    }

    /** A mandatory, symmetrical order between two primitives. */
    private record Link(String first, String then, boolean promoted) {}

    public RemovedResources {
        byId = Collections.unmodifiableSortedMap(new TreeMap<>(byId));
    }

    /** The primitive of an operation history's id; an instance {@code web:1} is looked up as web. */
    public Optional<Removed> of(String id) {
        return byId.isEmpty() ? Optional.empty() : Optional.ofNullable(byId.get(primitiveId(id)));
    }

    /** The id without the number of an instance. */
    public static String primitiveId(String id) {
        int colon = id.lastIndexOf(':');
        return colon < 0 ? id : id.substring(0, colon);
    }

    /** Only the primitives whose ids match. */
    public RemovedResources retaining(Predicate<String> ids) {
        SortedMap<String, Removed> kept = new TreeMap<>(byId);
        return kept.keySet().removeIf(ids.negate()) ? new RemovedResources(kept) : this;
    }

    /** These and the given primitives, as the configuration before their deletion has them. */
    public RemovedResources with(SortedSet<String> ids, Configuration before) {
        SortedMap<String, List<Link>> byFirst = new TreeMap<>();
        SortedMap<String, SortedSet<String>> prerequisites = new TreeMap<>();
        links(before, ids).forEach(link -> {
            byFirst.computeIfAbsent(link.first(), id -> new ArrayList<>()).add(link);
            prerequisites.computeIfAbsent(link.then(), id -> new TreeSet<>()).add(link.first());
        });
        SortedMap<String, Removed> all = new TreeMap<>(byId);
        for (String id : ids) {
            before.primitive(new ResourceId(id)).ifPresent(primitive -> {
                Removed removed = new Removed(
                        configuredMillis(primitive, "stop"),
                        configuredMillis(primitive, "demote"),
                        primitive.operation("stop", Duration.ZERO).meta().containsKey("on-fail")
                                && primitive.operation("stop", Duration.ZERO).onFail() == OnFail.BLOCK,
                        new TreeSet<>(),
                        new TreeSet<>(),
                        prerequisites.getOrDefault(id, new TreeSet<>()));
                addDependents(id, removed, byFirst, ids);
                all.put(id, removed);
            });
        }
        return new RemovedResources(all);
    }

    private static long configuredMillis(Primitive primitive, String name) {
        Operation operation = primitive.operation(name, Duration.ZERO);
        return operation.timeoutConfigured() ? operation.timeout().toMillis() : 0;
    }

    /** Follows chains of deleted resources, so that what remains does not start again after only the last of them. */
    private static void addDependents(
            String id, Removed removed, SortedMap<String, List<Link>> byFirst, Set<String> deleted) {
        Set<String> seen = new TreeSet<>(Set.of(id));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (Link link : byFirst.getOrDefault(open.remove(), List.of())) {
                boolean isDeleted = deleted.contains(link.then());
                if (link.first().equals(id) || !isDeleted) {
                    (link.promoted() ? removed.promotedDependents() : removed.dependents()).add(link.then());
                }
                if (isDeleted && seen.add(link.then())) {
                    open.add(link.then());
                }
            }
        }
    }

    private static List<Link> links(Configuration configuration, Set<String> ids) {
        List<Link> links = new ArrayList<>();
        configuration.resources().stream()
                .flatMap(Resource::all)
                .filter(resource -> resource instanceof Group && Booleans.parse(resource.meta("ordered", "true"), true))
                .forEach(group -> {
                    List<String> members = ids(Stream.of(group));
                    for (int i = 1; i < members.size(); i++) {
                        links.add(new Link(members.get(i - 1), members.get(i), false));
                    }
                });
        for (Order order : configuration.orders()) {
            if (isDependency(order)) {
                List<String> dependents = ids(configuration.resource(order.then()).stream());
                for (String first : ids(configuration.resource(order.first().get(0)).stream())) {
                    dependents.stream()
                            .filter(then -> ids.contains(first) || ids.contains(then))
                            .forEach(then -> links.add(
                                    new Link(first, then, order.thenAction().equals("promote"))));
                }
            }
        }
        return links;
    }

    private static boolean isDependency(Order order) {
        return order.kind() == Order.Kind.MANDATORY
                && order.symmetrical()
                && order.first().size() == 1
                && List.of("start", "promote").containsAll(List.of(order.firstAction(), order.thenAction()));
    }

    private static List<String> ids(Stream<Resource> resources) {
        return resources
                .flatMap(Resource::primitives)
                .map(primitive -> primitive.id().value())
                .toList();
    }

    /** The element with an attribute for these resources, unless there are none. */
    public Element writeTo(Element element) {
        if (byId.isEmpty()) {
            return element;
        }
        return element.with(
                ATTRIBUTE,
                byId.entrySet().stream()
                        .map(entry -> entry.getKey() + ";" + text(entry.getValue()))
                        .collect(Collectors.joining(" ")));
    }

    private static String text(Removed removed) {
        return String.join(
                ";",
                String.valueOf(removed.stopMillis()),
                String.valueOf(removed.demoteMillis()),
                removed.blocks() ? "block" : "",
                String.join(",", removed.dependents()),
                String.join(",", removed.promotedDependents()),
                String.join(",", removed.prerequisites()));
    }

    /** Reads what {@link #writeTo} has written. A malformed entry, as in an edited file, counts as absent. */
    public static RemovedResources read(Element element) {
        SortedMap<String, Removed> all = new TreeMap<>();
        for (String entry : element.attribute(ATTRIBUTE, "").split(" ", -1)) {
            String[] fields = entry.split(";", -1);
            if (fields.length >= FIELDS && fields[1].matches("\\d{1,18}") && fields[2].matches("\\d{1,18}")) {
                all.put(
                        fields[0],
                        new Removed(
                                Long.parseLong(fields[1]),
                                Long.parseLong(fields[2]),
                                fields[3].equals("block"),
                                names(fields[4]),
                                names(fields[5]),
                                names(fields[6])));
            }
        }
        return all.isEmpty() ? NONE : new RemovedResources(all);
    }

    private static SortedSet<String> names(String text) {
        return Stream.of(text.split(",", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
