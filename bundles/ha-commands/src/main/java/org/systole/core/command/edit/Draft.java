package org.systole.core.command.edit;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.IdScope;
import org.systole.cib.verify.Values;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;

/** A configuration while one command edits it. */
public final class Draft {
    private final Set<String> usedIds = new HashSet<>();
    private Element configuration;

    public Draft(Element configuration) {
        this.configuration = configuration;
        configuration
                .descendants()
                .filter(element -> IdScope.of(element.name()) == IdScope.CONFIGURATION)
                .forEach(element -> usedIds.add(element.id()));
    }

    public Element configuration() {
        return configuration;
    }

    Element section(String name) {
        return configuration.childOrEmpty(name);
    }

    void setSection(Element section) {
        configuration = configuration.replacing(section);
    }

    void append(String section, Element object) {
        setSection(section(section).and(object));
    }

    ResourceTree resources() {
        return new ResourceTree(Element.of("cib").and(configuration));
    }

    List<Element> resourcesNamed(String... elementNames) {
        return section("resources")
                .descendants()
                .filter(element -> List.of(elementNames).contains(element.name()))
                .toList();
    }

    /** The group, clone or bundle that contains the resource. */
    Optional<Element> parent(Element resource) {
        return resources().path(resource.id()).filter(path -> path.size() > 1).map(path -> path.get(path.size() - 2));
    }

    /** Reserves an id that the user chose. */
    String claimId(String id) throws Refusal {
        if (!Values.isId(id)) {
            throw Refusal.of(
                    ExitCode.DATA,
                    id,
                    "id",
                    "'" + id
                            + "' is not a valid name; use letters, digits, '_', '-' and '.', and begin with a letter.");
        }
        if (!usedIds.add(id)) {
            throw Refusal.of(
                    ExitCode.EXISTS,
                    id,
                    "id",
                    "The name '" + id + "' is already in use; choose another, or update that object.");
        }
        return id;
    }

    /** Reserves an unused id that resembles the given text. */
    String generateId(String text) {
        String base = Values.toId(text).replaceFirst("^\\.", "_");
        String id = base;
        for (int suffix = 2; !usedIds.add(id); suffix++) {
            id = base + "-" + suffix;
        }
        return id;
    }

    /** Stores a new version of the object with the same element name and id. */
    void update(Element object) {
        replace(object, List.of(object));
    }

    /** Removes the object, and frees its ids for a later line of a batch. A reference has the id of its target. */
    void delete(Element object) {
        replace(object, List.of());
        object.descendants()
                .filter(part -> !part.name().endsWith("_ref"))
                .map(Element::id)
                .forEach(usedIds::remove);
    }

    void replace(Element object, List<Element> replacements) {
        configuration = replaced(configuration, object, replacements);
    }

    private static Element replaced(Element parent, Element object, List<Element> replacements) {
        return parent.withChildren(parent.children().stream()
                .flatMap(child ->
                        child.name().equals(object.name()) && child.id().equals(object.id())
                                ? replacements.stream()
                                : Stream.of(replaced(child, object, replacements)))
                .toList());
    }

    /** An edit of something that is shared through {@code id-ref} would change other objects too, or have no effect. */
    void requireUnshared(Element part) throws Refusal {
        Set<String> referenced = configuration
                .descendants()
                .flatMap(element -> element.attribute("id-ref").stream())
                .collect(Collectors.toSet());
        Optional<Element> shared = part.descendants()
                .filter(element -> element.attribute("id-ref").isPresent() || referenced.contains(element.id()))
                .findFirst();
        if (shared.isPresent()) {
            throw new Refusal(
                    ExitCode.UNIMPLEMENTED,
                    "'" + shared.get().attribute("id-ref", shared.get().id())
                            + "' is shared through id-ref; change it with systole apply.");
        }
    }
}
