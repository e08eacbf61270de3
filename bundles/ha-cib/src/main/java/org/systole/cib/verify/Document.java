package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.rule.EvaluationTime;

/** A CIB laid out for the rules: every occurrence below {@code <configuration>}, and the resources by id. */
final class Document {
    static final Set<String> RESOURCE_TAGS = Set.of("primitive", "group", "clone", "master", "bundle");

    private final Occurrence cib;
    private final Occurrence configuration;
    private final List<Occurrence> all;
    private final TreeMap<String, Occurrence> resources = new TreeMap<>();
    private final TreeMap<String, TreeMap<String, Element>> byNameAndId = new TreeMap<>();
    private final Map<String, List<Occurrence>> byName = new LinkedHashMap<>();
    private final Known known;
    private ClusterOptions options;

    Document(Element cib, Known known) {
        this.cib = Occurrence.root(cib);
        this.configuration = this.cib.children("configuration").findFirst().orElseThrow();
        this.all = configuration.descendants().toList();
        this.known = known;
        all.forEach(
                o -> byName.computeIfAbsent(o.name(), name -> new ArrayList<>()).add(o));
        all.stream()
                .filter(o -> RESOURCE_TAGS.contains(o.name()) && !o.id().isEmpty())
                .forEach(o -> resources.putIfAbsent(o.id(), o));
    }

    Occurrence cib() {
        return cib;
    }

    Occurrence configuration() {
        return configuration;
    }

    Known known() {
        return known;
    }

    /** Everything below and including {@code <configuration>}, in document order. */
    List<Occurrence> all() {
        return all;
    }

    Stream<Occurrence> all(String name) {
        return byName.getOrDefault(name, List.of()).stream();
    }

    Optional<Occurrence> section(String name) {
        return configuration.children(name).findFirst();
    }

    /** Where to report what concerns a section as a whole, even if it is missing. */
    Occurrence sectionOrConfiguration(String name) {
        return section(name).orElse(configuration);
    }

    /** Primitives, groups, clones, masters and bundles by id. */
    TreeMap<String, Occurrence> resources() {
        return resources;
    }

    /** The primitives at and below that resource, in document order; none where there is no such resource. */
    List<Occurrence> primitivesOf(String resource) {
        Occurrence found = resources.get(resource);
        return found == null ? List.of() : primitivesIn(found).toList();
    }

    static Stream<Occurrence> primitivesIn(Occurrence resource) {
        return resource.descendants().filter(o -> o.name().equals("primitive"));
    }

    /** The time for date rules. */
    EvaluationTime time() {
        return known.time().orElseGet(() -> EvaluationTime.recordedIn(cib.element()));
    }

    /** The cluster options, as the scheduler and the nodes read them. */
    ClusterOptions options() {
        if (options == null) {
            options = ClusterOptions.of(configuration.element(), time());
        }
        return options;
    }

    /** An {@code nvpair} with the value that its {@code id-ref} points to, and that name unless it has its own. */
    Element dereferenced(Element pair) {
        return pair.attribute("id-ref")
                .flatMap(id -> find("nvpair", id))
                .map(target -> pair.attribute("name")
                        .map(name -> target.with("name", name))
                        .orElse(target))
                .orElse(pair);
    }

    /** The value of a parameter of a primitive, from its first set that has it. */
    static Optional<Element> parameter(Element resource, String name) {
        return resource.children("instance_attributes")
                .flatMap(s -> s.children("nvpair"))
                .filter(n -> n.attribute("name", "").equals(name))
                .findFirst();
    }

    /** {@code class:provider:type}, from the template where the primitive names one. */
    String agent(Occurrence primitive) {
        Element element = definition(primitive);
        String provider = element.attribute("provider", "");
        return element.attribute("class", "?") + (provider.isEmpty() ? "" : ":" + provider) + ":"
                + element.attribute("type", "?");
    }

    /** The primitive, or the template it is made from. */
    Element definition(Occurrence primitive) {
        String template = primitive.element().attribute("template", "");
        return template.isEmpty()
                ? primitive.element()
                : find("template", template).orElse(primitive.element());
    }

    /** The first element with that name and id. Rules ask for each resource, so there is an index. */
    private Optional<Element> find(String name, String id) {
        TreeMap<String, Element> index = byNameAndId.computeIfAbsent(name, wanted -> {
            TreeMap<String, Element> built = new TreeMap<>();
            all(wanted).forEach(o -> built.putIfAbsent(o.id(), o.element()));
            return built;
        });
        return Optional.ofNullable(index.get(id));
    }

    /** The operations of a primitive, and those of its template. */
    List<Element> operations(Occurrence primitive) {
        List<Element> out = new ArrayList<>();
        Element own = primitive.element();
        Element definition = definition(primitive);
        Stream.of(own, definition)
                .distinct()
                .forEach(e -> e.children("operations").forEach(o -> out.addAll(resolved(o))));
        return out;
    }

    private List<Element> resolved(Element operations) {
        String reference = operations.attribute("id-ref", "");
        Element target =
                reference.isEmpty() ? operations : find("operations", reference).orElse(operations);
        return target.children("op").toList();
    }
}
