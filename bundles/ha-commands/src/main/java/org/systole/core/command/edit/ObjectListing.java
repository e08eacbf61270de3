package org.systole.core.command.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.check.AgentNames;
import org.systole.support.CommandLines;

/** Formats configuration objects for {@code list} and {@code show}. Secrets are masked. */
public final class ObjectListing {
    private static final Map<String, String> LABELS = Map.of(
            "instance_attributes",
            "parameters",
            "meta_attributes",
            "meta",
            "primitive",
            "resource",
            "rsc_location",
            "location",
            "rsc_colocation",
            "colocation",
            "rsc_order",
            "order",
            "rsc_ticket",
            "ticket");
    private static final Set<String> ANONYMOUS =
            Set.of("instance_attributes", "meta_attributes", "utilization", "op", "recipient");

    private ObjectListing() {}

    /** One line, with the names of the members. */
    public static String summary(Element object) {
        List<String> members = object.descendants()
                .filter(part -> part.name().equals("resource_ref")
                        || (Containers.isMember(part) && object.children().contains(part)))
                .map(Element::id)
                .toList();
        return heading(Secrets.masked(object)) + (members.isEmpty() ? "" : ": " + String.join(" ", members));
    }

    /** The object and, indented, everything in it. */
    public static String details(Element object) {
        return lines(Secrets.masked(object)).collect(Collectors.joining("\n"));
    }

    private static Stream<String> lines(Element element) {
        Stream<String> children =
                element.children().stream().filter(child -> !isPair(child)).flatMap(ObjectListing::lines);
        boolean emptySet = element.name().endsWith("_attributes")
                && !element.id().isEmpty()
                && element.children().isEmpty();
        boolean wrapper = element.name().equals("operations")
                && element.attribute("id-ref").isEmpty();
        return emptySet || wrapper
                ? children
                : Stream.concat(Stream.of(heading(element)), children.map(line -> "  " + line));
    }

    private static boolean isPair(Element element) {
        return element.name().equals("nvpair") && element.attribute("id-ref").isEmpty();
    }

    private static String heading(Element element) {
        List<String> parts = new ArrayList<>(List.of(LABELS.getOrDefault(element.name(), element.name())));
        Map<String, String> attributes =
                new LinkedHashMap<>(element.without("id").attributes());
        // Only its id tells a masked recipient from the others.
        boolean masked = element.name().equals("recipient") && Secrets.hasStarsInsideValues(element);
        parts.add(ANONYMOUS.contains(element.name()) && !masked ? "" : element.id());
        if (element.name().equals("primitive")) {
            parts.add(AgentNames.of(element));
            attributes.keySet().removeAll(List.of("class", "provider", "type"));
        } else if (element.name().equals("op")) {
            parts.add(element.attribute("name", ""));
            attributes.remove("name");
        }
        attributes.forEach((name, value) -> parts.add(name + "=" + quoted(value)));
        element.children().stream()
                .filter(ObjectListing::isPair)
                .forEach(pair -> parts.add(pair.attribute("name", "") + "=" + quoted(pair.attribute("value", ""))));
        parts.removeIf(String::isEmpty);
        return String.join(" ", parts);
    }

    /** As bash would need it, on one line. */
    private static String quoted(String value) {
        if (value.contains("\n") || value.contains("\r")) {
            return "$'"
                    + value.replace("\\", "\\\\")
                            .replace("'", "\\'")
                            .replace("\n", "\\n")
                            .replace("\r", "\\r") + "'";
        }
        return CommandLines.quote(value);
    }

    /** For XML and JSON output: each element becomes an {@code object}, whose {@code tag} is its name in the CIB. */
    public static Element structured(Element object) {
        Element masked = Secrets.covered(object);
        Map<String, String> attributes = new LinkedHashMap<>(Map.of("tag", masked.name()));
        attributes.putAll(masked.attributes());
        return Element.of(
                "object",
                attributes,
                masked.children().stream().map(ObjectListing::structured).toList(),
                Element.Location.NONE);
    }
}
