package org.systole.core.command.yaml;

import java.util.List;
import java.util.Map;
import org.systole.cib.Element;

/** Which YAML keys hold the children of each CIB element. Every other key is one of its XML attributes. */
final class YamlSchema {
    static final String FORMAT = "1";
    static final String XML = "xml";

    /** For the elements whose name the user chooses, the key that holds it and tells the kind. */
    static final Map<String, String> HEADS = Map.of(
            "primitive",
            "primitive",
            "group",
            "group",
            "clone",
            "clone",
            "rsc_location",
            "location",
            "rsc_colocation",
            "colocation",
            "rsc_order",
            "order",
            "alert",
            "alert",
            "node",
            "name");

    /** The sections of a configuration. */
    static final List<Slot> SECTIONS = List.of(
            new Slot("properties", Style.PAIRS, "crm_config", List.of("cluster_property_set")),
            new Slot("resource-defaults", Style.PAIRS, "rsc_defaults", List.of("meta_attributes")),
            new Slot("operation-defaults", Style.PAIRS, "op_defaults", List.of("meta_attributes")),
            new Slot("nodes", Style.OBJECTS, "nodes", List.of("node")),
            new Slot("resources", Style.OBJECTS, "resources", List.of("primitive", "group", "clone")),
            new Slot(
                    "constraints",
                    Style.OBJECTS,
                    "constraints",
                    List.of("rsc_location", "rsc_colocation", "rsc_order")),
            new Slot("fencing-levels", Style.OBJECTS, "fencing-topology", List.of("fencing-level")),
            new Slot("alerts", Style.OBJECTS, "alerts", List.of("alert")));

    private static final Slot PARAMETERS = slot("parameters", Style.PAIRS, "instance_attributes");
    private static final Slot META = slot("meta", Style.PAIRS, "meta_attributes");
    private static final Slot UTILIZATION = slot("utilization", Style.PAIRS, "utilization");
    private static final Slot RULES = slot("rules", Style.OBJECTS, "rule");

    /** A mapping of names to values, a list of mappings, or a list of ids. */
    enum Style {
        PAIRS,
        OBJECTS,
        IDS
    }

    /** A key, with the names of the elements that it holds. The wrapper is the element around them, or empty. */
    record Slot(String key, Style style, String wrapper, List<String> elements) {
        List<Element> in(Element owner) {
            return (wrapper.isEmpty() ? owner : owner.childOrEmpty(wrapper))
                    .children().stream()
                            .filter(child -> elements.contains(child.name()))
                            .toList();
        }
    }

    private YamlSchema() {}

    private static Slot slot(String key, Style style, String... elements) {
        return new Slot(key, style, "", List.of(elements));
    }

    static List<Slot> slots(String element) {
        return switch (element) {
            case "primitive" ->
                List.of(
                        PARAMETERS,
                        META,
                        UTILIZATION,
                        new Slot("operations", Style.OBJECTS, "operations", List.of("op")));
            case "group", "clone" -> List.of(PARAMETERS, META, slot("members", Style.OBJECTS, "primitive", "group"));
            case "op", "recipient" -> List.of(PARAMETERS, META);
            case "alert" -> List.of(PARAMETERS, META, slot("recipients", Style.OBJECTS, "recipient"));
            case "node" -> List.of(slot("attributes", Style.PAIRS, "instance_attributes"), UTILIZATION);
            case "rsc_location" -> List.of(RULES);
            case "rsc_colocation", "rsc_order" -> List.of(slot("sets", Style.OBJECTS, "resource_set"));
            case "resource_set" -> List.of(slot("resources", Style.IDS, "resource_ref"));
            case "rule" ->
                List.of(
                        slot("expressions", Style.OBJECTS, "expression"),
                        slot("dates", Style.OBJECTS, "date_expression"),
                        RULES);
            default -> List.of();
        };
    }

    /** The attribute that the key in {@link #HEADS} stands for. */
    static String nameAttribute(String element) {
        return element.equals("node") ? "uname" : "id";
    }
}
