package org.systole.itests.policy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Delta debugging: removes elements from a CIB, with the references to them, while a condition still holds. */
final class CibShrinker {
    private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master", "bundle");

    /** The elements whose children are tried, coarsest first. */
    private static final List<Set<String>> PARENTS = List.of(
            Set.of("resources"),
            Set.of("constraints"),
            Set.of("nodes", "group", "resource_set"),
            Set.of(
                    "cluster_property_set",
                    "meta_attributes",
                    "node",
                    "operations",
                    "utilization",
                    "transient_attributes"));

    private static final Set<String> NEED_CHILDREN = Set.of(
            "group", "clone", "master", "resource_set", "rsc_order", "rsc_colocation", "rsc_location", "rsc_ticket");

    private CibShrinker() {}

    static Tag shrink(Tag cib, Predicate<Tag> condition) {
        Tag smallest = cib;
        int size;
        do {
            size = smallest.descendants().size();
            for (Set<String> parents : PARENTS) {
                smallest = removeChildren(smallest, parents, condition);
            }
        } while (smallest.descendants().size() < size);
        return smallest;
    }

    private static Tag removeChildren(Tag cib, Set<String> parents, Predicate<Tag> condition) {
        Tag smallest = cib;
        List<Tag> candidates = children(cib, parents);
        for (int chunk = Integer.highestOneBit((candidates.size() + 1) / 3 | 1); chunk > 0; chunk /= 2) {
            int from = 0;
            while (from < candidates.size()) {
                Tag smaller = remove(smallest, candidates.subList(from, Math.min(candidates.size(), from + chunk)));
                if (condition.test(smaller)) {
                    smallest = smaller;
                    candidates = children(smallest, parents);
                } else {
                    from += chunk;
                }
            }
        }
        return smallest;
    }

    private static List<Tag> children(Tag cib, Set<String> parents) {
        return cib.descendants().stream()
                .filter(t -> parents.contains(t.name()))
                .flatMap(t -> t.children().stream())
                .filter(t -> !t.get("name").equals("promotable")) // the history would not fit any more
                .toList();
    }

    private static Tag remove(Tag cib, List<Tag> elements) {
        Set<String> names = new TreeSet<>();
        elements.stream()
                .flatMap(t -> Stream.concat(Stream.of(t), t.descendants().stream()))
                .forEach(t -> names.add(t.get(RESOURCES.contains(t.name()) ? "id" : "uname")));
        names.remove("");
        Tag smaller = cib.without(t -> elements.contains(t) || refersTo(t, names));
        List<Tag> empty =
                smaller.descendants().stream().filter(CibShrinker::empty).toList();
        return empty.isEmpty() ? smaller : remove(smaller, empty);
    }

    private static boolean empty(Tag tag) {
        return NEED_CHILDREN.contains(tag.name())
                && Stream.of("rsc", "rsc-pattern", "first", "id-ref")
                        .allMatch(name -> tag.get(name).isEmpty())
                && tag.children().stream()
                        .noneMatch(t -> RESOURCES.contains(t.name()) || t.name().startsWith("resource_"));
    }

    private static boolean refersTo(Tag tag, Set<String> names) {
        if (Set.of("lrm_resource", "resource_ref", "obj_ref").contains(tag.name())) {
            return names.contains(tag.get("id").replaceFirst("(:\\d+|-(docker|podman|ip)-.*)$", ""));
        }
        return Stream.of("rsc", "with-rsc", "first", "then", "node", "uname")
                .map(tag::get)
                .anyMatch(names::contains);
    }
}
