package org.systole.core.state;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Definition;

/** Writes and reads the values in the XML of entries, snapshots and backups. */
public final class StoredXml {
    private StoredXml() {}

    /** An element whose attributes have the string form of the values. */
    public static Element of(String name, Object... attributes) {
        return Element.of(name, Arrays.stream(attributes).map(String::valueOf).toArray(String[]::new));
    }

    public static String names(Collection<NodeId> nodes) {
        return String.join(" ", nodes.stream().map(NodeId::value).toList());
    }

    public static String text(Optional<?> value) {
        return value.map(Object::toString).orElse("");
    }

    /** Adds the definition, if there is one. */
    public static Element withDefinition(Element element, Optional<Definition> definition) {
        return definition
                .map(d -> element.and(of("definition", "agent", d.agent())
                        .withChildren(d.parameters().entrySet().stream()
                                .map(p -> of("parameter", "name", p.getKey(), "value", p.getValue()))
                                .toList())))
                .orElse(element);
    }

    public static Optional<Definition> definition(Element e) {
        return e.child("definition").map(d -> {
            TreeMap<String, String> parameters = new TreeMap<>();
            d.children("parameter").forEach(p -> parameters.put(need(p, "name"), need(p, "value")));
            return new Definition(need(d, "agent"), parameters);
        });
    }

    public static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(" +"));
    }

    public static List<NodeId> nodes(String text) {
        return words(text).stream().map(NodeId::new).toList();
    }

    public static String need(Element e, String attribute) {
        return e.attribute(attribute)
                .orElseThrow(() -> new IllegalArgumentException("<" + e.name() + "> lacks " + attribute));
    }

    public static long number(Element e, String attribute) {
        return Long.parseLong(need(e, attribute));
    }

    public static NodeId node(Element e, String attribute) {
        return new NodeId(need(e, attribute));
    }
}
