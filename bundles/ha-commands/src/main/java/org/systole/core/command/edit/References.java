package org.systole.core.command.edit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.cib.Element;

/**
 * Keeps constraints and tags consistent with the resources. Fencing levels and access rules are not touched: a level
 * without one of its devices could confirm a fencing too early. The verifier refuses such a dangling reference.
 */
final class References {
    private static final List<String> ATTRIBUTES = List.of("rsc", "with-rsc", "first", "then");

    private References() {}

    /** Removes the references to these ids, and each set, constraint or tag that has no other member. */
    static void remove(Draft draft, Set<String> ids) {
        Set<String> removed = new TreeSet<>(ids);
        for (Element tag : draft.section("tags").children()) {
            List<Element> remaining = without(tag, ids).stream().toList();
            draft.replace(tag, remaining);
            if (remaining.isEmpty()) {
                removed.add(tag.id());
            }
        }
        draft.setSection(draft.section("constraints")
                .mapChildren(constraint -> without(constraint, removed).orElse(null)));
    }

    private static Optional<Element> without(Element element, Set<String> ids) {
        if (attributes(element).stream().anyMatch(name -> ids.contains(element.attribute(name, "")))) {
            return Optional.empty();
        }
        Element rest = element.mapChildren(child -> without(child, ids).orElse(null));
        return hasMembers(element) && !hasMembers(rest) ? Optional.empty() : Optional.of(rest);
    }

    private static boolean hasMembers(Element element) {
        return element.descendants().anyMatch(References::isReference);
    }

    private static boolean isReference(Element element) {
        return element.name().equals("resource_ref") || element.name().equals("obj_ref");
    }

    private static List<String> attributes(Element element) {
        return isReference(element) ? List.of("id") : ATTRIBUTES;
    }

    static void redirect(Draft draft, String from, String to) {
        draft.setSection(redirected(draft.section("constraints"), from, to));
        draft.configuration().child("tags").ifPresent(tags -> draft.setSection(redirected(tags, from, to)));
    }

    private static Element redirected(Element element, String from, String to) {
        Element result = element.mapChildren(child -> redirected(child, from, to));
        for (String name : attributes(element)) {
            result = element.attribute(name, "").equals(from) ? result.with(name, to) : result;
        }
        return result;
    }
}
