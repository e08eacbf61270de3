package org.systole.core.command.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.yaml.YamlSchema.Slot;
import org.systole.core.command.yaml.YamlSchema.Style;

/** Writes a configuration as YAML. What {@link YamlSchema} cannot express is embedded as XML. */
public final class YamlExport {
    /** Ids that something refers to, so that they cannot be left out. */
    private final Set<String> referenced = new TreeSet<>();

    private YamlExport(Element configuration) {
        configuration.descendants().forEach(element -> {
            Stream.of("id-ref", "reference", element.name().equals("obj_ref") ? "id" : "")
                    .forEach(name -> element.attribute(name).ifPresent(referenced::add));
            element.attribute("xpath").ifPresent(xpath -> referenced.addAll(List.of(xpath.split("['\"]"))));
        });
    }

    /** Secrets become stars, which stand for the stored values. */
    public static String of(Element configuration) {
        return YamlText.write(new YamlExport(configuration).document(Secrets.masked(configuration)));
    }

    private Map<String, Object> document(Element configuration) {
        Map<String, Object> document = new LinkedHashMap<>(Map.of("format", YamlSchema.FORMAT));
        Element rest = configuration;
        for (Slot slot : YamlSchema.SECTIONS) {
            Element section = configuration.childOrEmpty(slot.wrapper());
            // Only the first set, because the order of sets decides which value applies.
            List<Element> taken = slot.style() == Style.PAIRS
                    ? section.children().stream()
                            .limit(1)
                            .filter(set -> slot.elements().contains(set.name())
                                    && isPlain(set)
                                    && !set.children().isEmpty())
                            .toList()
                    : section.children();
            document.put(slot.key(), value(slot, taken));
            rest = rest.replacing(section.withChildren(
                    section.children().stream().skip(taken.size()).toList()));
        }
        rest = rest.mapChildren(section -> section.children().isEmpty() ? null : section);
        if (!rest.children().isEmpty()) {
            document.put(YamlSchema.XML, Xml.print(rest));
        }
        return document;
    }

    private Object value(Slot slot, List<Element> elements) {
        return switch (slot.style()) {
            case IDS -> elements.stream().map(Element::id).toList();
            case OBJECTS ->
                elements.stream()
                        .map(element -> slot.elements().contains(element.name()) && fitsSchema(element)
                                ? object(element)
                                : Map.of(YamlSchema.XML, Xml.print(element)))
                        .toList();
            case PAIRS -> {
                Map<String, String> pairs = new LinkedHashMap<>();
                elements.forEach(set -> set.children()
                        .forEach(pair -> pairs.put(pair.attribute("name", ""), pair.attribute("value", ""))));
                yield pairs;
            }
        };
    }

    private Map<String, Object> object(Element element) {
        Map<String, Object> object = new LinkedHashMap<>();
        String name = YamlSchema.nameAttribute(element.name());
        Element rest = element.without(name).without("id");
        if (YamlSchema.HEADS.containsKey(element.name())) {
            object.put(YamlSchema.HEADS.get(element.name()), element.attribute(name, ""));
        } else if (referenced.contains(element.id()) || Secrets.hasStars(element.withChildren(List.of()))) {
            // A masked recipient has nothing else that tells it from the others.
            object.put("id", element.id());
        }
        String agent = Stream.of("class", "provider", "type")
                .flatMap(part -> element.attribute(part).stream())
                .collect(Collectors.joining(":"));
        if (element.name().equals("primitive")
                && !YamlImport.agent(agent).isEmpty()
                && element.attributes()
                        .entrySet()
                        .containsAll(YamlImport.agent(agent).entrySet())) {
            object.put("agent", agent);
            rest = rest.without("class").without("provider").without("type");
        }
        object.putAll(rest.attributes());
        for (Slot slot : YamlSchema.slots(element.name())) {
            Object value = value(slot, slot.in(element));
            if (!value.equals(List.of()) && !value.equals(Map.of())) {
                object.put(slot.key(), value);
            }
        }
        return object;
    }

    private boolean fitsSchema(Element element) {
        int covered = 0;
        for (Slot slot : YamlSchema.slots(element.name())) {
            List<Element> children = slot.in(element);
            if (slot.style() == Style.PAIRS
                    && (children.size() > 1 || !children.stream().allMatch(this::isPlain))) {
                return false;
            }
            covered += slot.wrapper().isEmpty()
                    ? children.size()
                    : element.child(slot.wrapper())
                                    .filter(this::hasOnlyUnusedId)
                                    .isPresent()
                            ? 1
                            : 0;
        }
        return covered == element.children().size()
                && !element.attribute(YamlSchema.nameAttribute(element.name()), "")
                        .isEmpty();
    }

    private boolean isPlain(Element set) {
        return hasOnlyUnusedId(set)
                && set.children().size()
                        == set.children("nvpair")
                                .filter(pair -> pair.attributes().keySet().equals(Set.of("id", "name", "value"))
                                        && !referenced.contains(pair.id()))
                                .map(pair -> pair.attribute("name"))
                                .distinct()
                                .count();
    }

    private boolean hasOnlyUnusedId(Element element) {
        return element.without("id").attributes().isEmpty() && !referenced.contains(element.id());
    }
}
