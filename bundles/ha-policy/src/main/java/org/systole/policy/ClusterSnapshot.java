package org.systole.policy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions.QuorumPolicy;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.MembersOnly;
import org.systole.cib.view.Node;
import org.systole.cib.view.RemovedResources;
import org.systole.cib.view.TimedConfiguration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleContext;
import org.systole.policy.state.NaturalOrder;
import org.systole.policy.state.NodeReport;
import org.systole.policy.state.RestartPhase;
import org.systole.policy.state.Tickets;
import org.systole.support.Booleans;

/** {@link SnapshotInput}, read: the configuration resolved and the status of each node taken apart. Immutable. */
public final class ClusterSnapshot {
    /** The attribute of {@code <status>} for {@link #isNew}. */
    public static final String NEW_RESOURCES = "new-resources";

    /** The attribute of {@code <status>} for {@link #isFencingHeld}. */
    public static final String FENCING_HELD = "fencing-held";

    private final SnapshotInput input;
    private final Configuration configuration;
    private final List<NodeReport> reports;
    private final List<String> warnings;
    private final boolean timeless;
    private final Tickets tickets;
    private final Origin origin;
    private final SortedSet<NodeId> beingFenced = new TreeSet<>();
    private final SortedSet<NodeId> beingSwitchedOn = new TreeSet<>();
    private final SortedSet<NodeId> witnesses = new TreeSet<>();
    private final List<String> withoutSecret;
    private final RemovedResources removed;
    private final SortedSet<String> added;
    private final SortedMap<NodeId, SortedSet<String>> missing = new TreeMap<>();
    private final SortedMap<ResourceId, SortedMap<NodeId, RestartPhase>> restarts = new TreeMap<>();

    private ClusterSnapshot(SnapshotInput input, ClusterSnapshot before) {
        this.input = input;
        this.origin = Origin.of(input.cib());
        this.removed = RemovedResources.read(input.cib().childOrEmpty("status"));
        this.added = new TreeSet<>(List.of(
                input.cib().childOrEmpty("status").attribute(NEW_RESOURCES, "").split(" ", -1)));
        this.withoutSecret = input.cib()
                .childOrEmpty("status")
                .attribute("missing-secrets")
                .map(ids -> List.of(ids.split(" ", -1)))
                .orElse(List.of());
        boolean same = before != null && before.holds(input);
        this.configuration = same ? before.configuration : read();
        this.timeless = same ? before.timeless : timeless(input.cib());
        List<String> notes = new ArrayList<>(configuration.warnings());
        this.reports = reports(input, notes, same ? before.byState() : Map.of());
        this.warnings = List.copyOf(notes);
        for (NodeReport report : reports) {
            RestartPhase.among(report.transientAttributes())
                    .forEach((id, phase) -> restarts.computeIfAbsent(id, _ -> new TreeMap<>())
                            .put(report.node().id(), phase));
            if (report.witness()) {
                witnesses.add(report.node().id());
            }
            if (report.beingFenced()) {
                beingFenced.add(report.node().id());
            }
            if (report.beingSwitchedOn()) {
                beingSwitchedOn.add(report.node().id());
            }
            if (!report.missingAgents().isEmpty()) {
                missing.put(report.node().id(), report.missingAgents());
            }
        }
        this.tickets = Tickets.of(input.cib(), configuration, input.now(), canFenceMembers());
    }

    private Configuration read() {
        return origin.hasOnlyMembers()
                ? MembersOnly.read(input.cib(), input.now(), input.zone())
                : Configuration.of(input.cib(), input.now(), input.zone());
    }

    /** Whether resources are probed on a node before they start anywhere. */
    public boolean probes() {
        return origin.alwaysProbes() || configuration.options().startupProbes();
    }

    public static ClusterSnapshot of(SnapshotInput input) {
        return new ClusterSnapshot(input, null);
    }

    /**
     * The same as without, but sooner where parts of the document are those of an earlier snapshot: not merely equal,
     * but the same elements.
     */
    public static ClusterSnapshot of(SnapshotInput input, ClusterSnapshot before) {
        return new ClusterSnapshot(input, before);
    }

    /** Where an instance that is being stopped is to start again; empty for none. */
    public Optional<NodeId> returning(ResourceId instance) {
        return Optional.ofNullable(input.returning().get(instance))
                .or(() -> restarts(instance).keySet().stream().findFirst());
    }

    /** The nodes on which a requested restart is in progress, for the ID of an operation history. */
    public SortedMap<NodeId, RestartPhase> restarts(ResourceId name) {
        SortedMap<NodeId, RestartPhase> found = restarts.get(name);
        return found == null ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(found);
    }

    /** Whether the configuration and its reading are the same for the other input. */
    private boolean holds(SnapshotInput other) {
        Element ours = input.cib().childOrEmpty("configuration");
        boolean same = ours == other.cib().childOrEmpty("configuration")
                && coordinator(input).equals(coordinator(other))
                && origin.equals(Origin.of(other.cib()))
                && input.zone().equals(other.zone());
        return same && (input.now().equals(other.now()) || timeless);
    }

    /** Whether nothing but what nodes report is other than before. */
    boolean alike(ClusterSnapshot before) {
        return configuration == before.configuration
                && input.haveQuorum() == before.input.haveQuorum()
                && hadQuorum() == before.hadQuorum()
                && origin.equals(before.origin)
                && beingFenced.equals(before.beingFenced)
                && beingSwitchedOn.equals(before.beingSwitchedOn)
                && missing.equals(before.missing)
                && withoutSecret.equals(before.withoutSecret)
                && removed.byId().isEmpty() // their former dependents are in no island with them
                && tickets.alike(before.tickets);
    }

    private static String coordinator(SnapshotInput in) {
        return in.cib().attribute("dc-uuid", "");
    }

    private static String features(SnapshotInput in) {
        return in.cib().attribute("crm_feature_set", "");
    }

    /** Whether nothing that was read once for all depends on the time. */
    private static boolean timeless(Element cib) {
        return cib.childOrEmpty("configuration").children().stream()
                .filter(c -> !c.name().equals("constraints")) // whose rules are evaluated for each plan
                .noneMatch(TimedConfiguration::hasDateExpression);
    }

    /** What was read of each node, by its id. */
    private Map<String, NodeReport> byState() {
        Map<String, NodeReport> all = new LinkedHashMap<>();
        reports.forEach(r -> all.put(r.node().uuid(), r));
        return all;
    }

    /** One report for each configured node, nodes in natural order of their names. */
    private List<NodeReport> reports(SnapshotInput in, List<String> notes, Map<String, NodeReport> known) {
        SortedMap<String, Element> states = new TreeMap<>();
        in.cib().childOrEmpty("status").children("node_state").forEach(s -> states.putIfAbsent(s.id(), s));
        List<NodeReport> all = new ArrayList<>();
        for (Node node : configuration.nodes()) {
            Element state = states.remove(node.uuid());
            NodeReport before = known.get(node.uuid());
            all.add(
                    before != null && before.of(node, state, configuration.options(), in.now())
                            ? before
                            : NodeReport.of(
                                    node,
                                    state,
                                    new NodeReport.Surroundings(
                                            configuration.options(), coordinator(in), in.now(), features(in)),
                                    before));
        }
        states.forEach((id, state) -> notes.add("node_state " + id + " (" + state.attribute("uname", "?")
                + ") belongs to no configured node; it is ignored. Add the node, or remove its state"));
        all.sort(Comparator.comparing(r -> r.node().id().value(), NaturalOrder.INSTANCE));
        return List.copyOf(all);
    }

    /** The document as it was given. */
    public Element cib() {
        return input.cib();
    }

    public Configuration configuration() {
        return configuration;
    }

    /** The names of nodes, in the order of their states in the document. */
    public List<NodeId> statusOrder() {
        Map<String, Integer> positions = new LinkedHashMap<>();
        input.cib()
                .childOrEmpty("status")
                .children("node_state")
                .forEach(state -> positions.putIfAbsent(state.id(), positions.size()));
        return reports.stream()
                .sorted(Comparator.comparing(
                        r -> positions.getOrDefault(r.node().uuid(), -1)))
                .map(r -> r.node().id())
                .toList();
    }

    /** The tickets of the site. */
    public Tickets tickets() {
        return tickets;
    }

    /** Whether the nodes of the document decide for the whole cluster. */
    public boolean haveQuorum() {
        return input.haveQuorum()
                || !origin.needsMajority() && configuration.options().quorumPolicy() == QuorumPolicy.IGNORE;
    }

    /** Whether the document says that this part of the cluster had quorum once, so that losing it means something. */
    public boolean hadQuorum() {
        return Booleans.isTrue(input.cib().attribute("no-quorum-panic", "false"));
    }

    /** Whose cluster it is. */
    public Origin origin() {
        return origin;
    }

    /**
     * Whether nodes are to be fenced and nothing can: no fence device is configured, nor runs though it is no longer.
     * Pacemaker then starts and stops nothing (Clusters from Scratch, Configure Fencing; Pacemaker Explained, Cluster
     * Options, stonith-enabled). A cluster of ours goes on with what needs no fencing, so it counts for others' files.
     * Watchdogs are a way to fence as well, and need no device.
     */
    public boolean deviceless() {
        return !origin.goesOnWithoutDevice()
                && configuration.options().fencingEnabled()
                && !configuration.options().truth("have-watchdog", false)
                && !device();
    }

    /** Whether a lost ticket can have a member fenced. If not, its resources are stopped. */
    public boolean canFenceMembers() {
        return configuration.options().fencingEnabled() && (input.haveQuorum() || !origin.needsMajority());
    }

    /** Whether the circuit breaker protects the member. Known only if a ticket has {@code loss-policy=fence}. */
    public boolean isFencingHeld(NodeId member) {
        String held = input.cib().childOrEmpty("status").attribute(FENCING_HELD, "");
        return List.of(held.split(" ", -1)).contains(member.value());
    }

    private boolean device() {
        boolean configured =
                configuration.resources().stream().flatMap(Resource::primitives).anyMatch(Primitive::fencing);
        return configured
                || reports.stream()
                        .flatMap(r -> r.history().stream())
                        .anyMatch(h -> h.agent().startsWith("stonith:"));
    }

    public Instant now() {
        return input.now();
    }

    /** What rules are evaluated against where nothing but the time is known. */
    public RuleContext rules() {
        return RuleContext.at(input.now(), input.zone());
    }

    /** What each configured node reports, in natural order of the nodes' names. */
    public List<NodeReport> reports() {
        return reports;
    }

    public SortedSet<NodeId> beingFenced() {
        return Collections.unmodifiableSortedSet(beingFenced);
    }

    /** Nodes on which nothing starts before their fence devices have switched them on. */
    public SortedSet<NodeId> beingSwitchedOn() {
        return Collections.unmodifiableSortedSet(beingSwitchedOn);
    }

    /** Whether the node offers the primitive's agent. */
    public boolean offers(NodeId node, Primitive primitive) {
        SortedSet<String> lacking = missing.get(node);
        return lacking == null || !lacking.contains(primitive.agent());
    }

    /** Whether the primitive refers to a secret that the cluster has not stored. */
    public boolean lacksSecret(Primitive primitive) {
        return withoutSecret.contains(primitive.id().value());
    }

    /** The primitives, configured or not, that were found active and cannot be stopped for lack of a secret. */
    public List<String> adoptedWithoutSecret() {
        return Stream.of(input.cib()
                        .childOrEmpty("status")
                        .attribute("adopted-without-secret", "")
                        .split(" ", -1))
                .filter(id -> !id.isEmpty())
                .toList();
    }

    /** The deleted resources that may still be active. */
    public RemovedResources removed() {
        return removed;
    }

    /** Whether the cluster has neither started nor adopted it. Known only while {@link #removed} is not empty. */
    public boolean isNew(ResourceId primitive) {
        return added.contains(primitive.value());
    }

    /** Whether some node is known to lack an agent. */
    public boolean agentsMatter() {
        return !missing.isEmpty();
    }

    /** Whether the node only votes, which it says in the place of its agents: it is asked for nothing. */
    public boolean witness(NodeId node) {
        return witnesses.contains(node);
    }

    public List<String> warnings() {
        return warnings;
    }
}
