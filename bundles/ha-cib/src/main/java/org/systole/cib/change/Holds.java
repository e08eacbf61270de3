package org.systole.cib.change;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.support.Booleans;

/**
 * The pairs by which an operator keeps the cluster away from a resource or a node, such as {@code target-role=Stopped},
 * and how resources inherit them. A set with a rule is a schedule, and has no holds.
 */
final class Holds {
    private static final String META = "meta_attributes";
    private static final String ROLE = "target-role";
    private static final String MANAGED = "is-managed";
    private static final List<String> OF_RESOURCES = List.of(ROLE, MANAGED, "maintenance");

    private Holds() {}

    /** Whether the pair holds its owner. */
    static boolean isHold(Element owner, Element set, Element pair) {
        return canHold(owner, set, pair) && hasValue(pair, true);
    }

    /** Whether the pair has the opposite value, which is also the default. */
    static boolean isRelease(Element owner, Element set, Element pair) {
        return canHold(owner, set, pair) && hasValue(pair, false);
    }

    private static boolean canHold(Element owner, Element set, Element pair) {
        List<String> names = switch (owner.name()) {
            case "crm_config" -> List.of("maintenance-mode", "stop-all-resources");
            case "node" -> set.name().equals("utilization") ? List.of() : List.of("standby", "maintenance");
            case "primitive", "group", "clone", "master", "bundle", "template", "rsc_defaults" ->
                set.name().equals(META) ? OF_RESOURCES : List.of();
            default -> List.of();
        };
        return names.contains(name(pair)) && set.child("rule").isEmpty();
    }

    private static boolean hasValue(Element pair, boolean holding) {
        String value = pair.attribute("value", "");
        if (name(pair).equals(ROLE)) {
            return value.equalsIgnoreCase(holding ? "Stopped" : "Started");
        }
        boolean truth = holding != name(pair).equals(MANAGED);
        return Booleans.parse(value, !truth) == truth;
    }

    /** Each resource's id with each of these names for which it would otherwise inherit more than the default. */
    static Set<String> inheritedNames(Element configuration) {
        Set<String> found = new TreeSet<>();
        Element resources = configuration.childOrEmpty("resources");
        List<Element> templates = resources.children("template").toList();
        walk(
                resources,
                List.of(configuration.childOrEmpty("rsc_defaults")),
                (resource, parents) -> Stream.concat(parents.stream(), templates.stream())
                        .flatMap(parent -> parent.children(META))
                        .flatMap(set -> set.attribute("id-ref").isPresent()
                                ? OF_RESOURCES.stream()
                                : set.children("nvpair")
                                        .filter(pair -> OF_RESOURCES.contains(name(pair)) && !hasValue(pair, false))
                                        .map(Holds::name))
                        .forEach(name -> found.add(resource.id() + " " + name)));
        return found;
    }

    private static void walk(Element parent, List<Element> parents, BiConsumer<Element, List<Element>> visitor) {
        for (Element child : parent.children()) {
            if (isResource(child)) {
                visitor.accept(child, parents);
                if (!child.name().equals("primitive")) {
                    walk(child, with(parents, child), visitor);
                }
            }
        }
    }

    private static boolean isResource(Element element) {
        return switch (element.name()) {
            case "primitive", "group", "clone", "master", "bundle" -> true;
            default -> false;
        };
    }

    private static List<Element> with(List<Element> parents, Element child) {
        return Stream.concat(parents.stream(), Stream.of(child)).toList();
    }

    /** The pair that decides for the last element of the path. */
    private static Optional<Element> effective(List<Element> path, String name) {
        return path.stream()
                .flatMap(owner -> owner.children(META)
                        .filter(set -> set.child("rule").isEmpty())
                        .flatMap(set -> set.children("nvpair"))
                        .filter(pair -> name(pair).equals(name))
                        .limit(1))
                .reduce((outer, inner) -> inner);
    }

    private static boolean isHeld(List<Element> path, String name) {
        return effective(path, name).filter(pair -> hasValue(pair, true)).isPresent();
    }

    /** For each primitive, the path from {@code rsc_defaults} to it. */
    private static SortedMap<String, List<Element>> paths(Element configuration) {
        SortedMap<String, List<Element>> paths = new TreeMap<>();
        walk(
                configuration.childOrEmpty("resources"),
                List.of(configuration.childOrEmpty("rsc_defaults")),
                (resource, parents) -> {
                    if (resource.name().equals("primitive")) {
                        paths.put(resource.id(), with(parents, resource));
                    }
                });
        return paths;
    }

    /**
     * Gives a primitive its own hold where it would lose one by a new name, other parents or a member's value. All
     * elements are {@code <configuration>}s.
     *
     * @param stated has the values that end a hold
     * @param listener gets each primitive, and the hold that it keeps
     */
    static Element followingPrimitives(
            Element current, Element stated, Element result, BiConsumer<Element, Element> listener) {
        SortedMap<String, List<Element>> held = paths(current);
        held.values().removeIf(path -> OF_RESOURCES.stream().noneMatch(name -> isHeld(path, name)));
        if (held.isEmpty()) {
            return result;
        }
        Map<String, String> renames = Renames.between(current, result);
        Map<String, List<Element>> statements = paths(stated);
        Map<String, List<Element>> next = paths(result);
        addNewMembers(held, current, next, renames.values());
        Set<String> ids = result.descendants().map(Element::id).collect(Collectors.toCollection(TreeSet::new));
        Map<String, Element> changed = new TreeMap<>();
        held.forEach((oldId, path) -> {
            String id = renames.getOrDefault(oldId, oldId);
            for (String name : OF_RESOURCES) {
                if (next.containsKey(id)
                        && isHeld(path, name)
                        && !isHeld(next.get(id), name)
                        && !isStated(path, statements.getOrDefault(id, List.of()), name)) {
                    List<Element> parents = next.get(id).subList(0, next.get(id).size() - 1);
                    Element hold = effective(path, name).orElseThrow();
                    Element primitive =
                            without(changed.getOrDefault(id, next.get(id).get(parents.size())), name);
                    changed.put(id, isHeld(parents, name) ? primitive : withPair(primitive, hold, ids));
                    listener.accept(primitive, hold);
                }
            }
        });
        return changed.isEmpty() ? result : result.replacing(replaced(result.childOrEmpty("resources"), changed));
    }

    /** A new member of a held group or clone is held by it too. */
    private static void addNewMembers(
            SortedMap<String, List<Element>> held,
            Element current,
            Map<String, List<Element>> next,
            Collection<String> renamed) {
        Set<String> old = paths(current).keySet();
        Map<String, List<Element>> parents = new TreeMap<>();
        held.values().stream()
                .filter(path -> path.size() > 2)
                .forEach(path -> parents.put(path.get(path.size() - 2).id(), path.subList(1, path.size() - 1)));
        next.forEach((id, path) -> {
            List<Element> holders = parents.get(path.get(path.size() - 2).id());
            if (holders != null && !old.contains(id) && !renamed.contains(id)) {
                held.put(id, with(holders, Element.of("primitive", "id", id)));
            }
        });
    }

    /**
     * Whether a replacement says something about the hold on a primitive. If a group or clone has the hold, a member's
     * value counts only beside a value for that parent: alone, it may be older than the hold.
     */
    private static boolean isStated(List<Element> held, List<Element> stated, String name) {
        Element holder = held.reversed().stream()
                .filter(owner -> effective(List.of(owner), name).isPresent())
                .findFirst()
                .orElseThrow();
        List<Element> parents = stated.stream().filter(Holds::isParent).toList();
        if (!isParent(holder) || parents.isEmpty()) {
            return effective(stated, name).isPresent();
        }
        List<Element> same = parents.stream()
                .filter(parent -> parent.id().equals(holder.id()))
                .toList();
        return effective(same.isEmpty() ? parents : same, name).isPresent();
    }

    private static boolean isParent(Element element) {
        return isResource(element) && !element.name().equals("primitive");
    }

    private static Element without(Element primitive, String name) {
        return primitive.mapChildren(
                set -> set.name().equals(META) && set.child("rule").isEmpty()
                        ? set.mapChildren(pair -> name(pair).equals(name) ? null : pair)
                        : set);
    }

    private static Element withPair(Element primitive, Element hold, Set<String> ids) {
        List<Element> children = new ArrayList<>(primitive.children());
        Element set = primitive
                .children(META)
                .filter(own ->
                        own.child("rule").isEmpty() && own.attribute("id-ref").isEmpty())
                .findFirst()
                .orElseGet(() -> Element.of(META, "id", freeId(primitive.id() + "-" + META, ids)));
        Element extended = set.and(hold.with("id", freeId(set.id() + "-" + name(hold), ids)));
        if (children.contains(set)) {
            children.set(children.indexOf(set), extended);
        } else {
            children.add(extended);
        }
        return primitive.withChildren(children);
    }

    private static String freeId(String base, Set<String> ids) {
        String id = base;
        for (int suffix = 1; !ids.add(id); suffix++) {
            id = base + "-" + suffix;
        }
        return id;
    }

    private static Element replaced(Element parent, Map<String, Element> primitives) {
        return parent.mapChildren(child -> child.name().equals("primitive")
                ? primitives.getOrDefault(child.id(), child)
                : isResource(child) ? replaced(child, primitives) : child);
    }

    private static String name(Element pair) {
        return pair.attribute("name", "");
    }
}
