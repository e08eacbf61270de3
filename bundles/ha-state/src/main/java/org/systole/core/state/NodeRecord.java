package org.systole.core.state;

import java.time.Duration;
import java.util.Collections;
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
import org.systole.core.model.Incarnation;

/**
 * What the cluster holds of one node.
 *
 * @param incarnation the newest life heard of; empty for a node never seen
 * @param barredBoot a boot that was fenced, or declared dead by a human: it never counts as a member again
 * @param why why it is in this state of life, in words; may be empty
 * @param resources by the id of the operation history
 * @param attributes transient node attributes, fail counts among them
 * @param agents the agents and fencing drivers it offers, as {@code class:provider:type}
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
        SortedSet<String> agents,
        int level,
        FencingEffect fencingEffect,
        LastFailures failures) {
    /** Transient attribute set on a node that is to be drained: since when, in seconds. */
    public static final String SHUTDOWN = "shutdown";

    /** Why a node is down that left after everything on it had stopped. */
    static final String DRAINED = "drained";

    /** Prefix of the reason why a node is down that a device or its watchdog has fenced. */
    static final String FENCED = "fenced: ";

    /** Transient attribute of a node that was switched on by its fencing devices: when, in seconds. */
    public static final String UNFENCED = "#node-unfenced";

    /** Transient attribute of a node that leaves the view for a moment: the life that ends, which a new one follows. */
    public static final String ENDING_LIFE = "#ending-life";

    /** Stands before the names of transient attributes that are kept out of the CIB. */
    public static final String PRIVATE = "systole:private:";

    /** Stands before the types of drivers among the agents, of those whose devices have to switch a node on. */
    public static final String UNFENCES = "systole:unfences:";

    /** The same, of those that only the node itself can have switch it on. */
    public static final String ON_TARGET = "systole:on-target:";

    /** Prefix of the driver types that cannot reboot a node, which may keep running while they are off. */
    public static final String OFF_ONLY = "systole:off-only:";

    /** Prefix of the driver types that cannot read the power state back. */
    public static final String UNREADABLE = "systole:unreadable:";

    /** Stands before the milliseconds after which a node that is alone is certainly off by its watchdog. */
    public static final String WATCHDOG = "systole:watchdog:";

    /** Stands before the boot in which that watchdog runs. */
    public static final String WATCHDOG_BOOT = "systole:watchdog-boot:";

    /** Offered by a node that feeds its watchdog also without a majority. */
    public static final String FEEDS_ALONE = "systole:watchdog-fed-alone";

    /** Stands before boot and disk, with a colon between, where sbd watches a node with an open watchdog. */
    public static final String SBD = "systole:sbd:";

    /** Prefix of boot and id, with a colon between, of a fencing mailbox that the node itself watches. */
    public static final String MAILBOX = "systole:mailbox:";

    /** Prefix of a product that was updated on disk after the node started. */
    public static final String RESTART_DUE = "systole:restart-due:";

    /** The pseudo-device that waits for a node's own watchdog. */
    public static final String WATCHDOG_DEVICE = "watchdog";

    /** Stands before the time zone of a node. */
    public static final String ZONE = "systole:zone:";

    /** Stands before the {@link Pace} that a node goes by. */
    static final String PACE = "systole:pace:";

    /** Stands among the agents of every node, so that one that offers nothing else has said so. */
    public static final String SPOKEN = "systole:node";

    /** Stands among the agents of a node that only votes. */
    public static final String WITNESS = "systole:witness";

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
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        // Hundreds, handed on from one record to the next: a set that is sealed already is taken as it is.
        if (Collections.unmodifiableSortedSet(agents) != agents) {
            agents = Collections.unmodifiableSortedSet(new TreeSet<>(agents));
        }
    }

    /** One that knows the first level of the log. */
    public NodeRecord(
            NodeId node,
            Optional<Incarnation> incarnation,
            Life life,
            String barredBoot,
            String why,
            SortedMap<ResourceId, ResourceRecord> resources,
            SortedMap<String, String> attributes,
            SortedSet<String> agents) {
        this(
                node,
                incarnation,
                life,
                barredBoot,
                why,
                resources,
                attributes,
                agents,
                LogLevel.FIRST,
                FencingEffect.UNKNOWN,
                LastFailures.NONE);
    }

    public static NodeRecord unseen(NodeId node) {
        return new NodeRecord(
                node, Optional.empty(), Life.UNSEEN, "", "", new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
    }

    /** What a node says that goes by these times. */
    public static String pace(Pace pace) {
        return PACE + pace.keepaliveMillis() + "/" + pace.deadtimeMillis();
    }

    /** By which times a node goes that says this; empty if it does not say. */
    public static Optional<Pace> pace(SortedSet<String> said) {
        return said.tailSet(PACE).stream()
                .findFirst()
                .filter(word -> word.matches(PACE + "\\d{1,9}/\\d{1,9}"))
                .map(word -> word.substring(PACE.length()).split("/"))
                .map(times -> new Pace(Long.parseLong(times[0]), Long.parseLong(times[1])));
    }

    /** The {@code deadtime} that the node has published, or else the default. */
    public Duration deadtime() {
        return Duration.ofMillis(pace(agents).map(Pace::deadtimeMillis).orElse(3000L));
    }

    /** A machine that may come as this node and has not yet. */
    static NodeRecord awaited(NodeId node, String barredBoot) {
        return unseen(node).down(barredBoot, "has not joined yet");
    }

    /** Whether no machine has come as this node yet. */
    public boolean isAwaited() {
        return life == Life.DOWN && incarnation.isEmpty();
    }

    /** Whether this node only votes: nothing is ever started there, and it needs no agents. */
    public boolean witness() {
        return agents.contains(WITNESS);
    }

    /**
     * After how many milliseconds alone it is certainly off by its watchdog; empty if none runs: what it said in an
     * earlier boot is void.
     */
    public OptionalLong certainlyOffMillis() {
        SortedSet<String> boots = offered(WATCHDOG_BOOT);
        boolean past = !boots.isEmpty()
                && incarnation.filter(life -> boots.contains(life.boot())).isEmpty();
        return past
                ? OptionalLong.empty()
                : offered(WATCHDOG).stream().mapToLong(Long::parseLong).findFirst();
    }

    /** The disks, by the uuid of their header, on which sbd watches it: what it said in an earlier boot is void. */
    public SortedSet<String> watchedBySbd() {
        return incarnation.map(life -> offered(SBD + life.boot() + ":")).orElseGet(TreeSet::new);
    }

    /** The ids of the mailboxes that it has published during its current boot. */
    public SortedSet<String> mailboxes() {
        return incarnation.map(life -> offered(MAILBOX + life.boot() + ":")).orElseGet(TreeSet::new);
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

    /** What stands behind this word among the agents; there are hundreds of others, so it is looked up. */
    public SortedSet<String> offered(String word) {
        SortedSet<String> found = new TreeSet<>();
        for (String agent : agents.tailSet(word)) {
            if (!agent.startsWith(word)) {
                break;
            }
            found.add(agent.substring(word.length()));
        }
        return found;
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
        return this.life == Life.DOWN && incarnation.filter(life::equals).isPresent() && why.equals(DRAINED);
    }

    /** Whether it is down because a fencing was confirmed. After a fabric fencing it may still be running. */
    public boolean fenced() {
        return life == Life.DOWN && why.startsWith(FENCED);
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
            case DOWN -> !why.equals(DRAINED) || !resources.containsKey(resource) || !isLeft(resources.get(resource));
            case UNSEEN, UNCLEAN -> false;
            case ONLINE -> resources.containsKey(resource)
                    ? resources.get(resource).certainlyInactive()
                    : witness();
        };
    }

    /** Whether it has shut down while unmanaged resources were running, and has not rejoined since. */
    public boolean hasLeftResources() {
        return life == Life.DOWN
                && why.equals(DRAINED)
                && resources.values().stream().anyMatch(NodeRecord::isLeft);
    }

    /** What a live migration may have delivered is handled by {@link StrayDelivery}. */
    static boolean isLeft(ResourceRecord record) {
        return !record.certainlyInactive() && !record.known().brought();
    }

    public boolean isDownAndIdle() {
        return life == Life.DOWN && !hasLeftResources();
    }

    /** Whether no operation and no live migration is under way here. */
    public boolean isCalm() {
        return resources.values().stream()
                .allMatch(r -> r.pending().isEmpty()
                        && r.known() != Known.SENT
                        && !r.known().brought());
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

    NodeRecord with(ResourceId resource, ResourceRecord record) {
        return withResources(ResourceRecords.of(resources).with(resource, record));
    }

    /** The same with nothing known of the resource, as if it had never been asked for here. */
    NodeRecord without(ResourceId resource) {
        return withResources(ResourceRecords.of(resources).without(resource));
    }

    NodeRecord withResources(SortedMap<ResourceId, ResourceRecord> all) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, all, attributes, agents, level, fencingEffect, failures);
    }

    NodeRecord withAttribute(String name, Optional<String> value) {
        TreeMap<String, String> all = new TreeMap<>(attributes);
        value.ifPresentOrElse(v -> all.put(name, v), () -> all.remove(name));
        return value.isPresent()
                ? withAttributes(all)
                : withAttributes(all).withFailures(failures.afterRemovalOf(name));
    }

    NodeRecord withFailures(LastFailures last) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, resources, attributes, agents, level, fencingEffect, last);
    }

    NodeRecord withAttributes(SortedMap<String, String> all) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, resources, all, agents, level, fencingEffect, failures);
    }

    NodeRecord withAgents(SortedSet<String> offered) {
        return new NodeRecord(
                node,
                incarnation,
                life,
                barredBoot,
                why,
                resources,
                attributes,
                offered,
                LogLevel.said(offered),
                fencingEffect,
                failures);
    }

    NodeRecord withLevel(int known) {
        return new NodeRecord(
                node,
                incarnation,
                life,
                barredBoot,
                why,
                resources,
                attributes,
                agents,
                known,
                fencingEffect,
                failures);
    }

    NodeRecord withFencingEffect(FencingEffect effect) {
        return new NodeRecord(
                node, incarnation, life, barredBoot, why, resources, attributes, agents, level, effect, failures);
    }

    NodeRecord withLife(Life now, String because) {
        return new NodeRecord(
                node,
                incarnation,
                now,
                barredBoot,
                because,
                resources,
                attributes,
                agents,
                level,
                fencingEffect,
                failures);
    }

    /** Certainly running nothing: history and attributes are void. */
    NodeRecord down(String bar, String because) {
        return new NodeRecord(
                node,
                incarnation,
                Life.DOWN,
                bar,
                because,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeSet<>(),
                level,
                FencingEffect.UNKNOWN,
                LastFailures.NONE);
    }

    /** Whether it can be lost without a doubt about what it runs: it only votes, and nothing is left of before. */
    public boolean harmless() {
        return witness() && idle();
    }

    /** A member in a new life; what was known of its resources is void, attributes only if the machine booted. */
    NodeRecord joined(Incarnation now, Life as, boolean booted) {
        return new NodeRecord(
                node,
                Optional.of(now),
                as,
                booted ? "" : barredBoot,
                as == Life.ONLINE ? "" : why,
                new TreeMap<>(),
                booted ? new TreeMap<>() : attributes,
                agents,
                level,
                FencingEffect.UNKNOWN,
                booted ? LastFailures.NONE : failures);
    }
}
