package org.systole.cib.verify;

import java.util.List;
import org.systole.cib.Derived;
import org.systole.cib.Element;

/** Remembers in which resources and constraints some rules find no error. The rules must not compare objects. */
final class SuspectObjects {
    private final Derived<Element> suspects;

    SuspectObjects(List<Rule> rules) {
        Derived<Boolean> faulty = new Derived<>(object ->
                !Verifier.errors(Element.of("configuration").and(object), rules).isEmpty());
        this.suspects = new Derived<>(section -> section.mapChildren(
                object -> ObjectLinks.of(section.name(), object).plain() && !faulty.of(object) ? null : object));
    }

    /** A {@code <configuration>} in which the rules find the same errors as in the given one. */
    Element excerpt(Element configuration) {
        Element excerpt = configuration.mapChildren(section ->
                List.of("resources", "constraints").contains(section.name()) ? suspects.of(section) : section);
        // A reference may lead into any object.
        return excerpt.anyMatch(element -> element.attribute("id-ref").isPresent()) ? configuration : excerpt;
    }
}
