package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.systole.cib.ChangedRange;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;

/** Two whole CIBs, and the top-level objects in which their configurations differ. Most checks read only those. */
public final class ProposedChange {
    private final Element before;
    private final Element after;
    private final Element oldObjects;
    private final Element newObjects;
    private List<Finding> findings;

    public ProposedChange(Element before, Element after) {
        this.before = before;
        this.after = after;
        this.oldObjects = onlyIn(before.childOrEmpty("configuration"), after.childOrEmpty("configuration"));
        this.newObjects = onlyIn(after.childOrEmpty("configuration"), before.childOrEmpty("configuration"));
    }

    public Element before() {
        return before;
    }

    public Element after() {
        return after;
    }

    /** A {@code <configuration>} with the objects that are changed or deleted, as they were. */
    Element oldObjects() {
        return oldObjects;
    }

    /** A {@code <configuration>} with the objects that are changed or created. */
    Element newObjects() {
        return newObjects;
    }

    boolean touches(String... sections) {
        return List.of(sections).stream()
                .anyMatch(section -> oldObjects.child(section).isPresent()
                        || newObjects.child(section).isPresent());
    }

    /** The errors and warnings of the verifier that the change adds. */
    public List<Finding> findings() {
        if (findings == null) {
            findings = Verifier.addedBy(before, after);
        }
        return findings;
    }

    private static Element onlyIn(Element configuration, Element other) {
        return configuration.mapChildren(section -> {
            List<Element> objects = onlyIn(
                    section.children(), other.childOrEmpty(section.name()).children());
            return objects.isEmpty() ? null : section.withChildren(objects);
        });
    }

    /** Skips the equal ends first, because most changes affect one object of many, and hashing reads all of one. */
    private static List<Element> onlyIn(List<Element> objects, List<Element> others) {
        ChangedRange range = ChangedRange.of(objects, others);
        List<Element> rest = new ArrayList<>(range.in(objects));
        rest.removeIf(new HashSet<>(range.in(others))::contains);
        return rest;
    }
}
