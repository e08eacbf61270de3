package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * Recognizes the primitives and alerts that a change renames: it deletes one, and creates one with the same agent and
 * parameters. With any other difference, or several candidates, a secret could reach the wrong server. An object can
 * also take the name of another that is renamed, as when two swap their names.
 */
public final class Renames {
    private Renames() {}

    /** The new id for each old one. Takes two {@code <cib>} or {@code <configuration>} elements. */
    public static SortedMap<String, String> between(Element before, Element after) {
        SortedMap<String, String> renames = new TreeMap<>();
        List<Element> oldTops = tops(before);
        List<Element> newTops = tops(after);
        Map<String, Element> old = byId(withoutCommonEnds(oldTops, newTops));
        Map<String, Element> next = byId(withoutCommonEnds(newTops, oldTops));
        renames.putAll(pairs(old, next, id -> !old.containsKey(id) || !next.containsKey(id)));
        SortedMap<String, String> moved = pairs(
                old,
                next,
                id -> !old.containsKey(id)
                        || !next.containsKey(id)
                        || (!old.get(id).equals(next.get(id))
                                && !definition(old.get(id)).equals(definition(next.get(id)))));
        // An object that keeps its name and merely gets the parameters of another one is updated.
        for (int size = -1; size != moved.size(); ) {
            size = moved.size();
            Map<String, String> known = new TreeMap<>(moved);
            moved.entrySet()
                    .removeIf(move -> (next.containsKey(move.getKey()) && !known.containsValue(move.getKey()))
                            || (old.containsKey(move.getValue()) && !known.containsKey(move.getValue())));
        }
        renames.putAll(moved);
        return renames;
    }

    /** Pairs those of the candidates that are the only ones with their definition on both sides. */
    private static SortedMap<String, String> pairs(
            Map<String, Element> before, Map<String, Element> after, Predicate<String> isCandidate) {
        SortedMap<String, String> pairs = new TreeMap<>();
        Map<String, List<String>> deleted = idsByDefinition(before, isCandidate);
        if (!deleted.isEmpty()) {
            idsByDefinition(after, isCandidate).forEach((definition, created) -> {
                List<String> old = deleted.getOrDefault(definition, List.of());
                if (old.size() == 1 && created.size() == 1) {
                    pairs.put(old.get(0), created.get(0));
                }
            });
        }
        return pairs;
    }

    /** An unchanged object takes no part in a rename, and most changes leave nearly all unchanged. */
    private static List<Element> withoutCommonEnds(List<Element> tops, List<Element> others) {
        int shorter = Math.min(tops.size(), others.size());
        int start = 0;
        while (start < shorter && tops.get(start).equals(others.get(start))) {
            start++;
        }
        int end = 0;
        while (start + end < shorter && tops.get(tops.size() - 1 - end).equals(others.get(others.size() - 1 - end))) {
            end++;
        }
        return tops.subList(start, tops.size() - end);
    }

    private static Map<String, Element> byId(List<Element> tops) {
        Map<String, Element> objects = new TreeMap<>();
        tops.stream()
                .flatMap(Element::descendants)
                .filter(Renames::isObject)
                .forEach(object -> objects.put(object.id(), object));
        return objects;
    }

    /** The first document with the new ids of the second. */
    static Element applied(Element before, Element after) {
        Map<String, String> renames = between(before, after);
        if (renames.isEmpty()) {
            return before;
        }
        Map<String, Element> created = byId(tops(after));
        return renamed(before, id -> Optional.ofNullable(renames.get(id)).map(created::get));
    }

    private static Element renamed(Element element, Function<String, Optional<Element>> successor) {
        if (!isObject(element)) {
            return element.mapChildren(child -> renamed(child, successor));
        }
        return successor
                .apply(element.id())
                .map(next -> element.with("id", next.id()).mapChildren(part -> renamedPart(part, element, next)))
                .orElse(element);
    }

    /** The id of a recipient often contains that of its alert. It is recognized by an address that no other has. */
    private static Element renamedPart(Element part, Element before, Element after) {
        List<Element> successors = sameRecipients(part, after);
        return successors.size() == 1 && sameRecipients(part, before).size() == 1
                ? part.with("id", successors.get(0).id())
                : part;
    }

    private static List<Element> sameRecipients(Element part, Element alert) {
        return alert.children("recipient")
                .filter(other -> other.name().equals(part.name())
                        && Secrets.covered(other)
                                .attribute("value")
                                .equals(Secrets.covered(part).attribute("value")))
                .toList();
    }

    private static boolean isObject(Element element) {
        return element.name().equals("primitive") || element.name().equals("alert");
    }

    private static Map<String, List<String>> idsByDefinition(
            Map<String, Element> objects, Predicate<String> isCandidate) {
        return objects.values().stream()
                .filter(object -> !object.id().isEmpty() && isCandidate.test(object.id()))
                .collect(Collectors.groupingBy(
                        Renames::definition, TreeMap::new, Collectors.mapping(Element::id, Collectors.toList())));
    }

    /** The top-level resources, and the alerts. */
    private static List<Element> tops(Element document) {
        Element configuration = document.child("configuration").orElse(document);
        List<Element> tops =
                new ArrayList<>(configuration.childOrEmpty("resources").children());
        tops.addAll(configuration.childOrEmpty("alerts").children());
        return tops;
    }

    /** The agent and parameters of a primitive or an alert. Secrets count as masked, as in an exported file. */
    public static String definition(Element object) {
        Element masked = Secrets.masked(object);
        Stream<String> agent =
                Stream.of("class", "provider", "type", "template", "path").map(name -> masked.attribute(name, ""));
        Stream<String> settings = masked.children().stream()
                .filter(part ->
                        part.name().equals("instance_attributes") || part.name().equals("recipient"))
                .flatMap(Element::descendants)
                .filter(part -> part.attribute("value").isPresent()
                        || part.attribute("id-ref").isPresent())
                .map(part -> part.attribute("name", "") + "=" + part.attribute("value", part.attribute("id-ref", "")))
                .map(setting -> setting.replaceFirst("=lrm://\\z", "=" + Secrets.STARS))
                .sorted();
        return Stream.concat(agent, settings).collect(Collectors.joining("\0"));
    }
}
