package org.systole.simulator;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/** What operators write, and how they find what they write about. */
final class Changes {
    /** A word where a number is wanted. */
    static final String TYPO = "maybe";

    private Changes() {}

    /** The primitives that are no fencing devices, at any level. */
    static List<Element> services(Element configuration) {
        return configuration
                .childOrEmpty("resources")
                .descendants()
                .filter(e -> e.name().equals("primitive") && !Configurations.isDevice(e.id()))
                .toList();
    }

    /** The value that a service has itself for a parameter. */
    static String value(Element service, String name) {
        return service.childOrEmpty("instance_attributes")
                .children("nvpair")
                .filter(p -> p.attribute("name", "").equals(name))
                .map(p -> p.attribute("value", ""))
                .findFirst()
                .orElse("");
    }

    /** The one parameter of a service, changed. */
    static Element parameter(Element service, String name, String value) {
        String id = service.childOrEmpty("instance_attributes")
                .children("nvpair")
                .filter(p -> p.attribute("name", "").equals(name))
                .map(Element::id)
                .findFirst()
                .orElse(service.id() + "-" + name);
        Element pair = Element.of("nvpair", "id", id, "name", name, "value", value);
        Element set = Element.of(
                "instance_attributes",
                "id",
                service.childOrEmpty("instance_attributes").id());
        return Element.of("primitive", "id", service.id()).and(set.and(pair));
    }

    /** The part of a configuration as an operator types it. */
    static Element xml(String text, Object... values) {
        try {
            return Xml.parse("an operator's change", text.formatted(values));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    /** The element with every element below it passed through the function, the deepest first; null drops one. */
    static Element everywhere(Element element, UnaryOperator<Element> change) {
        return element.mapChildren(c -> change.apply(everywhere(c, change)));
    }

    /** The resources with one element in place of another, or with none. */
    static Element replaced(Element resources, Element old, Stream<Element> others) {
        List<Element> instead = others.toList();
        return resources.withChildren(resources.children().stream()
                .flatMap(c -> c.equals(old) ? instead.stream() : Stream.of(c))
                .toList());
    }

    /** The configuration as it should be: no typing mistakes, and no node or service set aside. */
    static Element corrected(Element configuration) {
        return everywhere(configuration, e -> {
            boolean set = e.name().equals("nvpair");
            return switch (set ? e.attribute("name", "") : "") {
                case "size" -> e.attribute("value", "").equals(TYPO) ? e.with("value", "1") : e;
                case "standby", "maintenance-mode" -> e.with("value", "false");
                case "is-managed" -> e.with("value", "true");
                default -> e;
            };
        });
    }
}
