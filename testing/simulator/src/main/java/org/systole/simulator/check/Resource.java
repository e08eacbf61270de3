package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * A primitive, group or clone as the XML states it.
 *
 * @param path the elements from the outermost container to the resource itself
 * @param defaults the section {@code rsc_defaults}
 */
public record Resource(List<Element> path, Element defaults) {
    public Element element() {
        return path.get(path.size() - 1);
    }

    public String id() {
        return element().id();
    }

    public boolean isPrimitive() {
        return element().name().equals("primitive");
    }

    public boolean isDevice() {
        return element().attribute("class", "").equals("stonith");
    }

    public String agent() {
        return Stream.of("class", "provider", "type")
                .flatMap(name -> element().attribute(name).stream())
                .collect(Collectors.joining(":"));
    }

    /** The outermost container, or the resource itself. */
    public Resource top() {
        return new Resource(path.subList(0, 1), defaults);
    }

    public boolean isCloned() {
        return path.get(0).name().equals("clone");
    }

    public boolean isPromotable() {
        return isCloned() && top().is("promotable");
    }

    /** Whether it is this resource, or inside it. */
    public boolean isIn(String id) {
        return path.stream().anyMatch(part -> part.id().equals(id));
    }

    /** The resource and all inside it, containers first. */
    public Stream<Resource> descendants() {
        return Stream.concat(
                Stream.of(this),
                element().children().stream()
                        .filter(child -> child.name().matches("primitive|group"))
                        .flatMap(child -> new Resource(
                                        Stream.concat(path.stream(), Stream.of(child))
                                                .toList(),
                                        defaults)
                                .descendants()));
    }

    public List<Resource> primitives() {
        return descendants().filter(Resource::isPrimitive).toList();
    }

    /** The values of a meta attribute, from the resource's own to the default. */
    public List<String> metaValues(String name) {
        List<String> values = new ArrayList<>();
        path.forEach(part ->
                Optional.ofNullable(pairs(part, "meta_attributes").get(name)).ifPresent(value -> values.add(0, value)));
        Optional.ofNullable(pairs(defaults, "meta_attributes").get(name)).ifPresent(values::add);
        return values;
    }

    public String meta(String name, String otherwise) {
        return metaValues(name).stream().findFirst().orElse(otherwise);
    }

    /** The primitives of other services that are {@code part-of} this top-level resource. */
    public List<Resource> parts(Configured configured) {
        return configured.tops().stream()
                .filter(top -> !top.id().equals(id()))
                .flatMap(top -> top.primitives().stream())
                .filter(primitive -> primitive.meta("part-of", "").equals(id()))
                .toList();
    }

    public boolean is(String name) {
        return isTrue(meta(name, "false"));
    }

    /** Whether it or a container is unmanaged or in maintenance. */
    public boolean mayBeUnmanaged() {
        return !metaValues("is-managed").stream().allMatch(Resource::isTrue)
                || metaValues("maintenance").stream().anyMatch(Resource::isTrue);
    }

    /** The {@code on-fail} values of its operations of this name. */
    public List<String> onFail(String operation) {
        return element().childOrEmpty("operations").children().stream()
                .filter(op -> op.attribute("name", "").equals(operation))
                .flatMap(op -> op.attribute("on-fail").stream())
                .toList();
    }

    public int utilization() {
        return Integer.parseInt(pairs(element(), "utilization").getOrDefault("cpu", "0"));
    }

    /** The name-value pairs in the owner's sets of one kind. */
    public static SortedMap<String, String> pairs(Element owner, String setName) {
        SortedMap<String, String> values = new TreeMap<>();
        owner.children(setName)
                .flatMap(set -> set.children("nvpair"))
                .forEach(pair -> values.putIfAbsent(pair.attribute("name", ""), pair.attribute("value", "")));
        return values;
    }

    static boolean isTrue(String value) {
        return Set.of("true", "on", "yes", "1").contains(value);
    }
}
