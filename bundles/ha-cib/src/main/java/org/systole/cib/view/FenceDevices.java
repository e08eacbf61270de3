package org.systole.cib.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

/**
 * The fence devices of a CIB at one moment: the one reader for the node, the commands and verification. Immutable.
 * Transient node attributes change more often than the configuration, so they are arguments: a map from each known node
 * to its attributes.
 */
public final class FenceDevices {
    private final Element excerpt;
    private final Configuration view;
    private final List<Primitive> primitives;
    private final boolean requiresUnfencing;
    private final boolean dependsOnTime;

    private FenceDevices(Element cib, Function<Element, Configuration> reader) {
        this.excerpt = FencingExcerpt.of(cib.childOrEmpty("configuration"));
        this.view = reader.apply(cib.withChildren(List.of(excerpt)));
        List<Primitive> all =
                view.resources().stream().flatMap(Resource::primitives).toList();
        this.primitives = all.stream().filter(Primitive::fencing).toList();
        this.requiresUnfencing =
                !primitives.isEmpty() && all.stream().anyMatch(p -> p.asked().equals("unfencing"));
        this.dependsOnTime = FencingExcerpt.contains(excerpt, e -> e.name().equals("date_expression"));
    }

    /** Reads the {@code <cib>}; date rules are evaluated at the given moment. */
    public static FenceDevices of(Element cib, Instant now, RuleZone zone) {
        return new FenceDevices(cib, document -> Configuration.of(document, now, zone));
    }

    /** Reads the {@code <cib>} at the same moment as {@link Configuration#of(Element)}. */
    public static FenceDevices of(Element cib) {
        return new FenceDevices(cib, Configuration::of);
    }

    /** Reads the {@code <cib>} as if all rules of parameters held, to find every parameter that may ever apply. */
    public static FenceDevices withAllParameters(Element cib) {
        return new FenceDevices(cib, document -> Configuration.of(withoutParameterRules(document)));
    }

    private static Element withoutParameterRules(Element element) {
        return element.name().equals("instance_attributes")
                ? element.withChildren(element.children().stream()
                        .filter(child -> !child.name().equals("rule"))
                        .toList())
                : element.mapChildren(FenceDevices::withoutParameterRules);
    }

    /** The transient attributes of the nodes in the status section of a {@code <cib>}. */
    public static SortedMap<NodeId, SortedMap<String, String>> transientAttributes(Element cib) {
        AttributeSets sets = new AttributeSets(Map.of());
        SortedMap<NodeId, SortedMap<String, String>> nodes = new TreeMap<>();
        cib.childOrEmpty("status")
                .children("node_state")
                .filter(state -> !state.attribute("uname", "").isBlank())
                .forEach(state -> nodes.put(
                        new NodeId(state.attribute("uname", "")),
                        sets.of(
                                state.childOrEmpty("transient_attributes"),
                                "instance_attributes",
                                RuleContext.at(Instant.EPOCH))));
        return nodes;
    }

    public ClusterOptions options() {
        return view.options();
    }

    /** Whether there are devices and some resource has {@code requires=unfencing}. */
    public boolean requiresUnfencing() {
        return requiresUnfencing;
    }

    /** Whether the same document may resolve differently at another time. */
    public boolean dependsOnTime() {
        return dependsOnTime;
    }

    /** The {@code <fencing-level>} elements, in document order. */
    public List<Element> levels() {
        return excerpt.childOrEmpty("fencing-topology")
                .children("fencing-level")
                .toList();
    }

    /** The permanent attributes of a node. */
    public SortedMap<String, String> attributes(NodeId node) {
        return configured(node).map(Node::attributes).orElseGet(TreeMap::new);
    }

    private Optional<Node> configured(NodeId node) {
        return view.nodes().stream().filter(n -> n.id().equals(node)).findFirst();
    }

    /** All devices in document order, disabled ones too; parameters that depend on a node are left out. */
    public List<FenceDevice> devices(Map<NodeId, SortedMap<String, String>> nodes) {
        return devices(nodes, Primitive::parameters);
    }

    /**
     * The same with the parameters that rules select for the node that executes the fencing.
     *
     * @param secrets replaces references to stored secrets in the parameters of a resource by their values
     */
    public List<FenceDevice> devicesOn(
            NodeId executor,
            Map<NodeId, SortedMap<String, String>> nodes,
            BiFunction<ResourceId, SortedMap<String, String>, SortedMap<String, String>> secrets) {
        return devices(nodes, p -> secrets.apply(p.id(), p.parameters(context(p, executor, nodes))));
    }

    private List<FenceDevice> devices(
            Map<NodeId, SortedMap<String, String>> nodes, Function<Primitive, SortedMap<String, String>> resolver) {
        SortedSet<NodeId> known = new TreeSet<>(nodes.keySet());
        view.nodes().forEach(node -> known.add(node.id()));
        List<String> names = known.stream().map(NodeId::value).toList();
        List<FenceDevice> devices = new ArrayList<>();
        for (Primitive primitive : primitives) {
            SortedMap<String, String> parameters = resolver.apply(primitive);
            FenceTargets targets = FenceTargets.of(primitive.type(), parameters, names, levelTargets(primitive));
            devices.add(new FenceDevice(primitive, parameters, targets, banned(primitive, known, nodes)));
        }
        return devices;
    }

    private List<String> levelTargets(Primitive device) {
        return levels().stream()
                .filter(level -> Arrays.asList(level.attribute("devices", "").split("[ ,]+"))
                        .contains(device.id().value()))
                .flatMap(level -> level.attribute("target").stream())
                .distinct()
                .toList();
    }

    /** The nodes that get -INFINITY from a constraint on the device, its group or its clone. */
    private SortedSet<NodeId> banned(
            Primitive device, SortedSet<NodeId> known, Map<NodeId, SortedMap<String, String>> nodes) {
        List<ResourceId> owners = new ArrayList<>(List.of(device.id()));
        device.surroundings().owners().forEach(owner -> owners.add(new ResourceId(owner.id())));
        SortedSet<NodeId> banned = new TreeSet<>();
        for (Location location : view.locations()) {
            if (!owners.contains(location.resource()) || location.promotedOnly()) {
                continue;
            }
            if (location.score() == Score.MINUS_INFINITY && !location.node().isBlank()) {
                banned.add(new NodeId(location.node()));
            }
            for (Element rule : location.rules()) {
                for (NodeId node : known) {
                    if (bans(rule, context(device, node, nodes))) {
                        banned.add(node);
                    }
                }
            }
        }
        return banned;
    }

    private static boolean bans(Element rule, RuleContext context) {
        String score = rule.attribute("score-attribute")
                .map(name -> context.node().getOrDefault(name, ""))
                .orElse(rule.attribute("score", "0"));
        int otherwise = rule.attribute("score-attribute").isPresent() ? Score.MINUS_INFINITY : 0;
        return Score.of(score, otherwise) == Score.MINUS_INFINITY && Rules.hold(rule, context);
    }

    private RuleContext context(Primitive device, NodeId node, Map<NodeId, SortedMap<String, String>> nodes) {
        SortedMap<String, String> attributes = new TreeMap<>(attributes(node));
        attributes.putAll(nodes.getOrDefault(node, new TreeMap<>()));
        attributes.put("#uname", node.value());
        attributes.put("#id", configured(node).map(Node::uuid).orElse(node.value()));
        attributes.put("#kind", configured(node).map(Node::kind).orElse("cluster"));
        String cluster = options().get("cluster-name", "");
        if (!cluster.isEmpty()) {
            attributes.put("#cluster-name", cluster);
        }
        attributes.put("#site-name", attributes.getOrDefault("site-name", cluster));
        return device.surroundings().context().onNode(attributes).withValues(device.parameters(), device.meta());
    }

    /** Whether the {@code target-pattern} of a fencing level is not a regular expression. */
    public static boolean hasInvalidPattern(Element level) {
        try {
            level.attribute("target-pattern").ifPresent(Pattern::compile);
            return false;
        } catch (PatternSyntaxException e) {
            return true;
        }
    }
}
