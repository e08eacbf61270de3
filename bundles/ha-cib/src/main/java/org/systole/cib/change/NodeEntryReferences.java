package org.systole.cib.change;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.IdScope;

/** Finds references into a {@code <node>} element, such as another node's {@code id-ref} to its attributes. */
public final class NodeEntryReferences {
    private NodeEntryReferences() {}

    /** Why the entry of this node must stay in the {@code <configuration>}. */
    public static Optional<String> refusal(Element configuration, String node) {
        Element nodes = configuration.childOrEmpty("nodes");
        Predicate<Element> isEntry =
                entry -> entry.attribute("uname", entry.id()).equals(node);
        Element rest = configuration.replacing(nodes.mapChildren(entry -> isEntry.test(entry) ? null : entry));
        Set<String> lost = ids(nodes);
        lost.removeAll(ids(rest));
        return rest.descendants()
                .flatMap(element -> Stream.of("id-ref", "reference")
                        .flatMap(name -> element.attribute(name).stream())
                        .filter(lost::contains)
                        .map(id -> ("<" + element.name() + "> " + element.id()).strip() + " refers to '" + id
                                + "' in the entry of " + node + "; move that object or delete the reference first"))
                .findFirst();
    }

    /**
     * Resolves the references to what only the node entries of {@code whole} define. The first {@code id-ref} to such
     * an element becomes its definition, and a permission on one is dropped, unless it has been moved in this way.
     *
     * @param rest the same {@code <configuration>} without some entries
     */
    static Element resolved(Element whole, Element rest) {
        Map<String, Element> lost = new TreeMap<>();
        whole.childOrEmpty("nodes")
                .descendants()
                .filter(element -> IdScope.key(element).isPresent())
                .forEach(element -> lost.put(element.id(), element));
        lost.keySet().removeAll(ids(rest));
        if (lost.isEmpty()) {
            return rest;
        }
        Element defined = withDefinitions(rest, lost, Set.copyOf(lost.keySet()));
        return defined.mapChildren(section -> section.name().equals("acls")
                ? section.mapChildren(role -> role.mapChildren(
                        permission -> lost.containsKey(permission.attribute("reference", "")) ? null : permission))
                : section);
    }

    /** Removes what it defines from {@code undefined}. A part that is already defined elsewhere becomes a reference. */
    private static Element withDefinitions(Element parent, Map<String, Element> undefined, Set<String> moving) {
        return parent.mapChildren(child -> {
            Element definition = undefined.remove(child.attribute("id-ref", ""));
            if (definition == null
                    && moving.contains(child.id())
                    && IdScope.key(child).isPresent()) {
                definition = undefined.remove(child.id());
                if (definition == null) {
                    return Element.of(child.name(), "id-ref", child.id());
                }
            }
            return withDefinitions(definition == null ? child : definition, undefined, moving);
        });
    }

    private static Set<String> ids(Element parent) {
        return parent.descendants()
                .filter(element -> IdScope.key(element).isPresent())
                .map(Element::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
