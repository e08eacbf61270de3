package org.systole.core.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.model.Incarnation;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * What the cluster holds of one node.
 *
 * @param incarnation the newest life heard of; empty for a node never seen
 * @param barredBoot a boot that was fenced, or declared dead by a human: it never counts as a member again
 * @param why why it is in this state of life, in words; may be empty
 * @param resources by the id of the operation history
 * @param attributes transient node attributes, fail counts among them
 * @param capabilities what it has published
 * @param level up to which {@link LogLevel} it knows the log, as it said last; stays while it is away
 * @param fencingEffect what happened to the machine, while the node is {@link #fenced}
 * @param failures kept for display; like the fail counts, they end with the node's boot
 */
public record NodeRecord(
        NodeId node,
        Optional<Incarnation> incarnation,
        Life life,
        String barredBoot,
        String why,
        SortedMap<ResourceId, ResourceRecord> resources,
        SortedMap<String, String> attributes,
        Capabilities capabilities,
        int level,
        FencingEffect fencingEffect,
        LastFailures failures) {
    /** Transient attribute set on a node that is to be drained: since when, in seconds. */
    public static final String SHUTDOWN = "shutdown";

    /** Transient attribute of a node that was switched on by its fencing devices: when, in seconds. */
    public static final String UNFENCED = "#node-unfenced";

    /** Transient attribute of a node that leaves the view for a moment: the life that ends, which a new one follows. */
    public static final String ENDING_LIFE = "#ending-life";

    /** Stands before the names of transient attributes that are kept out of the CIB. */
    public static final String PRIVATE = "systole:private:";

    /** The pseudo-device that waits for a node's own watchdog. */
    public static final String WATCHDOG_DEVICE = "watchdog";

    /** Whether the cluster itself keeps this transient attribute: who means many at once does not mean it. */
    public static boolean isClusters(String attribute) {
        return attribute.equals(SHUTDOWN) || attribute.startsWith("#");
    }

    public NodeRecord {
        Objects.requireNonNull(node);
        Objects.requireNonNull(incarnation);
        Objects.requireNonNull(life);
        Objects.requireNonNull(barredBoot);
        Objects.requireNonNull(why);
        Objects.requireNonNull(fencingEffect);
        resources = ResourceRecords.of(resources);
        attributes = IndexedMap.of(attributes);
    }

    public static NodeRecord unseen(NodeId node) {
        return new NodeRecord(
                node,
                Optional.empty(),
                Life.UNSEEN,
                "",
                "",
                new TreeMap<>(),
                new TreeMap<>(),
                Capabilities.NONE,
                LogLevel.FIRST,
                FencingEffect.UNKNOWN,
                LastFailures.NONE);
    }

    /** The published words, among them the agents as {@code class:provider:type}. */
    public SortedSet<String> agents() {
        return capabilities.words();
    }

    /** Why it is in this state, as far as decisions depend on that. */
    public StateCause cause() {
        return StateCause.of(why);
    }

    /** Whether it is down because it has shut down. */
    public boolean drained() {
        return life == Life.DOWN && cause() == StateCause.DRAINED;
    }

    /** The {@code deadtime} that the node has published, or else the default. */
    public Duration deadtime() {
        return Duration.ofMillis(capabilities.pace().map(Pace::deadtimeMillis).orElse(3000L));
    }

    /** A machine that may come as this node and has not yet. */
    public static NodeRecord awaited(NodeId node, String barredBoot) {
        return unseen(node).down(barredBoot, "has not joined yet");
    }

    /** Whether no machine has come as this node yet. */
    public boolean isAwaited() {
        return life == Life.DOWN && incarnation.isEmpty();
    }

    /** Both nodes of a pair shut down cleanly, and this one has not started yet. It is not fenced for that. */
    public boolean isAwaitedAfterCleanStop() {
        return life == Life.UNSEEN && cause() == StateCause.DRAINED;
    }

    /** Whether this node only votes: nothing is ever started there, and it needs no agents. */
    public boolean witness() {
        return capabilities.witness();
    }

    /**
     * After how many milliseconds alone it is certainly off by its watchdog; empty if none runs: what it said in an
     * earlier boot is void.
     */
    public OptionalLong certainlyOffMillis() {
        return capabilities.isWatchdogOf(incarnation.map(Incarnation::boot))
                ? capabilities.watchdogMillis()
                : OptionalLong.empty();
    }

    /** The disks, by the uuid of their header, on which sbd watches it: what it said in an earlier boot is void. */
    public SortedSet<String> watchedBySbd() {
        return incarnation
                .map(life -> capabilities.values(Capabilities.SBD, life.boot()))
                .orElseGet(TreeSet::new);
    }

    /** The ids of the mailboxes that it has published during its current boot. */
    public SortedSet<String> mailboxes() {
        return incarnation
                .map(life -> capabilities.values(Capabilities.MAILBOX, life.boot()))
                .orElseGet(TreeSet::new);
    }

    /** The digest of the secret by which a worker proves that it has this UUID or this boot. */
    public Optional<String> tokenDigest(String uuidOrBoot) {
        return capabilities.values(Capabilities.TOKEN_DIGEST, uuidOrBoot).stream()
                .findFirst();
    }

    /** What a sender may rely on. A live migration could arrive after the reset, before the node watches again. */
    public SortedSet<String> armedMailboxes() {
        SortedSet<String> armed = watchedBySbd();
        if (certainlyOffMillis().isPresent()
                && resources.values().stream().noneMatch(r -> r.known().brought())) {
            armed.addAll(mailboxes());
        }
        return armed;
    }

    public boolean online() {
        return life == Life.ONLINE;
    }

    /** Whether this is the node's present life, and the node is a member. */
    public boolean isLiving(Incarnation life) {
        return online() && incarnation.filter(life::equals).isPresent();
    }

    /**
     * Whether this life of the node may drive a fencing device. One that is to be fenced itself still may: where all
     * are, nobody else is left, and what it reports is believed only because the device was read.
     */
    public boolean mayFence(Incarnation life) {
        return (online() || this.life == Life.UNCLEAN)
                && incarnation.filter(life::equals).isPresent();
    }

    /** Whether it left in this life after everything on it had stopped. */
    public boolean drained(Incarnation life) {
        return drained() && incarnation.filter(life::equals).isPresent();
    }

    /** Whether that boot was declared down, or belongs to another machine than the one that may still run resources. */
    public boolean keepsOut(Incarnation candidate) {
        return candidate.boot().equals(barredBoot) || (!isDownAndIdle() && isAnotherMachine(candidate));
    }

    public boolean isAnotherMachine(Incarnation candidate) {
        return incarnation
                .filter(recorded -> !recorded.uuid().equals(candidate.uuid()))
                .isPresent();
    }

    /** Whether it is down because a fencing was confirmed. After a fabric fencing it may still be running. */
    public boolean fenced() {
        return life == Life.DOWN && cause() == StateCause.FENCED;
    }

    /** Whether its process has said that it leaves the view only to rejoin as a new incarnation. */
    public boolean announcedNewIncarnation() {
        return incarnation
                .filter(life -> life.toString().equals(attributes.get(ENDING_LIFE)))
                .isPresent();
    }

    public boolean draining() {
        return attributes.containsKey(SHUTDOWN) && !attributes.get(SHUTDOWN).equals("0");
    }

    /** Whether it can be taken for certain that the resource is not active here. */
    public boolean certainlyInactive(ResourceId resource) {
        return switch (life) {
            case DOWN -> !drained() || !resources.containsKey(resource) || !isLeft(resources.get(resource));
            case UNSEEN, UNCLEAN -> false;
            case ONLINE ->
                resources.containsKey(resource) ? resources.get(resource).certainlyInactive() : witness();
        };
    }

    /** Whether the resource was active on this member before a cleanup or a restart, and has not been probed since. */
    public boolean awaitsProbeOf(ResourceId resource) {
        ResourceRecord record = resources.get(resource);
        return online()
                && record != null
                && record.known() == Known.UNKNOWN
                && record.history().isEmpty();
    }

    /** Whether it has shut down while unmanaged resources were running, and has not rejoined since. */
    public boolean hasLeftResources() {
        return drained() && resources.values().stream().anyMatch(NodeRecord::isLeft);
    }

    /** What a live migration may have delivered is handled by {@code StrayDelivery}. */
    public static boolean isLeft(ResourceRecord record) {
        return !record.certainlyInactive() && !record.known().brought();
    }

    public boolean isDownAndIdle() {
        return life == Life.DOWN && !hasLeftResources();
    }

    /** Whether no operation and no live migration is under way here. */
    public boolean isCalm() {
        return !hasPendingOperations()
                && resources.values().stream()
                        .allMatch(r -> r.known() != Known.SENT && !r.known().brought());
    }

    public boolean hasPendingOperations() {
        return resources.values().stream().anyMatch(r -> r.pending().isPresent());
    }

    /** Whether nothing is active, possibly active or under way here. */
    public boolean idle() {
        return resources.values().stream()
                .allMatch(r -> r.certainlyInactive() && r.pending().isEmpty());
    }

    /** The resources whose record came, went, or is another one; costs what has changed, not what there is. */
    public SortedSet<ResourceId> changedSince(NodeRecord before) {
        return ResourceRecords.of(resources).changedSince(ResourceRecords.of(before.resources));
    }

    /** The records of that kind; those that have not changed are not looked at again. */
    public SortedMap<ResourceId, ResourceRecord> resources(Unusual kind, ResourceFacts facts) {
        return ResourceRecords.of(resources).unusual(kind, facts);
    }

    public NodeRecord with(ResourceId resource, ResourceRecord record) {
        return withResources(ResourceRecords.of(resources).with(resource, record));
    }

    /** The same with nothing known of the resource, as if it had never been asked for here. */
    public NodeRecord without(ResourceId resource) {
        return withResources(ResourceRecords.of(resources).without(resource));
    }

    /** Forgets the resource's history and failures. An operation in progress stays. */
    public NodeRecord withoutHistoryOf(ResourceId resource) {
        ResourceRecord record = resources().get(resource);
        NodeRecord next = this;
        if (record != null && record.pending().isEmpty()) {
            next = record.certainlyInactive() || record.isOnlyMarked()
                    ? without(resource)
                    : with(resource, record.doubted());
        }
        TreeMap<String, String> attributes = new TreeMap<>(next.attributes());
        attributes
                .keySet()
                .removeIf(a ->
                        a.startsWith("fail-count-" + resource + "#") || a.startsWith("last-failure-" + resource + "#"));
        return next.withAttributes(attributes).withFailures(failures().without((id, failure) -> id.equals(resource)));
    }

    public NodeRecord withResources(SortedMap<ResourceId, ResourceRecord> all) {
        return withRecords(all, attributes, failures);
    }

    public NodeRecord withAttribute(String name, Optional<String> value) {
        TreeMap<String, String> all = new TreeMap<>(attributes);
        value.ifPresentOrElse(v -> all.put(name, v), () -> all.remove(name));
        return withRecords(resources, all, value.isPresent() ? failures : failures.afterRemovalOf(name));
    }

    public NodeRecord withFailures(LastFailures last) {
        return withRecords(resources, attributes, last);
    }

    public NodeRecord withAttributes(SortedMap<String, String> all) {
        return withRecords(resources, all, failures);
    }

    public NodeRecord withAgents(SortedSet<String> offered) {
        return withPublished(Capabilities.of(offered), LogLevel.said(offered));
    }

    public NodeRecord withLevel(int known) {
        return withPublished(capabilities, known);
    }

    public NodeRecord withFencingEffect(FencingEffect effect) {
        return withState(incarnation, life, barredBoot, why, effect);
    }

    public NodeRecord withLife(Life now, String because) {
        return withState(incarnation, now, barredBoot, because, fencingEffect);
    }

    /** Certainly running nothing: history and attributes are void. */
    public NodeRecord down(String bar, String because) {
        return unseen(node).withLevel(level).withState(incarnation, Life.DOWN, bar, because, FencingEffect.UNKNOWN);
    }

    /** Whether it can be lost without a doubt about what it runs: it only votes, and nothing is left of before. */
    public boolean harmless() {
        return witness() && idle();
    }

    /** A member in a new life; what was known of its resources is void, attributes only if the machine booted. */
    public NodeRecord joined(Incarnation now, Life as, boolean booted) {
        NodeRecord kept = booted ? unseen(node).withPublished(capabilities, level) : withResources(new TreeMap<>());
        return kept.withState(
                Optional.of(now), as, kept.barredBoot, as == Life.ONLINE ? "" : why, FencingEffect.UNKNOWN);
    }

    private NodeRecord withRecords(
            SortedMap<ResourceId, ResourceRecord> all, SortedMap<String, String> values, LastFailures last) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, all, values, capabilities, level, fencingEffect, last);
    }

    private NodeRecord withPublished(Capabilities now, int known) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, resources, attributes, now, known, fencingEffect, failures);
    }

    private NodeRecord withState(Optional<Incarnation> of, Life now, String bar, String because, FencingEffect effect) {
        return new NodeRecord(
                node, of, now, bar, because, resources, attributes, capabilities, level, effect, failures);
    }

    /** The definition that the configuration gives a primitive on this node. */
    public Definition configured(Primitive primitive, Configuration in, Instant now) {
        if (!primitive.parametersVary()) {
            return primitive.definition();
        }
        TreeMap<String, String> all = new TreeMap<>();
        in.nodes().stream().filter(n -> n.id().equals(node)).forEach(n -> {
            all.putAll(n.attributes());
            all.put("#id", n.uuid());
            all.put("#kind", n.kind());
        });
        all.putAll(attributes());
        all.put("#uname", node.value());
        all.putIfAbsent("#kind", "cluster");
        return primitive.definition(RuleContext.at(now).onNode(all));
    }
}
