package org.systole.cib.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.ResourceReader;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.IdIndex;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cib.view.rule.Score;

/**
 * A CIB's configuration with everything resolved: defaults, templates, inheritance, rules, references. Immutable, and
 * costly enough to be made once for each version of the document.
 */
public final class Configuration {
    private final ClusterOptions options;
    private final List<Node> nodes;
    private final List<Resource> resources;
    private final Map<String, Resource> byName;
    private final List<Location> locations;
    private final List<Colocation> colocations;
    private final List<Order> orders;
    private final List<TicketConstraint> tickets;
    private final List<String> warnings;
    private final ResourceReader reader;
    private final List<RemoteNode> remotes;
    private final List<NodeId> written;
    private final List<Resource> implied;
    private final boolean unfencing;
    private final boolean watchingStopped;

    /** Computed on first use; two threads may both compute it. */
    private volatile DiscoveryScopes scopes;

    /** Computed in the same way. */
    private volatile CompositeServices composites;

    private Configuration(Element cib, RuleContext context) {
        Element configuration = cib.childOrEmpty("configuration");
        Map<String, Element> byId = new IdIndex(configuration);
        AttributeSets sets = new AttributeSets(byId);
        this.options = OptionResolver.options(configuration, sets, context);
        List<Node> written = configuration
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> !n.attribute("uname", "").isBlank())
                .map(n -> node(n, sets, context))
                .toList();
        this.reader = new ResourceReader(configuration, byId, context, options.fencingEnabled());
        List<Resource> listed = reader.read();
        RemoteNodeReader remote = new RemoteNodeReader(listed, reader);
        remote.addDeleted(cib.childOrEmpty("status"), written);
        this.written = written.stream().map(Node::id).toList();
        this.remotes = List.copyOf(remote.remotes());
        this.implied = List.copyOf(remote.implied());
        this.nodes = List.copyOf(remote.among(written));
        this.resources = List.copyOf(listed);
        List<Resource> every = new ArrayList<>(listed);
        every.addAll(implied);
        this.byName = names(every);
        List<Primitive> primitives = primitives(every);
        this.unfencing = primitives.stream().anyMatch(Configuration::unfencing);
        this.watchingStopped = primitives.stream().anyMatch(Primitive::isWatchedWhileStopped);
        ConstraintReader constraints = new ConstraintReader(configuration, byId, byName);
        this.locations = List.copyOf(constraints.locations());
        this.colocations = List.copyOf(constraints.colocations());
        this.orders = List.copyOf(constraints.orders());
        this.tickets = List.copyOf(constraints.tickets());
        List<String> all = new ArrayList<>(reader.warnings());
        all.addAll(constraints.warnings());
        this.warnings = List.copyOf(all);
    }

    /** Reads the {@code <cib>}; rules that depend on time are evaluated at the given moment, in UTC. */
    public static Configuration of(Element cib, Instant now) {
        return of(cib, now, RuleZone.UTC);
    }

    /** Reads the {@code <cib>}; rules that depend on time are evaluated at the given moment, where the cluster is. */
    public static Configuration of(Element cib, Instant now, RuleZone zone) {
        return new Configuration(cib, RuleContext.at(now, zone));
    }

    /** Reads the {@code <cib>} as of its {@code execution-date}, or of the epoch where it has none. */
    public static Configuration of(Element cib) {
        return of(cib, EvaluationTime.recordedIn(cib));
    }

    /** Reads the {@code <cib>}; date rules are evaluated at the given time. */
    public static Configuration of(Element cib, EvaluationTime time) {
        return new Configuration(cib, time.context());
    }

    private static Node node(Element element, AttributeSets sets, RuleContext context) {
        return new Node(
                new NodeId(element.attribute("uname", "")),
                element.id(),
                element.attribute("type", "member"),
                sets.of(element, "instance_attributes", context),
                sets.of(element, "utilization", context),
                true,
                Score.of(element.attribute("score", "0"), 0));
    }

    private static Map<String, Resource> names(List<Resource> resources) {
        Map<String, Resource> names = new LinkedHashMap<>(2 * resources.size());
        resources.forEach(
                resource -> visit(resource, part -> names.putIfAbsent(part.id().value(), part)));
        return Collections.unmodifiableMap(names);
    }

    static List<Primitive> primitives(List<Resource> resources) {
        List<Primitive> primitives = new ArrayList<>();
        resources.forEach(resource -> visit(resource, part -> {
            if (part instanceof Primitive primitive) {
                primitives.add(primitive);
            }
        }));
        return primitives;
    }

    /** As {@link Resource#all}, without a stream for each of thousands of resources. */
    private static void visit(Resource resource, Consumer<Resource> visitor) {
        if (resource instanceof Primitive) {
            visitor.accept(resource);
        } else {
            resource.all().forEach(visitor);
        }
    }

    public ClusterOptions options() {
        return options;
    }

    /** The nodes, in document order; those that exist because of resources last. */
    public List<Node> nodes() {
        return nodes;
    }

    /** The resources of the top level, in document order. */
    public List<Resource> resources() {
        return resources;
    }

    /** The nodes that are reached through resources, in document order of these. */
    public List<RemoteNode> remotes() {
        return remotes;
    }

    /** Whether the node is in the list of nodes, and does not only exist because of a resource. */
    public boolean written(NodeId node) {
        return written.contains(node);
    }

    /** Resources that exist because of others and are not written down, such as the connections of guest nodes. */
    public List<Resource> implied() {
        return implied;
    }

    /** Whether something may run only where a fence device has switched the node on. */
    public boolean unfencing() {
        return unfencing;
    }

    private static boolean unfencing(Primitive primitive) {
        return primitive.asked().equals("unfencing")
                || primitive.fencing() && primitive.meta("provides", "").equals("unfencing");
    }

    /** Whether there is a recurring monitor for where a resource should not run. */
    public boolean watchingStopped() {
        return watchingStopped;
    }

    /** The resource of that id, at any level; {@code web:1} finds {@code web}. */
    public Optional<Resource> resource(ResourceId id) {
        Resource exact = byName.get(id.value());
        int colon = id.value().lastIndexOf(':');
        return exact != null || colon <= 0
                ? Optional.ofNullable(exact)
                : Optional.ofNullable(byName.get(id.value().substring(0, colon)));
    }

    /** The primitive of that id, at any level; {@code web:1} finds {@code web}. */
    public Optional<Primitive> primitive(ResourceId id) {
        return resource(id).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }

    /** Whether the other view has the very same primitive of that id, or has none either. False proves no change. */
    @SuppressWarnings("ReferenceEquality") // views share what they have read of an unchanged element
    public boolean sharesPrimitive(ResourceId id, Configuration other) {
        return resource(id).orElse(null) == other.resource(id).orElse(null);
    }

    /**
     * A primitive that is not in the configuration, with the defaults of all resources: for what only a history knows.
     *
     * @param element a {@code <primitive>} with id, class, provider and type
     */
    public Primitive unconfigured(Element element) {
        return reader.primitive(element);
    }

    public List<Location> locations() {
        return locations;
    }

    public List<Colocation> colocations() {
        return colocations;
    }

    public List<Order> orders() {
        return orders;
    }

    public List<TicketConstraint> tickets() {
        return tickets;
    }

    /** What is wrong in the configuration and was left out. */
    public List<String> warnings() {
        return warnings;
    }

    public DiscoveryScopes scopes() {
        if (scopes == null) {
            scopes = new DiscoveryScopes(this);
        }
        return scopes;
    }

    public CompositeServices composites() {
        if (composites == null) {
            composites = new CompositeServices(this);
        }
        return composites;
    }
}
