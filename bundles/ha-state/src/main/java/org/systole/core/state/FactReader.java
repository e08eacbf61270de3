package org.systole.core.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.core.state.ResourceFacts.Fact;

/** Reads the facts of the resources out of a configuration; templates and sets used by reference are looked up. */
final class FactReader {
    private static final List<String> PROMOTED_MAX = List.of("promoted-max", "master-max");
    private static final int DIGITS = 6;
    private static final Around NO_CLONE = new Around(false, 1);
    private static final Derived<Fact> OWN_FACT = new Derived<>(primitive -> fact(primitive, primitive, NO_CLONE));

    private final Element configuration;
    private final Map<String, Fact> facts = new LinkedHashMap<>();
    private SortedMap<String, Element> byId;

    /** @param configuration the {@code <configuration>} element */
    FactReader(Element configuration) {
        this.configuration = configuration;
    }

    Map<String, Fact> read() {
        collect(configuration.childOrEmpty("resources"), NO_CLONE);
        return facts;
    }

    /** What the clone around a primitive says about its copies; outside of clones there is one. */
    private record Around(boolean anonymous, int promotedMax) {}

    private void collect(Element parent, Around around) {
        for (Element child : parent.children()) {
            switch (child.name()) {
                case "primitive" ->
                    facts.put(
                            child.id(),
                            around.equals(NO_CLONE)
                                            && child.attribute("template").isEmpty()
                                    ? OWN_FACT.of(child)
                                    : fact(child, like(child), around));
                case "group" -> collect(child, around);
                case "clone", "master" -> collect(child, new Around(!unique(child), promotedMax(child)));
                default -> {
                    // templates and bundles hold nothing that runs under its own id
                }
            }
        }
    }

    private Element like(Element primitive) {
        String template = primitive.attribute("template", "");
        return template.isEmpty() ? primitive : find(template, primitive);
    }

    private static Fact fact(Element primitive, Element like, Around around) {
        String provider = primitive.attribute("provider", like.attribute("provider", ""));
        String standard = primitive.attribute("class", like.attribute("class", ""));
        String agent = standard + ":" + (provider.isEmpty() ? "" : provider + ":")
                + primitive.attribute("type", like.attribute("type", ""));
        return new Fact(agent, around.anonymous, standard.equals("stonith"), around.promotedMax);
    }

    private boolean unique(Element clone) {
        return values(clone, List.of("globally-unique")).anyMatch(ClusterState::isTrue);
    }

    /** Its own number, or else the default of all; the largest where rules choose between several. */
    private int promotedMax(Element clone) {
        OptionalInt own = largest(values(clone, PROMOTED_MAX));
        return own.orElseGet(() -> largest(values(configuration.childOrEmpty("rsc_defaults"), PROMOTED_MAX))
                .orElse(1));
    }

    private static OptionalInt largest(Stream<String> values) {
        return values.filter(
                        v -> !v.isEmpty() && v.length() <= DIGITS && v.chars().allMatch(c -> c >= '0' && c <= '9'))
                .mapToInt(Integer::parseInt)
                .max();
    }

    private Stream<String> values(Element owner, List<String> names) {
        return owner.children("meta_attributes")
                .map(this::target)
                .flatMap(m -> m.children("nvpair"))
                .map(this::target)
                .filter(n -> names.contains(n.attribute("name", "")))
                .map(n -> n.attribute("value", ""));
    }

    /** The element itself, or the one it stands for. */
    private Element target(Element element) {
        String reference = element.attribute("id-ref", "");
        return reference.isEmpty() ? element : find(reference, element);
    }

    private Element find(String id, Element otherwise) {
        if (byId == null) {
            byId = new TreeMap<>();
            configuration.descendants().filter(e -> !e.id().isEmpty()).forEach(e -> byId.putIfAbsent(e.id(), e));
        }
        return byId.getOrDefault(id, otherwise);
    }
}
