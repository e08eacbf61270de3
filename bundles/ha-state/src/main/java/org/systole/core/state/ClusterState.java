package org.systole.core.state;

import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.FenceDevices;
import org.systole.cib.view.RemovedResources;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.model.Incarnation;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.support.Booleans;

/**
 * All that the log has decided so far. Immutable; {@code Applier} makes the next one from an entry.
 *
 * @param clusterId minted when the cluster was seeded; empty before
 * @param coordinatorTerm the newest term whose leader proved itself by a barrier
 * @param coordinator that leader
 * @param configuration the {@code <configuration>} element; empty element before the seed
 * @param version version of configuration and status
 * @param lastChange who changed the configuration last, with what and when: for display
 * @param nodes by name
 * @param roll whose votes count, and where nodes are reached
 * @param tickets what the site knows of its tickets, as the {@code <tickets>} of a status; without children for nothing
 * @param secrets values that the configuration only refers to
 * @param users who comes in by a password
 * @param files what must be identical on all nodes
 * @param plugins what is installed cluster-wide, and what each node runs
 * @param fencing who is to be fenced, attempts under way and what came of earlier ones
 * @param outages when each service did not run
 * @param graceEnds cluster time until which an isolated node may rely on the grace period of a replaced configuration
 * @param calls how many history lines were ever recorded
 * @param time cluster time in seconds since the epoch: the greatest that an entry carried since it was last set back
 */
public record ClusterState(
        String clusterId,
        long coordinatorTerm,
        Optional<NodeId> coordinator,
        Element configuration,
        CibVersion version,
        String lastChange,
        SortedMap<NodeId, NodeRecord> nodes,
        Roll roll,
        Element tickets,
        KeptSecrets secrets,
        ClusterUsers users,
        StoredFiles files,
        ClusterPlugins plugins,
        NewResources newResources,
        RemovedResources removed,
        FencingRecords fencing,
        OutageHistory outages,
        long graceEnds,
        long calls,
        long time,
        ResourceFacts facts) {
    public ClusterState {
        Objects.requireNonNull(clusterId);
        Objects.requireNonNull(coordinator);
        Objects.requireNonNull(configuration);
        Objects.requireNonNull(version);
        Objects.requireNonNull(lastChange);
        nodes = IndexedMap.of(nodes);
        Objects.requireNonNull(roll);
        Objects.requireNonNull(tickets);
        Objects.requireNonNull(secrets);
        Objects.requireNonNull(users);
        Objects.requireNonNull(plugins);
        Objects.requireNonNull(fencing);
        facts = facts.at(level(nodes));
    }

    /** Before anything was decided. */
    public static ClusterState empty() {
        Element nothing = Element.of("configuration");
        return new ClusterState(
                "",
                0,
                Optional.empty(),
                nothing,
                new CibVersion(0, 0, 0),
                "",
                new TreeMap<>(),
                Roll.NONE,
                Element.of("tickets"),
                KeptSecrets.NONE,
                ClusterUsers.NONE,
                StoredFiles.NONE,
                ClusterPlugins.NONE,
                NewResources.NONE,
                RemovedResources.NONE,
                FencingRecords.none(),
                OutageHistory.NONE,
                0,
                0,
                0,
                ResourceFacts.of(nothing));
    }

    public boolean seeded() {
        return !clusterId.isEmpty();
    }

    /** The node's record; one never seen if the name is new. */
    public NodeRecord node(NodeId node) {
        NodeRecord record = nodes.get(node);
        return record == null ? NodeRecord.unseen(node) : record;
    }

    public boolean isWorker(NodeId node) {
        return roll.workers().contains(node);
    }

    /** The nodes that store the Raft log: all except the workers. */
    public List<NodeId> fullMembers() {
        return nodes.keySet().stream().filter(node -> !isWorker(node)).toList();
    }

    public ClusterLayout layout() {
        return new ClusterLayout(this, List.of());
    }

    /** Whether a node must have probed the resource, or be down, before it starts elsewhere. */
    public Predicate<NodeId> scopeOf(ResourceId resource) {
        return facts.scope(resource)
                .<Predicate<NodeId>>map(scope -> scope::contains)
                .orElse(node -> true);
    }

    /** Outside its scope, a resource is active only where the cluster has recorded that. */
    public Predicate<NodeRecord> mayBeActive(ResourceId resource) {
        Predicate<NodeId> inScope = scopeOf(resource);
        return node -> {
            if (inScope.test(node.node())) {
                return !node.certainlyInactive(resource);
            }
            ResourceRecord record = node.resources().get(resource);
            return record != null && !record.certainlyInactive() && !node.certainlyInactive(resource);
        };
    }

    /** The nodes that have a record of the resource, in order. */
    public List<NodeRecord> nodesWithRecordOf(ResourceId resource) {
        return nodesAt(positionsWithRecordOf(resource));
    }

    /**
     * The nodes in the resource's scope, those with a record of it, and the further ones, in order. On no other node
     * {@link #mayBeActive may it be active}.
     */
    public List<NodeRecord> nodesConcerning(ResourceId resource, Collection<NodeId> further) {
        Optional<Set<NodeId>> scope = facts.scope(resource);
        if (scope.isEmpty()) {
            return List.copyOf(nodes.values());
        }
        BitSet positions = positionsWithRecordOf(resource);
        Stream.concat(scope.get().stream(), further.stream())
                .mapToInt(IndexedMap.of(nodes)::positionOf)
                .filter(position -> position >= 0)
                .forEach(positions::set);
        return nodesAt(positions);
    }

    private BitSet positionsWithRecordOf(ResourceId resource) {
        IndexedMap<NodeId, NodeRecord> all = IndexedMap.of(nodes);
        BitSet positions = new BitSet();
        for (int i = 0; i < all.size(); i++) {
            if (ResourceRecords.of(all.valueAt(i).resources()).containsKey(resource)) {
                positions.set(i);
            }
        }
        return positions;
    }

    private List<NodeRecord> nodesAt(BitSet positions) {
        return positions.stream().mapToObj(IndexedMap.of(nodes)::valueAt).toList();
    }

    /** The node that has sent the resource to this one and not stopped it yet; empty for none. */
    public Optional<NodeId> sender(ResourceId resource, NodeId target) {
        return nodesWithRecordOf(resource).stream()
                .filter(n -> n.resources()
                        .get(resource)
                        .sentTo(resource)
                        .filter(target::equals)
                        .isPresent())
                .map(NodeRecord::node)
                .findFirst();
    }

    /** An unclean node does too, because the plug-in may be what prevents its recovery. */
    public boolean followsRollouts(NodeId node, Incarnation incarnation) {
        return node(node).mayFence(incarnation);
    }

    /** Attempts under way, by target. */
    public SortedMap<NodeId, Fencing> fencings() {
        return fencing.pending();
    }

    /** Ended attempts, oldest first. */
    public List<Fencing> fencingHistory() {
        return fencing.history();
    }

    /** Nodes that may be running resources, and whose power is being cut. */
    public SortedSet<NodeId> beingFenced() {
        TreeSet<NodeId> targets = new TreeSet<>();
        fencings().values().stream().filter(Fencing::cuts).forEach(f -> targets.add(f.target()));
        targets.removeIf(this::beingSwitchedOff);
        return targets;
    }

    /** Whether the node is down, and an operator has asked to switch it off. No start waits for that. */
    public boolean beingSwitchedOff(NodeId node) {
        return fencing()
                        .demand(node)
                        .filter(d -> d.how().equals(FencingOrder.OFF))
                        .isPresent()
                && node(node).life() == Life.DOWN;
    }

    /** Whether the node is down, and an attempt to switch it off is in progress. */
    public boolean hasPendingSwitchOff(NodeId node) {
        Fencing attempt = fencings().get(node);
        return attempt != null
                && attempt.how().equals(FencingOrder.OFF)
                && node(node).life() == Life.DOWN;
    }

    /** Whether nothing may start on the node before its fence devices have switched it on. */
    public boolean beingSwitchedOn(NodeId node) {
        return fencing().demand(node).filter(d -> !d.cuts() && d.byCluster()).isPresent();
    }

    /** The cluster options, with date rules evaluated at the time of the log. */
    public ClusterOptions options() {
        return facts.timed().options(evaluationTime());
    }

    /** The resolved configuration at the time of the log; the same object for as long as it resolves alike. */
    public Configuration view() {
        return facts.timed().view(evaluationTime());
    }

    /** The fence devices at the time of the log; much cheaper than {@link #view}. */
    public FenceDevices fenceDevices() {
        return facts.timed().fenceDevices(evaluationTime());
    }

    /** The time for date rules. Without any, the zone is not worked out, as this is asked for each event. */
    public EvaluationTime evaluationTime() {
        return facts.timed().dependsOnTime() ? evaluationTime(time) : ResourceFacts.EPOCH;
    }

    /** The given cluster time, in seconds since the epoch, in the cluster's zone. */
    public EvaluationTime evaluationTime(long seconds) {
        return new EvaluationTime(
                Instant.ofEpochSecond(seconds),
                ClusterZone.of(this).map(RuleZone::of).orElse(RuleZone.UTC));
    }

    /** Whether some date rule has another value at the given cluster time than at the time of the log. */
    public boolean dateRulesDifferAt(long seconds) {
        return seconds != time
                && facts.timed().dependsOnTime()
                && facts.timed().differs(evaluationTime(time), evaluationTime(seconds));
    }

    /** Whether the other state has this very configuration, and the same date rules hold in it. */
    public boolean resolvesLike(ClusterState other) {
        return configuration == other.configuration && !facts.timed().differs(evaluationTime(), other.evaluationTime());
    }

    /** The configuration alone as a document, at its version; status changes leave it as it is. */
    public Element configurationDocument() {
        return Element.of(
                        "cib",
                        "admin_epoch",
                        String.valueOf(version.adminEpoch()),
                        "epoch",
                        String.valueOf(version.epoch()),
                        "num_updates",
                        "0")
                .and(configuration);
    }

    /** Up to which {@link LogLevel} every node knows the log, also those that are away. */
    public int level() {
        return facts.level();
    }

    private static int level(SortedMap<NodeId, NodeRecord> nodes) {
        int least = nodes.isEmpty() ? LogLevel.FIRST : Integer.MAX_VALUE;
        for (NodeRecord node : nodes.values()) {
            least = Math.min(least, node.level());
        }
        return least;
    }

    public boolean fencingEnabled() {
        return isEnabled("stonith-enabled", true);
    }

    /** Whether a node that has not been seen since the cluster started is fenced, if fencing is enabled. */
    public boolean startupFencing() {
        return isEnabled("startup-fencing", true);
    }

    /** A boolean cluster option that affects how entries are applied. */
    public boolean isEnabled(String option, boolean byDefault) {
        return facts.isEnabled(option, byDefault, evaluationTime());
    }

    /** A boolean as stored entries are applied: with surrounding white space, it is false. */
    public static boolean isTrue(String text) {
        return Booleans.isTrue(text) && text.equals(text.strip());
    }

    /** Whether a clone is being notified. A plan omits the notifications that follow its last action. */
    public boolean isNotifying() {
        return nodes().values().stream()
                .filter(NodeRecord::online)
                .flatMap(node -> node.resources().values().stream())
                .flatMap(record -> record.pending().stream())
                .anyMatch(pending -> pending.intent().notice().isPresent());
    }

    /** The same where these nodes were not asked to leave. */
    public ClusterState asIfStaying(SortedSet<NodeId> leaving) {
        return mapNodes(n -> leaving.contains(n.node()) ? n.withAttribute(NodeRecord.SHUTDOWN, Optional.empty()) : n);
    }

    /** The state with which a node without quorum manages its resources. It cannot rely on its own fencing. */
    public ClusterState withoutFencingOf(NodeId node) {
        return node(node).life() == Life.UNCLEAN
                ? withNode(node(node).withLife(Life.ONLINE, "")).withFencing(fencing.without(node))
                : this;
    }

    /** The same with what another state records of one node, which stays unclean; only for display. */
    public ClusterState withRecordFrom(ClusterState other, NodeId node) {
        NodeRecord own = node(node);
        return withNode(
                own.life() == Life.UNCLEAN ? other.node(node).withLife(own.life(), own.why()) : other.node(node));
    }

    public ClusterState withNode(NodeRecord record) {
        return withNodes(IndexedMap.of(nodes).with(record.node(), record));
    }

    public ClusterState mapNodes(UnaryOperator<NodeRecord> function) {
        TreeMap<NodeId, NodeRecord> all = new TreeMap<>();
        nodes.forEach((name, record) -> all.put(name, function.apply(record)));
        return withNodes(all);
    }

    private ClusterState withNodes(SortedMap<NodeId, NodeRecord> all) {
        return changed(next -> next.nodes = all);
    }

    public ClusterState without(NodeId node) {
        return withNodes(IndexedMap.of(nodes).without(node));
    }

    public ClusterState withRoll(Roll now) {
        return changed(next -> next.roll = now);
    }

    public ClusterState withCoordinator(long term, NodeId leader) {
        return changed(next -> {
            next.coordinatorTerm = term;
            next.coordinator = Optional.of(leader);
        });
    }

    public ClusterState withConfiguration(String id, Element now, CibVersion at, String change) {
        return changed(next -> {
            next.clusterId = id;
            next.configuration = now;
            next.version = at;
            next.lastChange = change;
            next.facts = facts.next(now);
            next.removed = DeletedResources.after(this, next.facts);
        });
    }

    /** The same configuration, read in another way. */
    public ClusterState withFacts(ResourceFacts now) {
        return changed(next -> next.facts = now);
    }

    /** The state with another {@code <configuration>}, for a forecast. */
    public ClusterState assuming(Element other) {
        return withConfiguration(clusterId(), other, version(), "");
    }

    public ClusterState withTickets(Element now) {
        return changed(next -> next.tickets = now);
    }

    public ClusterState withSecrets(KeptSecrets now) {
        return changed(next -> next.secrets = now);
    }

    public ClusterState withUsers(ClusterUsers now) {
        return changed(next -> next.users = now);
    }

    public ClusterState withFiles(StoredFiles now) {
        return changed(next -> next.files = now);
    }

    public ClusterState withPlugins(ClusterPlugins now) {
        return changed(next -> next.plugins = now);
    }

    public ClusterState withNewResources(NewResources now) {
        return now == newResources ? this : changed(next -> next.newResources = now);
    }

    public ClusterState withRemoved(RemovedResources now) {
        return now.equals(removed) ? this : changed(next -> next.removed = now);
    }

    public ClusterState withFencing(FencingRecords now) {
        return changed(next -> next.fencing = now);
    }

    @SuppressWarnings("ReferenceEquality") // most entries leave the history as it is
    public ClusterState withOutages(OutageHistory now) {
        return now == outages ? this : changed(next -> next.outages = now);
    }

    public ClusterState withGraceEnds(long at) {
        return changed(next -> next.graceEnds = at);
    }

    /** The same at another time. */
    public ClusterState withTime(long now) {
        return changed(next -> next.time = now);
    }

    /** The same after one more status change. */
    public ClusterState counted(long lines, long at) {
        return changed(next -> {
            next.version = version.nextStatus();
            next.calls = calls + lines;
            next.time = Math.max(time, at);
        });
    }

    private ClusterState changed(Consumer<Draft> change) {
        Draft next = new Draft(this);
        change.accept(next);
        return next.state();
    }

    /** The next state while it is made. */
    private static final class Draft {
        private String clusterId;
        private long coordinatorTerm;
        private Optional<NodeId> coordinator;
        private Element configuration;
        private CibVersion version;
        private String lastChange;
        private SortedMap<NodeId, NodeRecord> nodes;
        private Roll roll;
        private Element tickets;
        private KeptSecrets secrets;
        private ClusterUsers users;
        private StoredFiles files;
        private ClusterPlugins plugins;
        private NewResources newResources;
        private RemovedResources removed;
        private FencingRecords fencing;
        private OutageHistory outages;
        private long graceEnds;
        private long calls;
        private long time;
        private ResourceFacts facts;

        Draft(ClusterState state) {
            this.clusterId = state.clusterId;
            this.coordinatorTerm = state.coordinatorTerm;
            this.coordinator = state.coordinator;
            this.configuration = state.configuration;
            this.version = state.version;
            this.lastChange = state.lastChange;
            this.nodes = state.nodes;
            this.roll = state.roll;
            this.tickets = state.tickets;
            this.secrets = state.secrets;
            this.users = state.users;
            this.files = state.files;
            this.plugins = state.plugins;
            this.newResources = state.newResources;
            this.removed = state.removed;
            this.fencing = state.fencing;
            this.outages = state.outages;
            this.graceEnds = state.graceEnds;
            this.calls = state.calls;
            this.time = state.time;
            this.facts = state.facts;
        }

        ClusterState state() {
            return new ClusterState(
                    clusterId,
                    coordinatorTerm,
                    coordinator,
                    configuration,
                    version,
                    lastChange,
                    nodes,
                    roll,
                    tickets,
                    secrets,
                    users,
                    files,
                    plugins,
                    newResources,
                    removed,
                    fencing,
                    outages,
                    graceEnds,
                    calls,
                    time,
                    facts);
        }
    }
}
