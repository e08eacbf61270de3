package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.systole.cib.Derived;
import org.systole.cib.Element;

/**
 * How the findings about one top-level object can depend on other objects.
 *
 * @param keys the ids that it declares or refers to, and its addresses and devices
 * @param plain whether it matters only to objects with one of these keys, and no cluster option matters to it
 */
record ObjectLinks(List<String> keys, boolean plain) {
    private static final Derived<ObjectLinks> OF_RESOURCE = new Derived<>(object -> read(object, true));
    private static final Derived<ObjectLinks> OF_OTHER = new Derived<>(object -> read(object, false));

    /** Deeper objects are always verified, because only the deepest one is reported. */
    private static final int MAX_DEPTH = 10;

    private static final Set<String> REFERENCES =
            Set.of("id", "id-ref", "template", "rsc", "with-rsc", "first", "then", "reference");

    private static final Set<String> IN_RESOURCES = Set.of(
            "primitive",
            "group",
            "clone",
            "master",
            "meta_attributes",
            "instance_attributes",
            "utilization",
            "nvpair",
            "operations",
            "op");

    private static final Set<String> IN_CONSTRAINTS = Set.of(
            "rsc_location",
            "rsc_colocation",
            "rsc_order",
            "rsc_ticket",
            "resource_set",
            "resource_ref",
            "rule",
            "expression",
            "date_expression",
            "date_spec",
            "duration");

    static ObjectLinks of(String section, Element object) {
        return (section.equals("resources") ? OF_RESOURCE : OF_OTHER).of(object);
    }

    private static ObjectLinks read(Element object, boolean resource) {
        List<String> keys = new ArrayList<>();
        boolean plain = collect(object, resource ? IN_RESOURCES : IN_CONSTRAINTS, 1, keys);
        return new ObjectLinks(List.copyOf(keys), plain);
    }

    private static boolean collect(Element element, Set<String> plainTags, int depth, List<String> keys) {
        element.attributes().forEach((name, value) -> {
            if (REFERENCES.contains(name)) {
                keys.add(value);
            } else if (name.equals("devices")) {
                keys.addAll(List.of(value.split(",")));
            }
        });
        if (element.name().equals("nvpair")) {
            AddressRule.key(element).ifPresent(keys::add);
        }
        boolean plain = depth <= MAX_DEPTH && plainTags.contains(element.name()) && isPlain(element);
        for (Element child : element.children()) {
            plain &= collect(child, plainTags, depth + 1, keys);
        }
        return plain;
    }

    private static boolean isPlain(Element element) {
        if (element.attribute("id-ref").isPresent()) {
            return false;
        }
        String name = element.attribute("name", "");
        return switch (element.name()) {
            case "primitive" ->
                !element.id().isBlank()
                        && element.attribute("template").isEmpty()
                        && !element.attribute("class", "").equals("stonith")
                        && !element.attribute("type", "").equals("remote")
                        && (!element.attribute("type", "").startsWith("Filesystem") || hasDevice(element));
            case "nvpair" -> !name.equals("requires") && !name.equals("remote-node");
            case "rsc_location" -> element.attribute("rsc-pattern").isEmpty();
            default -> true;
        };
    }

    /** Mounts without a device count as mounts of the same one, although they share no key. */
    private static boolean hasDevice(Element mount) {
        String device = Document.parameter(mount, "device")
                .map(pair -> pair.attribute("value", ""))
                .orElse("");
        return !device.isBlank() && !device.equals("#default");
    }
}
