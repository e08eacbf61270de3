package org.systole.cib.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cib.view.rule.Rules;
import org.systole.cib.view.rule.Score;

/**
 * The fence devices of a CIB at one moment: the one reader for the node, the commands and verification. Immutable.
 * Transient node attributes change more often than the configuration, so they are arguments: a map from each known node
 * to its attributes.
 */
public final class FenceDevices {
    private final Configuration view;
    private final List<Primitive> primitives;
    private final boolean requiresUnfencing;
    private final List<Element> levels;
    private final Map<NodeId, Node> configured = new TreeMap<>();
    private final Map<ResourceId, List<Location>> locations = new TreeMap<>();
    private final Map<String, Set<String>> levelTargets = new TreeMap<>();
    private final boolean hasLocationRules;

    /** The last result of {@link #devices}; two threads may compute it twice. */
    private volatile Resolved resolved;

    private record Resolved(Map<NodeId, SortedMap<String, String>> nodes, List<FenceDevice> devices) {}

    private FenceDevices(Element cib, Function<Element, Configuration> reader) {
        Element excerpt = FencingExcerpt.of(cib.childOrEmpty("configuration"));
        this.view = reader.apply(cib.withChildren(List.of(excerpt)));
        List<Primitive> all =
                view.resources().stream().flatMap(Resource::primitives).toList();
        this.primitives = all.stream().filter(Primitive::fencing).toList();
        this.requiresUnfencing =
                !primitives.isEmpty() && all.stream().anyMatch(p -> p.asked().equals("unfencing"));
        this.levels = excerpt.childOrEmpty("fencing-topology")
                .children("fencing-level")
                .toList();
        for (Element level : levels) {
            for (String device : level.attribute("devices", "").split("[ ,]+", -1)) {
                level.attribute("target")
                        .ifPresent(levelTargets.computeIfAbsent(device, id -> new LinkedHashSet<>())::add);
            }
        }
        view.nodes().forEach(node -> configured.putIfAbsent(node.id(), node));
        view.locations().stream()
                .filter(location -> !location.promotedOnly())
                .forEach(location -> locations
                        .computeIfAbsent(location.resource(), id -> new ArrayList<>())
                        .add(location));
        this.hasLocationRules = primitives.stream()
                .flatMap(this::locations)
                .anyMatch(location -> !location.rules().isEmpty());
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

    /** The drivers of all devices, disabled ones too. */
    public List<String> types() {
        return primitives.stream().map(Primitive::type).distinct().toList();
    }

    /** The {@code <fencing-level>} elements, in document order. */
    public List<Element> levels() {
        return levels;
    }

    /** The permanent attributes of a node. */
    public SortedMap<String, String> attributes(NodeId node) {
        return configured(node).map(Node::attributes).orElseGet(TreeMap::new);
    }

    private Optional<Node> configured(NodeId node) {
        return Optional.ofNullable(configured.get(node));
    }

    /** All devices in document order, disabled ones too; parameters that depend on a node are left out. */
    public List<FenceDevice> devices(Map<NodeId, SortedMap<String, String>> nodes) {
        Resolved last = resolved;
        boolean current = last != null
                && (hasLocationRules
                        ? last.nodes().equals(nodes)
                        : last.nodes().keySet().equals(nodes.keySet()));
        if (!current) {
            last = new Resolved(
                    new TreeMap<>(nodes), devices(primitives, nodes, (device, contexts) -> device.parameters()));
            resolved = last;
        }
        return last.devices();
    }

    /**
     * The same with the parameters that rules select for the node that executes the fencing.
     *
     * @param wanted selects devices by their id; the others are not resolved
     * @param secrets replaces references to stored secrets in the parameters of a resource by their values
     */
    public List<FenceDevice> devicesOn(
            NodeId executor,
            Predicate<String> wanted,
            Map<NodeId, SortedMap<String, String>> nodes,
            BiFunction<ResourceId, SortedMap<String, String>, SortedMap<String, String>> secrets) {
        return devices(
                primitives.stream().filter(p -> wanted.test(p.id().value())).toList(),
                nodes,
                (p, attributes) -> secrets.apply(p.id(), p.parameters(context(p, attributes.apply(executor)))));
    }

    /** Selects the parameters of a device, given the attributes that rules see for each node. */
    private interface Parameters
            extends BiFunction<Primitive, Function<NodeId, SortedMap<String, String>>, SortedMap<String, String>> {}

    private List<FenceDevice> devices(
            List<Primitive> wanted, Map<NodeId, SortedMap<String, String>> nodes, Parameters resolver) {
        SortedSet<NodeId> known = new TreeSet<>(nodes.keySet());
        known.addAll(configured.keySet());
        List<String> names = known.stream().map(NodeId::value).toList();
        Map<NodeId, SortedMap<String, String>> computed = new TreeMap<>();
        Function<NodeId, SortedMap<String, String>> attributes =
                node -> computed.computeIfAbsent(node, id -> ruleAttributes(id, nodes));
        List<FenceDevice> devices = new ArrayList<>();
        for (Primitive primitive : wanted) {
            SortedMap<String, String> parameters = resolver.apply(primitive, attributes);
            FenceTargets targets = FenceTargets.of(
                    primitive.type(),
                    parameters,
                    names,
                    levelTargets.getOrDefault(primitive.id().value(), Set.of()));
            devices.add(new FenceDevice(primitive, parameters, targets, banned(primitive, known, attributes)));
        }
        return List.copyOf(devices);
    }

    /** The constraints on the device, its group or its clone. */
    private Stream<Location> locations(Primitive device) {
        return Stream.concat(
                        Stream.of(device.id()),
                        device.surroundings().owners().stream().map(owner -> new ResourceId(owner.id())))
                .flatMap(id -> locations.getOrDefault(id, List.of()).stream());
    }

    /** The nodes that get -INFINITY from such a constraint. */
    private SortedSet<NodeId> banned(
            Primitive device, SortedSet<NodeId> known, Function<NodeId, SortedMap<String, String>> attributes) {
        SortedSet<NodeId> banned = new TreeSet<>();
        for (Location location : locations(device).toList()) {
            if (location.score() == Score.MINUS_INFINITY && !location.node().isBlank()) {
                banned.add(new NodeId(location.node()));
            }
            for (Element rule : location.rules()) {
                for (NodeId node : known) {
                    if (bans(rule, context(device, attributes.apply(node)))) {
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

    private SortedMap<String, String> ruleAttributes(NodeId node, Map<NodeId, SortedMap<String, String>> nodes) {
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
        return Collections.unmodifiableSortedMap(attributes);
    }

    private static RuleContext context(Primitive device, SortedMap<String, String> attributes) {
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
