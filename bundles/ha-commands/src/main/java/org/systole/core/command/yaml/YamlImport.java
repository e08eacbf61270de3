package org.systole.core.command.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.yaml.YamlSchema.Slot;
import org.systole.core.command.yaml.YamlSchema.Style;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Reads a configuration from YAML. The verifier then judges its elements, which know their lines. */
public final class YamlImport {
    private final YamlText yaml;
    private final List<String> nodes;

    private YamlImport(String source, Element current) {
        this.yaml = new YamlText(source);
        this.nodes = new ResourceTree(Element.of("cib").and(current)).nodes();
    }

    /** Returns the sections that the text has. The ids that it leaves out are those of the current configuration. */
    public static Element read(String source, byte[] file, Element current) throws Refusal {
        return OmittedIds.complete(new YamlImport(source, current).document(YamlText.text(file)), current);
    }

    /** The XML attributes for the full name of an agent; empty if it is none. */
    static Map<String, String> agent(String name) {
        List<String> keys = name.startsWith("ocf:") ? List.of("class", "provider", "type") : List.of("class", "type");
        String[] parts = name.split(":", keys.size());
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; parts.length == keys.size() && i < parts.length; i++) {
            attributes.put(keys.get(i), parts[i]);
        }
        return attributes;
    }

    private Element document(String text) throws Refusal {
        Map<String, Node> entries = yaml.read(text);
        Node format = entries.remove("format");
        if (format != null && !yaml.string(format).equals(YamlSchema.FORMAT)) {
            throw yaml.error(format, "this version of Systole reads only format " + YamlSchema.FORMAT);
        }
        Element configuration = Element.of("configuration").withChildren(children(YamlSchema.SECTIONS, entries));
        Node embedded = entries.remove(YamlSchema.XML);
        Element rest = embedded == null ? Element.of("configuration") : xml(embedded);
        for (Element section : rest.name().equals("configuration") ? rest.children() : List.of(rest)) {
            configuration = configuration.replacing(section.withChildren(Stream.concat(
                            configuration.childOrEmpty(section.name()).children().stream(), section.children().stream())
                    .toList()));
        }
        if (!entries.isEmpty()) {
            Map.Entry<String, Node> entry = entries.entrySet().iterator().next();
            refuseMisplaced(entry, Scope.CLUSTER, "properties");
            refuseMisplaced(entry, Scope.RESOURCE, "resource-defaults");
            throw unknown(entry, YamlSchema.SECTIONS);
        }
        return configuration;
    }

    /** Refuses a setting that is written one level too high. */
    private void refuseMisplaced(Map.Entry<String, Node> entry, Scope scope, String key) throws Refusal {
        if (SettingsTable.find(scope, entry.getKey()).isPresent()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    yaml.at(entry.getValue().getStartMark()) + ": '" + entry.getKey() + "' is a " + scope.noun()
                            + "; put it under '" + key + "'.");
        }
    }

    private Refusal unknown(Map.Entry<String, Node> entry, List<Slot> slots) {
        return yaml.error(
                entry.getValue(),
                "'" + entry.getKey() + "' cannot have this value here."
                        + DidYouMean.hint(
                                entry.getKey(), slots.stream().map(Slot::key).toList()));
    }

    /** Removes the slots' keys from the entries. */
    private List<Element> children(List<Slot> slots, Map<String, Node> entries) throws Refusal {
        List<Element> children = new ArrayList<>();
        for (Slot slot : slots) {
            Node node = entries.remove(slot.key());
            if (node != null) {
                List<Element> elements = slot.style() == Style.PAIRS ? pairs(slot, node) : items(slot, node);
                children.addAll(
                        slot.wrapper().isEmpty()
                                ? elements
                                : List.of(element(slot.wrapper(), node)
                                        .without("id")
                                        .withChildren(elements)));
            }
        }
        return children;
    }

    private List<Element> pairs(Slot slot, Node node) throws Refusal {
        List<Element> pairs = new ArrayList<>();
        for (Map.Entry<String, Node> pair : yaml.mapping(node).entrySet()) {
            pairs.add(element("nvpair", pair.getValue())
                    .with("name", pair.getKey())
                    .with("value", yaml.string(pair.getValue())));
        }
        return pairs.isEmpty()
                ? pairs
                : List.of(element(slot.elements().get(0), node).withChildren(pairs));
    }

    private List<Element> items(Slot slot, Node node) throws Refusal {
        List<Element> items = new ArrayList<>();
        for (Node item : yaml.list(node)) {
            items.add(
                    slot.style() == Style.IDS
                            ? element(slot.elements().get(0), item).with("id", yaml.string(item))
                            : object(slot, item));
        }
        return items;
    }

    private Element object(Slot slot, Node node) throws Refusal {
        Map<String, Node> entries = yaml.mapping(node);
        if (entries.keySet().equals(Set.of(YamlSchema.XML))) {
            return xml(entries.get(YamlSchema.XML));
        }
        Element object = head(slot, node, entries);
        List<Slot> slots = YamlSchema.slots(object.name());
        object = object.withChildren(children(slots, entries));
        for (Map.Entry<String, Node> entry : entries.entrySet()) {
            if (!(entry.getValue() instanceof ScalarNode)
                    || !entry.getKey().matches("[A-Za-z][\\w-]*")
                    || !object.attribute(entry.getKey(), "").isEmpty()) {
                throw unknown(entry, slots);
            }
            if (object.name().matches("primitive|group|clone")) {
                refuseMisplaced(entry, Scope.RESOURCE, "meta");
            }
            String value = yaml.string(entry.getValue());
            Map<String, String> attributes =
                    entry.getKey().equals("agent") ? agent(value) : Map.of(entry.getKey(), value);
            if (attributes.isEmpty()) {
                throw yaml.error(
                        entry.getValue(), "write the agent's full name, such as ocf:heartbeat:IPaddr2 or stonith:apc");
            }
            for (Map.Entry<String, String> attribute : attributes.entrySet()) {
                object = object.with(attribute.getKey(), attribute.getValue());
            }
        }
        boolean runsOnce =
                object.name().equals("op") && !object.attribute("name", "").equals("monitor");
        return runsOnce ? object.with("interval", object.attribute("interval", "0s")) : object;
    }

    /** The element with only its name, whose key is removed from the entries. */
    private Element head(Slot slot, Node node, Map<String, Node> entries) throws Refusal {
        for (String kind : slot.elements()) {
            String key = YamlSchema.HEADS.get(kind);
            if (key == null) {
                return element(kind, node);
            }
            String name = entries.containsKey(key) ? yaml.string(entries.remove(key)) : "";
            if (kind.equals("node") && !name.isEmpty() && !nodes.contains(name)) {
                throw new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        yaml.at(node.getStartMark()) + ": there is no node '" + name + "'."
                                + DidYouMean.hint(name, nodes));
            }
            if (!name.isEmpty()) {
                return element(kind, node).with(YamlSchema.nameAttribute(kind), name);
            }
        }
        throw yaml.error(
                node,
                "this item needs a name: "
                        + slot.elements().stream()
                                .map(kind -> "'" + YamlSchema.HEADS.get(kind) + ": NAME'")
                                .collect(Collectors.joining(" or ")));
    }

    /** With an empty id, for {@link OmittedIds}. */
    private Element element(String name, Node node) {
        return Element.of(name, Map.of("id", ""), List.of(), yaml.at(node.getStartMark()));
    }

    private Element xml(Node node) throws Refusal {
        try {
            return Xml.parse(yaml.at(node.getStartMark()) + ": embedded XML", yaml.string(node));
        } catch (Xml.Malformed e) {
            throw new Refusal(ExitCode.DATA, e.getMessage());
        }
    }
}
