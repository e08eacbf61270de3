package org.systole.core.command.yaml;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Values;

/**
 * Adds what YAML leaves out, from the corresponding elements of the current configuration: inner ids, empty sets,
 * masked secrets, and order where it has no meaning. So an object that was not edited stays exactly as it is.
 */
final class OmittedIds {
    private static final Set<String> CONTAINERS =
            Set.of("instance_attributes", "meta_attributes", "cluster_property_set", "utilization", "operations");
    private static final String BOOTSTRAP = "cib-bootstrap-options";

    private final Map<String, Element> current = new HashMap<>();
    private final Set<String> given = new HashSet<>();
    private final Set<String> used = new HashSet<>();

    private OmittedIds() {}

    static Element complete(Element read, Element configuration) {
        OmittedIds ids = new OmittedIds();
        configuration
                .descendants()
                .filter(element -> !element.id().isEmpty())
                .forEach(element -> ids.current.put(identity(element), element));
        read.descendants()
                .filter(element -> !element.id().isEmpty())
                .map(OmittedIds::identity)
                .forEach(ids.given::add);
        Stream.concat(read.descendants(), configuration.descendants())
                .map(Element::id)
                .forEach(ids.used::add);
        return read.mapChildren(
                section -> ids.withChildren(section, configuration.childOrEmpty(section.name()), section.name()));
    }

    private Element withChildren(Element element, Element old, String prefix) {
        Map<String, Deque<Element>> candidates = new HashMap<>();
        old.children().stream()
                .filter(child -> !given.contains(identity(child))
                        && child.attribute("id-ref").isEmpty())
                .filter(child -> !CONTAINERS.contains(child.name())
                        || child.child("rule").isEmpty())
                .sorted(Comparator.comparing(child -> !child.id().equals(BOOTSTRAP)))
                .forEach(child -> candidates
                        .computeIfAbsent(key(child), key -> new ArrayDeque<>())
                        .add(child));
        Element result = element.mapChildren(child -> {
            if (child.attribute("id-ref").isPresent()) {
                return child;
            }
            Element match = child.id().isEmpty()
                    ? take(candidates.getOrDefault(key(child), new ArrayDeque<>()), child)
                    : current.get(identity(child));
            return completeChild(child, match == null ? Element.of(child.name()) : match, prefix);
        });
        return significant(result).equals(significant(old)) ? result.withChildren(old.children()) : result;
    }

    /** An export can omit a whole set, so the first set that has one of the names comes before the others. */
    private static Element take(Deque<Element> candidates, Element child) {
        if (candidates.size() < 2 || !CONTAINERS.contains(child.name())) {
            return candidates.poll();
        }
        Set<String> names = child.children("nvpair").map(OmittedIds::key).collect(Collectors.toSet());
        Element match = candidates.stream()
                .filter(set -> set.children("nvpair").map(OmittedIds::key).anyMatch(names::contains))
                .findFirst()
                .orElse(candidates.peek());
        candidates.remove(match);
        return match;
    }

    private Element completeChild(Element child, Element old, String prefix) {
        Element result = child;
        if (!old.id().isEmpty()) {
            result = result.with("id", old.id());
        } else if (child.attribute("id").equals(Optional.of(""))) {
            result = result.with("id", generate(child, prefix));
        }
        result = Secrets.uncovered(old, result);

        return withChildren(
                result,
                old,
                result.attribute("uname").map(name -> "nodes-" + name).orElse(result.attribute("id", prefix)));
    }

    private String generate(Element element, String prefix) {
        String base = element.name().equals("cluster_property_set")
                ? BOOTSTRAP
                : Values.toId(prefix + "-" + element.attribute("name", element.name()));
        String id = base;
        for (int suffix = used.size(); !used.add(id); suffix++) {
            id = base + "-" + suffix;
        }
        return id;
    }

    private List<Element> significant(Element parent) {
        return parent.children().stream()
                .filter(child -> !CONTAINERS.contains(child.name())
                        || !child.children().isEmpty()
                        || !child.without("id").attributes().isEmpty()
                        || given.contains(identity(child)))
                .sorted(Comparator.comparing(child -> child.name().equals("nvpair") ? key(child) : child.name()))
                .toList();
    }

    private static String identity(Element element) {
        return element.name() + " " + element.id();
    }

    /** What identifies an element among its siblings. Those with equal keys correspond in their order. */
    private static String key(Element element) {
        List<String> attributes = switch (element.name()) {
            case "recipient" -> List.of("value");
            case "fencing-level" -> List.of("index", "target", "target-pattern", "target-attribute", "target-value");
            default -> List.of("name", "uname");
        };
        return element.name() + attributes.stream().map(element::attribute).toList();
    }
}
