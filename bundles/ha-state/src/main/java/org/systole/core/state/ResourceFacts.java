package org.systole.core.state;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.TimedConfiguration;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleZone;

/**
 * The few facts of the configured resources that safety depends on: which exist, and which may be active in several
 * places.
 */
public class ResourceFacts {
    /** Entries are applied with the definitions of resources at this time; an intent carries one that differs. */
    static final EvaluationTime EPOCH = new EvaluationTime(Instant.EPOCH, RuleZone.UTC);

    private final Map<String, Fact> facts;
    private final SortedSet<String> agents;
    private final Element configuration;
    private final TimedConfiguration timed;
    private final Object identity = new Object();
    /** Read when it is needed; threads may read it twice. */
    private volatile Configuration view;

    private volatile SortedMap<String, Element> groups;

    private final int level;

    private ResourceFacts(Map<String, Fact> facts, Element configuration, TimedConfiguration timed, int level) {
        this.level = level;
        this.facts = Collections.unmodifiableMap(facts);
        this.agents =
                facts.values().stream().map(Fact::agent).distinct().collect(Collectors.toCollection(TreeSet::new));
        this.configuration = configuration;
        this.timed = timed;
    }

    /**
     * @param agent {@code class:provider:type} or {@code class:type}
     * @param anonymous an instance of a clone whose instances are all alike: one on every node is fine
     * @param fencing a fencing device: its "start" only watches the device
     * @param promotedMax how many copies may be promoted at once
     */
    public record Fact(String agent, boolean anonymous, boolean fencing, int promotedMax) {}

    /** Takes the options of clones as they are written, without rules, defaults and templates. */
    protected ResourceFacts(Element configuration, int level) {
        this(new FactReader(configuration).read(), configuration, new TimedConfiguration(configuration), level);
    }

    public static ResourceFacts of(Element configuration) {
        return of(configuration, LogLevel.FIRST);
    }

    protected static ResourceFacts of(Element configuration, int level) {
        ResourceFacts written = new ResourceFacts(configuration, level);
        if (configuration.childOrEmpty("resources").children().stream()
                .map(Element::name)
                .noneMatch(List.of("clone", "master")::contains)) {
            return written;
        }
        Map<String, Fact> all = new LinkedHashMap<>(written.facts);
        written.timed.view(EPOCH).resources().stream()
                .filter(CloneSet.class::isInstance)
                .map(CloneSet.class::cast)
                .forEach(clone -> clone.primitives()
                        .forEach(member ->
                                all.computeIfPresent(member.id().value(), (id, fact) -> written.inClone(fact, clone))));
        return new ResourceFacts(all, configuration, written.timed, level);
    }

    /** The facts of the configuration that replaces this one. */
    protected ResourceFacts next(Element changed) {
        return of(changed, level);
    }

    /** The same facts for a state of this {@link LogLevel}, which they store so that it is computed once. */
    protected ResourceFacts at(int next) {
        return next == level ? this : new ResourceFacts(facts, configuration, timed, next);
    }

    /** The value of a boolean cluster option. */
    protected boolean isEnabled(String option, boolean byDefault, EvaluationTime time) {
        return timed.options(time).truth(option, byDefault);
    }

    protected int level() {
        return level;
    }

    /** The discovery scope; empty for all nodes. */
    public Optional<Set<NodeId>> scope(ResourceId resource) {
        return primitive(resource).flatMap(primitive -> view.scopes().of(primitive.id()));
    }

    /** Where date rules choose between several limits, the largest applies. */
    private Fact inClone(Fact fact, CloneSet clone) {
        int promotedMax = Math.max(clone.promotedMax(), timed.dependsOnTime() ? fact.promotedMax() : 0);
        return new Fact(fact.agent(), !clone.unique(), fact.fencing(), promotedMax);
    }

    /** The typed view of the same configuration; kept here because these facts are made once for each version. */
    public TimedConfiguration timed() {
        return timed;
    }

    /** Stands for these facts where something is remembered of them, and keeps no configuration in memory. */
    Object identity() {
        return identity;
    }

    /** All primitives except fence devices, in document order. */
    List<ResourceId> services() {
        return facts.entrySet().stream()
                .filter(fact -> !fact.getValue().fencing())
                .map(fact -> new ResourceId(fact.getKey()))
                .toList();
    }

    /** The agents of all resources. */
    public SortedSet<String> agents() {
        return agents;
    }

    /** The facts of a resource by the id of the operation history; an instance {@code web:1} is looked up as web. */
    public Optional<Fact> of(ResourceId resource) {
        return Optional.ofNullable(facts.get(configured(resource)));
    }

    /** What the resource is operated with by the configuration, for no node in particular. */
    public Optional<Definition> definition(ResourceId resource) {
        return primitive(resource).map(Primitive::definition);
    }

    /** The group that has this id, or a member of this id. */
    public Optional<Element> group(String id) {
        if (groups == null) {
            SortedMap<String, Element> all = new TreeMap<>();
            configuration
                    .childOrEmpty("resources")
                    .descendants()
                    .filter(e -> e.name().equals("group"))
                    .forEach(group -> {
                        all.put(group.id(), group);
                        group.children("primitive").forEach(member -> all.put(member.id(), group));
                    });
            groups = all;
        }
        return Optional.ofNullable(groups.get(id));
    }

    /** The resource as it is configured. */
    public Optional<Primitive> primitive(ResourceId resource) {
        if (of(resource).isEmpty()) {
            return Optional.empty();
        }
        if (view == null) {
            view = timed.view(EPOCH);
        }
        return view.primitive(resource);
    }

    /** Whether the resource is configured to have this, as {@link Claims} writes it, or may be: rules may choose it. */
    boolean keeps(ResourceId resource, String parameter, String value) {
        return definition(resource).isPresent()
                && view.primitive(resource)
                        .filter(p -> p.parametersVary()
                                || value.equals(Claims.plain(p.parameters().getOrDefault(parameter, ""))))
                        .isPresent();
    }

    /** Whether the resource must be active in at most one place; true for what the configuration does not know. */
    public boolean exclusive(ResourceId resource) {
        boolean numbered = !facts.containsKey(resource.value()); // a date rule can make a clone unique
        return of(resource)
                .map(f -> (numbered || !f.anonymous()) && !f.fencing())
                .orElse(true);
    }

    /** Whether the resource is configured, and is neither a fencing device nor one of several copies. */
    public boolean single(ResourceId resource) {
        return facts.containsKey(resource.value()) && exclusive(resource);
    }

    /** How many instances its clone may have in a cluster of this size; unlimited for a resource without a clone. */
    public int cloneMax(ResourceId resource, int nodes) {
        Optional<Resource> top = primitive(resource).map(Resource.class::cast);
        while (top.flatMap(Resource::parent).isPresent()) {
            top = top.flatMap(Resource::parent).flatMap(view::resource);
        }
        return top.orElse(null) instanceof CloneSet clone ? clone.max(nodes) : Integer.MAX_VALUE;
    }

    /** How many copies of the resource may be promoted at once. */
    public int promotedMax(ResourceId resource) {
        return of(resource).map(Fact::promotedMax).orElse(1);
    }

    /** Whether two ids of operation histories are of copies of the same resource. */
    public boolean sameResource(ResourceId one, ResourceId other) {
        return configured(one).equals(configured(other));
    }

    private String configured(ResourceId resource) {
        String id = resource.value();
        int colon = facts.containsKey(id) ? -1 : id.lastIndexOf(':');
        return colon < 0 ? id : id.substring(0, colon);
    }
}
