package org.systole.cib.view.resource;

import java.util.Optional;
import org.systole.cib.Derived;
import org.systole.cib.Element;

/**
 * What was last read from one top-level resource element. All views of all versions of a configuration share it, as
 * long as the element and the defaults stay the same.
 */
final class ResourceCache {
    private static final Derived<Optional<ResourceCache>> OF =
            new Derived<>(element -> isSelfContained(element) ? Optional.of(new ResourceCache()) : Optional.empty());

    private volatile Entry entry;

    /** Everything outside a self-contained element that its resource depends on. */
    record Defaults(Element resources, Element operations, boolean fencing) {
        boolean areSelfContained() {
            return isSelfContained(resources) && isSelfContained(operations);
        }
    }

    private record Entry(Defaults defaults, Resource resource) {}

    private ResourceCache() {}

    /** Empty if the resource depends on other elements or on the time. */
    static Optional<ResourceCache> of(Element element) {
        return OF.of(element);
    }

    /** A fence device keeps the time of its view, for the rules of its location constraints. */
    private static boolean isSelfContained(Element element) {
        return !element.anyMatch(part -> part.name().equals("date_expression")
                || part.attribute("id-ref").isPresent()
                || part.attribute("template").isPresent()
                || part.attribute("class", "").equals("stonith"));
    }

    Optional<Resource> get(Defaults defaults) {
        Entry last = entry;
        return last != null && last.defaults().equals(defaults) ? Optional.of(last.resource()) : Optional.empty();
    }

    void put(Defaults defaults, Resource resource) {
        entry = new Entry(defaults, resource);
    }
}
