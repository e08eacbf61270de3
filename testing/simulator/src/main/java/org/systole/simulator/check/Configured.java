package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/**
 * One version of the configuration, read from its XML without the product's reader. It understands what the
 * generators write.
 */
public final class Configured {
    private final Element xml;
    private final SortedMap<String, String> options;
    private final Map<String, Resource> resources = new LinkedHashMap<>();
    private final List<Dependency> dependencies = new ArrayList<>();

    /** @param xml the element {@code configuration} */
    public Configured(Element xml) {
        this.xml = xml;
        this.options = Resource.pairs(xml.childOrEmpty("crm_config"), "cluster_property_set");
        xml.childOrEmpty("resources").children().stream()
                .flatMap(top -> new Resource(List.of(top), xml.childOrEmpty("rsc_defaults")).descendants())
                .forEach(resource -> resources.put(resource.id(), resource));
        resources.values().stream()
                .filter(resource -> resource.element().name().equals("group"))
                .forEach(this::readGroup);
        constraints("rsc_order").forEach(this::readOrder);
        constraints("rsc_colocation").forEach(this::readColocation);
    }

    private void readGroup(Resource group) {
        List<Resource> members = group.primitives();
        for (int i = 1; i < members.size(); i++) {
            dependencies.add(new Dependency(Dependency.Kind.ORDER, members.get(i), false, members.get(i - 1), false));
            dependencies.add(
                    new Dependency(Dependency.Kind.TOGETHER, members.get(i), false, members.get(i - 1), false));
        }
    }

    private void readOrder(Element order) {
        Dependency.Kind kind = !order.attribute("kind", "Mandatory").equals("Mandatory")
                ? Dependency.Kind.PREFERENCE
                : Resource.isTrue(order.attribute("symmetrical", "true"))
                        ? Dependency.Kind.ORDER
                        : Dependency.Kind.START_ORDER;
        add(
                kind,
                order.attribute("then", ""),
                order.attribute("then-action", "").equals("promote"),
                order.attribute("first", ""),
                order.attribute("first-action", "").equals("promote"));
        readSet(kind, order);
    }

    private void readColocation(Element colocation) {
        Dependency.Kind kind = switch (colocation.attribute("score", "")) {
            case "INFINITY" -> Dependency.Kind.TOGETHER;
            case "-INFINITY" -> Dependency.Kind.APART;
            default -> Dependency.Kind.PREFERENCE;
        };
        add(
                kind,
                colocation.attribute("rsc", ""),
                colocation.attribute("rsc-role", "").equals("Promoted"),
                colocation.attribute("with-rsc", ""),
                colocation.attribute("with-rsc-role", "").equals("Promoted"));
        readSet(kind, colocation);
    }

    /** In a sequential set, each resource depends on the one before it. */
    private void readSet(Dependency.Kind kind, Element constraint) {
        List<Element> members = constraint.childOrEmpty("resource_set").children();
        for (int i = 1; i < members.size(); i++) {
            add(kind, members.get(i).id(), false, members.get(i - 1).id(), false);
        }
    }

    private void add(
            Dependency.Kind kind,
            String dependent,
            boolean dependentPromoted,
            String primary,
            boolean primaryPromoted) {
        if (resources.containsKey(dependent) && resources.containsKey(primary)) {
            dependencies.add(new Dependency(
                    kind, resources.get(dependent), dependentPromoted, resources.get(primary), primaryPromoted));
        }
    }

    public Element xml() {
        return xml;
    }

    public String option(String name, String otherwise) {
        return options.getOrDefault(name, otherwise);
    }

    public boolean is(String option) {
        return Resource.isTrue(option(option, "false"));
    }

    public boolean hasFencing() {
        return Resource.isTrue(option("stonith-enabled", "true"));
    }

    public boolean countsCapacity() {
        return !option("placement-strategy", "default").equals("default");
    }

    public Optional<Resource> resource(String id) {
        return Optional.ofNullable(resources.get(id));
    }

    /** All but the fence devices, with groups and clones. */
    public List<Resource> resources() {
        return resources.values().stream()
                .filter(resource -> !resource.isDevice())
                .toList();
    }

    public List<Resource> primitives() {
        return resources().stream().filter(Resource::isPrimitive).toList();
    }

    public List<Resource> tops() {
        return resources().stream()
                .filter(resource -> resource.path().size() == 1)
                .toList();
    }

    public List<Resource> devices() {
        return resources.values().stream().filter(Resource::isDevice).toList();
    }

    public Stream<Element> constraints(String elementName) {
        return xml.childOrEmpty("constraints").children(elementName);
    }

    /** The constraints of this kind whose attribute {@code rsc} covers the resource. */
    Stream<Element> constraintsOn(Resource resource, String elementName) {
        return constraints(elementName).filter(constraint -> resource.isIn(constraint.attribute("rsc", "")));
    }

    public List<Dependency> dependencies() {
        return dependencies;
    }

    /** What the resource, or a container of it, depends on. */
    Stream<Dependency> needsOf(Resource resource) {
        return dependencies.stream()
                .filter(dependency -> resource.isIn(dependency.dependent().id()));
    }

    /** What depends on the resource, or on a container of it. */
    Stream<Dependency> dependentsOf(Resource resource) {
        return dependencies.stream()
                .filter(dependency -> resource.isIn(dependency.primary().id()));
    }

    /** The primitives that any chain of dependencies or containers links to this resource, and its own. */
    List<Resource> related(Resource resource) {
        Set<String> tops = new TreeSet<>(Set.of(resource.top().id()));
        for (int known = 0; known < tops.size(); ) {
            known = tops.size();
            for (Dependency dependency : dependencies) {
                List<String> both = List.of(
                        dependency.dependent().top().id(),
                        dependency.primary().top().id());
                if (both.stream().anyMatch(tops::contains)) {
                    tops.addAll(both);
                }
            }
        }
        return primitives().stream()
                .filter(primitive -> tops.contains(primitive.top().id()))
                .toList();
    }

    private Element node(NodeId node) {
        return xml.childOrEmpty("nodes")
                .children("node")
                .filter(entry -> entry.attribute("uname", "").equals(node.value()))
                .findFirst()
                .orElse(Element.of("node"));
    }

    public SortedMap<String, String> attributes(NodeId node) {
        return Resource.pairs(node(node), "instance_attributes");
    }

    int capacity(NodeId node) {
        return Integer.parseInt(Resource.pairs(node(node), "utilization").getOrDefault("cpu", "0"));
    }
}
