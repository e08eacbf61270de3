package org.systole.cib.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * Ends the ACL permissions whose {@code reference} names a deleted resource, or a part of one. Otherwise they would
 * apply to a worker or a later resource of that name.
 */
final class AclReferences {
    private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master", "bundle", "template");

    private AclReferences() {}

    /** Takes two {@code <cib>} elements. Refuses a change in which a {@code deny} might stop covering a resource. */
    static Edit withoutEnded(Element before, Edit.Done edit) {
        Element next = edit.cib().childOrEmpty("configuration");
        Element acls = next.childOrEmpty("acls");
        Element old = before.childOrEmpty("configuration").childOrEmpty("resources");
        Element resources = next.childOrEmpty("resources");
        if (!acls.anyMatch(part -> part.attribute("reference").isPresent()) || old.equals(resources)) {
            return edit;
        }
        Set<String> remaining = ids(resources.descendants());
        Map<String, Element> deleted = new TreeMap<>();
        resourcesIn(old)
                .filter(resource -> !remaining.contains(resource.id()))
                .flatMap(Element::descendants)
                .filter(part -> !part.id().isEmpty() && !remaining.contains(part.id()))
                .forEach(part -> deleted.put(part.id(), part));
        boolean creates = !ids(resourcesIn(old)).containsAll(ids(resourcesIn(resources)));
        List<Element> ended = new ArrayList<>();
        for (Element permission : acls.descendants().toList()) {
            Element target = deleted.get(permission.attribute("reference", ""));
            boolean denies = !permission.attribute("kind", "").matches("read|write");
            if (target == null) {
                continue;
            }
            if (denies && (creates || resourcesIn(target).anyMatch(member -> remaining.contains(member.id())))) {
                return new Edit.No(
                        Outcome.INVALID,
                        "the ACL permission " + permission.id() + " denies access to " + target.id()
                                + ", whose name or members this change replaces; change its reference or delete it");
            }
            // A deny also covers a worker or an account of that name, and must continue to.
            if (!denies || !next.anyMatch(part -> part.id().equals(target.id()))) {
                ended.add(permission);
            }
        }
        if (ended.isEmpty()) {
            return edit;
        }
        Element rest = acls.mapChildren(role -> role.mapChildren(part -> ended.contains(part) ? null : part));
        return new Edit.Done(
                edit.cib().replacing(next.replacing(rest)),
                edit.note() + "\n  ACL permissions that ended with their resources: "
                        + String.join(", ", ids(ended.stream())) + ".");
    }

    private static Stream<Element> resourcesIn(Element parent) {
        return parent.descendants().filter(element -> RESOURCES.contains(element.name()));
    }

    private static Set<String> ids(Stream<Element> elements) {
        return elements.map(Element::id).collect(Collectors.toCollection(TreeSet::new));
    }
}
