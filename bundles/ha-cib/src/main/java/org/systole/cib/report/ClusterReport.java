package org.systole.cib.report;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.systole.cib.InstanceIds;
import org.systole.support.Booleans;

/**
 * The cluster as one document tells it: nodes, resources where they are, failures, fencing. Every list is in the
 * order in which it is shown. The scheduler's {@code ClusterReports} builds it.
 *
 * @param summary what stands at the top
 * @param nodes the configured nodes, in the order of the configuration
 * @param resources the configured resources in the order of the configuration, then those only the history knows
 * @param failures operations that went wrong and have not been cleaned up
 * @param fencing fencings, newest first
 * @param bans location constraints that keep a resource off a node
 * @param leftovers ids of constraints left behind by a move or ban
 * @param tickets what the site knows of tickets
 */
public record ClusterReport(
        Summary summary,
        List<NodeLine> nodes,
        List<Item> resources,
        List<Failure> failures,
        List<FencingLine> fencing,
        List<Ban> bans,
        List<String> leftovers,
        List<Ticket> tickets) {
    public ClusterReport {
        tickets = List.copyOf(tickets);
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        failures = List.copyOf(failures);
        fencing = List.copyOf(fencing);
        bans = List.copyOf(bans);
        leftovers = List.copyOf(leftovers);
    }

    /**
     * What a report needs beside the document.
     *
     * @param stack name of the cluster software
     * @param version its version
     * @param notes remarks on resources that are not running, by their agent, such as {@code agent missing}
     * @param fencing fencings, oldest first
     */
    public record Surroundings(
            String stack,
            String version,
            UnaryOperator<String> notes,
            List<FencingLine> fencing,
            UnreachableAddresses unreachable) {
        public static final Surroundings NONE = new Surroundings("unknown", "unknown", agent -> "", List.of());

        public Surroundings {
            fencing = List.copyOf(fencing);
        }

        /** Where nothing is known of the nodes' links. */
        public Surroundings(String stack, String version, UnaryOperator<String> notes, List<FencingLine> fencing) {
            this(stack, version, notes, fencing, UnreachableAddresses.NONE);
        }
    }

    /** The line for a node. */
    public Optional<NodeLine> node(String name) {
        return nodes.stream().filter(n -> n.name().equals(name)).findFirst();
    }

    /** Every instance of every primitive, in the order shown. */
    public List<Instance> instances() {
        return resources.stream().flatMap(r -> r.instances().stream()).toList();
    }

    /** Whether the resource was last seen only on lost nodes, which are not fenced without quorum or in maintenance. */
    public boolean isUnknown(List<Instance> instances) {
        List<Place> places =
                instances.stream().flatMap(i -> i.places().stream()).toList();
        return (!summary.quorate() || summary.maintenance())
                && !places.isEmpty()
                && places.stream().allMatch(Place::unclean);
    }

    /**
     * The top of the report.
     *
     * @param coordinator name of the coordinating node; empty if there is none
     * @param coordinatorId its id
     * @param quorumLost whether the document says that quorum was lost, and not only that there is none
     * @param options cluster options in effect, defaults filled in
     */
    public record Summary(
            String stack,
            String version,
            String coordinator,
            String coordinatorId,
            boolean quorate,
            boolean quorumLost,
            LastChange lastChange,
            int nodesConfigured,
            int instancesConfigured,
            int disabled,
            int blocked,
            SortedMap<String, String> options) {
        /** Whether the cluster leaves all resources alone. */
        public boolean maintenance() {
            return Booleans.isTrue(options.getOrDefault("maintenance-mode", "false"));
        }
    }

    /** Who changed the configuration last; any part may be empty. */
    public record LastChange(String time, String user, String client, String origin) {}

    /**
     * A node.
     *
     * @param unclean whether it may still run something although nobody can talk to it
     * @param expectedUp whether it is meant to be a member
     * @param running how many resource instances are active on it
     * @param attributes permanent and transient attributes, without the failure bookkeeping
     * @param history operations by resource, in the order of the document
     */
    public record NodeLine(
            String id,
            String name,
            String type,
            boolean online,
            boolean pending,
            boolean unclean,
            boolean standby,
            boolean standbyOnFail,
            boolean maintenance,
            boolean shutdown,
            boolean expectedUp,
            boolean coordinator,
            int running,
            SortedMap<String, String> attributes,
            List<ResourceHistory> history) {
        public NodeLine {
            attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
            history = List.copyOf(history);
        }

        /** The state in the words of {@code crm_mon}. */
        public String state() {
            if (unclean) {
                return online ? "UNCLEAN (online)" : pending ? "UNCLEAN (pending)" : "UNCLEAN (offline)";
            }
            if (pending) {
                return "pending";
            }
            if (standbyOnFail) {
                return "standby (on-fail)";
            }
            if (standby) {
                return online ? "standby" : "OFFLINE (standby)";
            }
            if (maintenance) {
                return online ? "maintenance" : "OFFLINE (maintenance)";
            }
            return online ? "online" : "OFFLINE";
        }
    }

    /** What one node remembers of one resource. */
    public record ResourceHistory(
            String resource, String threshold, String failCount, long lastFailure, List<OperationLine> operations) {
        public ResourceHistory {
            operations = List.copyOf(operations);
        }

        /** Whether there is nothing in it but that the resource was not found running. */
        boolean uneventful() {
            return operations.stream().allMatch(OperationLine::uneventful);
        }
    }

    /** A resource of the configuration. */
    public sealed interface Item {
        String id();

        boolean managed();

        boolean disabled();

        /** Whether maintenance is the reason why it is not managed. */
        boolean maintenance();

        /** The primitive instances in it, in order. */
        List<Instance> instances();

        /** The nodes on which any of them is active. */
        default List<String> nodes() {
            return instances().stream()
                    .flatMap(i -> i.places().stream())
                    .map(Place::node)
                    .distinct()
                    .toList();
        }

        /** Whether it serves its clients: every member of a group, and one whole copy of a clone. */
        default boolean runs() {
            return !instances().isEmpty() && instances().stream().allMatch(Instance::runs);
        }

        /** Why clients cannot reach a part of it that has started; empty if they can. */
        default Optional<String> unreachable() {
            return instances().stream()
                    .flatMap(instance -> instance.places().stream())
                    .flatMap(place -> place.unreachable().stream())
                    .findFirst();
        }

        <R> R accept(Visitor<R> visitor);

        /** One method per kind of resource. */
        interface Visitor<R> {
            R instance(Instance instance);

            R group(Group group);

            R clone(Clone clone);

            R bundle(Bundle bundle);
        }
    }

    /**
     * One instance of a primitive.
     *
     * @param id as people read it; with {@code :N} for an instance of a unique clone
     * @param agent {@code class:provider:type}
     * @param orphaned whether the configuration no longer has it
     * @param blocked whether the cluster gave up on it until someone helps
     * @param places where it is active, or failed; empty when it is stopped
     * @param note why it is not running, in a few words; empty when there is nothing to say
     * @param lockedTo the node that was shut down and that it waits for; empty for none
     */
    public record Instance(
            String id,
            String agent,
            boolean managed,
            boolean disabled,
            boolean orphaned,
            boolean blocked,
            List<Place> places,
            String note,
            String lockedTo,
            Set<Flag> flags)
            implements Item {
        public Instance {
            places = List.copyOf(places);
            flags = Set.copyOf(flags);
        }

        /** Whether this is a disabled connection resource, which keeps the worker of the same name in standby. */
        public boolean isDisabledConnection() {
            return disabled && agent.equals("ocf:pacemaker:remote");
        }

        /** Rare properties of an instance. */
        public enum Flag {
            MAINTENANCE,
            /** A lost ticket with {@code loss-policy=freeze} keeps it as it is. */
            FROZEN,
            /** {@code target-role} keeps it from being promoted. */
            KEPT_UNPROMOTED,
            /** An operation with {@code on-fail=ignore} has failed. */
            FAILURE_IGNORED,
            /** The connection to its remote node or guest is broken, so it has failed even if it is not active. */
            DISCONNECTED
        }

        /** The same at other places. */
        public Instance withPlaces(List<Place> others) {
            return new Instance(id, agent, managed, disabled, orphaned, blocked, others, note, lockedTo, flags);
        }

        @Override
        public boolean maintenance() {
            return flags.contains(Flag.MAINTENANCE);
        }

        /** Whether a lost ticket keeps it as it is. Like Pacemaker's, the status still calls it managed. */
        public boolean isFrozen() {
            return flags.contains(Flag.FROZEN);
        }

        @Override
        public List<Instance> instances() {
            return List.of(this);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.instance(this);
        }

        /** The id without the number of an instance. */
        public String primitive() {
            return InstanceIds.withoutNumber(id);
        }

        public boolean active() {
            return !places.isEmpty();
        }

        public boolean failed() {
            return flags.contains(Flag.DISCONNECTED) || places.stream().anyMatch(Place::failed);
        }

        /** A live migration does not interrupt it, although neither node has it to itself. */
        @Override
        public boolean runs() {
            return !flags.contains(Flag.DISCONNECTED)
                    && places.stream()
                            .anyMatch(place -> place.serves() || (place.isSound() && place.role.equals("Migrating")));
        }

        /** The role: of the first place, or {@code Stopped}. */
        public String role() {
            return places.isEmpty() ? "Stopped" : places.get(0).role();
        }
    }

    /**
     * A resource on a node.
     *
     * @param role Started, Promoted, Unpromoted, Starting, Stopping, Promoting, Demoting, Migrating
     * @param task a recurring task under way there, such as {@code Monitoring}; mostly empty
     * @param linkFault why clients could not reach this address on the node
     */
    public record Place(
            String node, String role, boolean failed, Contact contact, String task, Optional<String> linkFault) {
        /** Without a fault of a link. */
        public Place(String node, String role, boolean failed, Contact contact, String task) {
            this(node, role, failed, contact, task, Optional.empty());
        }

        /** The state of the node. */
        public enum Contact {
            ONLINE,
            OFFLINE,
            UNCLEAN,
            LOST_GUEST
        }

        /** Whether the node is unclean, so that nobody knows. */
        public boolean unclean() {
            return contact == Contact.UNCLEAN;
        }

        /** Whether the resource is known to work for its clients on this node. */
        public boolean serves() {
            return isSound() && !isChanging();
        }

        /** Why clients cannot reach a resource that would otherwise serve them. */
        public Optional<String> unreachable() {
            return linkFault.filter(_ -> !failed && !unclean() && !isChanging());
        }

        private boolean isSound() {
            return !failed && !unclean() && linkFault.isEmpty();
        }

        private boolean isChanging() {
            return role.endsWith("ing");
        }
    }

    /**
     * A group, or one copy of a clone.
     *
     * @param number {@code :N} for a copy of a cloned group, else empty
     */
    public record Group(
            String id, String number, boolean managed, boolean disabled, boolean maintenance, List<Instance> members)
            implements Item {
        public Group(String id, boolean managed, boolean disabled, List<Instance> members) {
            this(id, "", managed, disabled, false, members);
        }

        public Group {
            members = List.copyOf(members);
        }

        /** The same with other members. */
        public Group withMembers(List<Instance> others) {
            return new Group(id, number, managed, disabled, maintenance, others);
        }

        @Override
        public List<Instance> instances() {
            return members;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.group(this);
        }
    }

    /**
     * A clone.
     *
     * @param child id of what is cloned
     * @param ofGroup whether a group is cloned
     * @param restrained whether {@code target-role} keeps its copies from being promoted
     * @param copies one entry per instance; each holds the members of that copy
     * @param idleNodes the nodes without a copy, each with the reason why it cannot run one, which is mostly empty
     */
    public record Clone(
            String id,
            String child,
            boolean ofGroup,
            boolean promotable,
            boolean unique,
            boolean managed,
            boolean disabled,
            boolean maintenance,
            boolean restrained,
            boolean needsPrimary,
            List<Group> copies,
            SortedMap<String, String> idleNodes)
            implements Item {
        public Clone {
            copies = List.copyOf(copies);
            idleNodes = Collections.unmodifiableSortedMap(new TreeMap<>(idleNodes));
        }

        @Override
        public List<Instance> instances() {
            return copies.stream().flatMap(c -> c.members().stream()).toList();
        }

        @Override
        public boolean runs() {
            return copies.stream().anyMatch(Group::runs);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.clone(this);
        }
    }

    /**
     * A bundle in a document of Pacemaker.
     *
     * @param runtime such as {@code podman}
     */
    public record Bundle(
            String id, String runtime, String image, boolean managed, boolean maintenance, List<Replica> replicas)
            implements Item {
        public Bundle {
            replicas = List.copyOf(replicas);
        }

        /**
         * One container.
         *
         * @param summary the state of the resource inside, placed on the container's host
         * @param members the address, the container, the connection and the resource inside
         */
        public record Replica(Instance summary, List<Instance> members) {}

        @Override
        public boolean disabled() {
            return !replicas.isEmpty() && instances().stream().allMatch(Instance::disabled);
        }

        @Override
        public List<Instance> instances() {
            return replicas.stream().flatMap(r -> r.members().stream()).toList();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.bundle(this);
        }
    }

    /**
     * What the site knows of a ticket.
     *
     * @param lastGranted seconds since the epoch; 0 for never
     */
    public record Ticket(String id, boolean granted, boolean standby, long lastGranted) {}

    /** An operation that went wrong. */
    public record Failure(String resource, String node, OperationLine operation) {}

    /**
     * One fencing.
     *
     * @param outcome pending, confirmed, failed, unknown, overtaken
     * @param started seconds since the epoch
     * @param ended the same; 0 while pending
     */
    public record FencingLine(
            String target,
            String how,
            String device,
            String executor,
            String outcome,
            String reason,
            long started,
            long ended) {}

    /** A location constraint that keeps a resource off a node. */
    public record Ban(String id, String resource, String node, String score, boolean promotedOnly) {}
}
