package org.systole.policy.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions.QuorumPolicy;
import org.systole.cib.view.resource.OnFail;
import org.systole.policy.ClusterSnapshot;

/** Who may run things, and who must be fenced and why. */
public final class NodeStatuses {
    private final List<NodeStatus> nodes;
    private final Map<NodeId, NodeStatus> byId;
    private final List<NodeStatus> uncleanGuests;
    private final List<NodeStatus> pending;
    private final boolean quorate;
    private final boolean deviceless;
    private final Tickets tickets;
    private final ShutdownLocks locks;
    private final List<NodeId> statusOrder;
    private final List<String> adoptedWithoutSecret;

    private NodeStatuses(
            List<NodeStatus> nodes,
            boolean quorate,
            boolean deviceless,
            Tickets tickets,
            ShutdownLocks locks,
            List<NodeId> statusOrder,
            List<String> adoptedWithoutSecret) {
        this.adoptedWithoutSecret = adoptedWithoutSecret;
        this.statusOrder = statusOrder;
        this.deviceless = deviceless;
        this.locks = locks;
        this.tickets = tickets;
        this.nodes = List.copyOf(nodes);
        this.quorate = quorate;
        this.pending = nodes.stream().filter(NodeStatus::pending).toList();
        Map<NodeId, NodeStatus> ids = new LinkedHashMap<>();
        nodes.forEach(n -> ids.put(n.id(), n));
        this.byId = Collections.unmodifiableMap(ids);
        this.uncleanGuests =
                nodes.stream().filter(n -> n.guest() && n.unclean()).toList();
    }

    public static NodeStatuses of(ClusterSnapshot snapshot, Instances instances) {
        SortedMap<NodeId, String> fence = new TreeMap<>();
        SortedMap<NodeId, Boolean> standby = new TreeMap<>();
        Tickets tickets = snapshot.tickets();
        demands(snapshot, instances, fence, standby);
        List<NodeStatus> all = new ArrayList<>();
        for (NodeReport report : snapshot.reports()) {
            all.add(node(snapshot, instances, report, all.size(), fence, standby));
        }
        return new NodeStatuses(
                all,
                snapshot.haveQuorum(),
                snapshot.deviceless(),
                tickets,
                ShutdownLocks.of(snapshot),
                snapshot.statusOrder(),
                snapshot.adoptedWithoutSecret());
    }

    /**
     * What failed operations ask for: a failed stop can leave a thing running, which only fencing ends. Nothing is
     * asked for by what an operator keeps to himself.
     */
    private static void demands(
            ClusterSnapshot snapshot, Instances instances, Map<NodeId, String> fence, Map<NodeId, Boolean> standby) {
        if (snapshot.configuration().options().maintenance()) {
            return;
        }
        Set<NodeId> maintained = snapshot.reports().stream()
                .filter(r -> r.maintenance())
                .map(r -> r.node().id())
                .collect(Collectors.toCollection(TreeSet::new));
        Stream.concat(instances.all(), instances.orphans().stream())
                .filter(i -> demands(i, snapshot))
                .forEach(instance -> {
                    instance.notable().forEach(t -> demands(t, instance.id(), maintained, fence, standby));
                    if (snapshot.canFenceMembers()) { // else it is merely stopped
                        snapshot.tickets().condemned(instance).stream()
                                .filter(t -> !snapshot.isFencingHeld(t.node()))
                                .forEach(t -> fence.putIfAbsent(t.node(), Tickets.LOST));
                    }
                });
        // what a copy of an anonymous clone left where it has been stopped, and no copy is now, counts as well
        Set<ResourceId> heard = new LinkedHashSet<>();
        instances
                .all()
                .filter(i -> i.primitive().anonymous() && !Management.isSetUnmanaged(i) && heard.add(i.name()))
                .flatMap(i -> instances.states(i.name()).stream())
                .filter(t -> t.answer() != null)
                .forEach(t -> demands(t, new ResourceId(t.id()), maintained, fence, standby));
    }

    private static void demands(
            ResourceState state,
            ResourceId what,
            Set<NodeId> maintained,
            Map<NodeId, String> fence,
            Map<NodeId, Boolean> standby) {
        if (maintained.contains(state.node())) {
            return; // what is in maintenance is left alone
        }
        if (state.answer() == OnFail.FENCE) {
            fence.putIfAbsent(state.node(), what + " failed there");
        } else if (state.answer() == OnFail.STANDBY) {
            standby.put(state.node(), true);
        }
    }

    private static boolean demands(Instance instance, ClusterSnapshot snapshot) {
        boolean asks = snapshot.tickets().count();
        for (ResourceState state : instance.notable()) {
            asks |= state.answer() != null;
        }
        return asks && !Management.isSetUnmanaged(instance);
    }

    private static NodeStatus node(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeReport told,
            int index,
            Map<NodeId, String> fence,
            Map<NodeId, Boolean> standby) {
        var options = snapshot.configuration().options();
        NodeId id = told.node().id();
        RemoteNodeState life = life(snapshot, instances, told);
        Membership membership = instances.membership(told);
        // a remote node that is not reached has left, unless it has to be fenced to be sure
        boolean left = life != null && !membership.online() && !options.fencingEnabled();
        NodeReport report = left ? told.permanent() : told;
        boolean unattended = life != null && unattended(snapshot, life);
        boolean leftAlone = unattended && !life.guest() && report.known();
        String suspicion = leftAlone ? "" : membership.uncleanReason();
        String reason = Suspicion.named(suspicion, report, instances);
        if (reason.isEmpty() && membership.online() && fence.containsKey(id)) {
            reason = report.node().type().equals("guest") ? "guest is unclean" : fence.get(id);
        }
        if (reason.isEmpty() && membership.online() && life == null && suicide(snapshot)) {
            reason = "cluster does not have quorum";
        }
        boolean beingFenced = snapshot.beingFenced().contains(id);
        if (reason.isEmpty() && beingFenced) {
            reason = "fencing is in progress";
        }
        boolean onFail = standby.containsKey(id);
        return new NodeStatus(
                index,
                report,
                membership.online() && !report.node().type().equals("ping"),
                membership.pending(),
                membership.shutdown(),
                report.standby() || onFail,
                onFail,
                report.maintenance() || options.maintenance() || unattended,
                reason,
                beingFenced,
                life,
                false);
    }

    /** How a remote node stands, and whether it has told all, which matters once nobody can reach it any more. */
    private static RemoteNodeState life(ClusterSnapshot snapshot, Instances instances, NodeReport report) {
        RemoteNodeState life = instances.lives().get(report.node().id());
        boolean reached = life != null && life.state() == RemoteNodeState.State.ONLINE && !life.guest();
        return reached && new Discovery(snapshot).open(snapshot, instances, report) ? life.unasked() : life;
    }

    /**
     * Whether the connection to a remote node, or what contains a guest, may not be touched: what is behind it is in
     * maintenance then.
     */
    private static boolean unattended(ClusterSnapshot snapshot, RemoteNodeState life) {
        boolean itself = snapshot.configuration()
                .primitive(life.remote().connection())
                .map(p -> p.maintenance() || !p.managed())
                .orElse(false);
        boolean container = life.remote()
                .container()
                .flatMap(snapshot.configuration()::primitive)
                .map(p -> !p.managed())
                .orElse(false);
        boolean host = snapshot.reports().stream().anyMatch(r -> r.node().id().equals(life.host()) && r.maintenance());
        return itself || container || host;
    }

    private static boolean suicide(ClusterSnapshot snapshot) {
        return snapshot.hadQuorum()
                && !snapshot.haveQuorum()
                && snapshot.configuration().options().quorumPolicy() == QuorumPolicy.FENCE;
    }

    /**
     * The same once it is known where the connections to remote nodes will be: a node that will be reached can run
     * things, one that will not must be emptied, or fenced if nobody can reach it to do so.
     *
     * @param seated the connections that will run
     */
    public NodeStatuses connected(Set<ResourceId> seated) {
        return connected(seated, true);
    }

    /** The same while it is only known where the connections to remote nodes will be that are not guests. */
    public NodeStatuses remotesConnected(Set<ResourceId> seated) {
        return connected(seated, false);
    }

    private NodeStatuses connected(Set<ResourceId> seated, boolean guests) {
        List<NodeStatus> all = new ArrayList<>();
        for (NodeStatus node : nodes) {
            boolean known = node.remote() != null && (guests || !node.guest());
            all.add(known ? Connections.after(this, node, seated) : node);
        }
        return new NodeStatuses(all, quorate, deviceless, tickets, locks, statusOrder, adoptedWithoutSecret);
    }

    /** Whether the connection to a remote node broke and is made again only later (see {@link Connections}). */
    public boolean cutOff(Instance connection, ResourceState state) {
        return Connections.cutOff(connection.primitive(), state);
    }

    /** The remote node behind the connection, if it asked to be shut down and the connection is to end for that. */
    public Optional<NodeStatus> leaving(Instance connection) {
        if (!connection.primitive().connection()) {
            return Optional.empty();
        }
        return nodes.stream()
                .filter(n -> n.remote() != null)
                .filter(n -> n.remote().remote().connection().equals(connection.id()))
                .filter(n -> n.report().requested("shutdown"))
                .findFirst();
    }

    /** All configured nodes, in natural order of their names. */
    public List<NodeStatus> nodes() {
        return nodes;
    }

    /** The guest nodes that must be fenced, which what contains them sees to. */
    public List<NodeStatus> uncleanGuests() {
        return uncleanGuests;
    }

    /** Whether anything is planned for the node. */
    public boolean knows(NodeId id) {
        return byId.containsKey(id);
    }

    public NodeStatus node(NodeId id) {
        NodeStatus node = byId.get(id);
        if (node == null) {
            throw new IllegalArgumentException("node " + id + " is not in the snapshot");
        }
        return node;
    }

    /**
     * Where the instance is active as far as it matters, in the order of the status: the first is its home. A fence
     * device harms nobody on an unclean node, and counts there only while it is nowhere else. Seen by experiment with
     * Pacemaker.
     */
    public List<ResourceState> places(Instance instance) {
        if (instance.active().size() < 2) {
            return instance.active();
        }
        List<ResourceState> active = instance.active().stream()
                .sorted(Comparator.comparing(t -> statusOrder.indexOf(t.node())))
                .toList();
        if (!instance.primitive().fencing()) {
            return active;
        }
        List<ResourceState> clean =
                active.stream().filter(t -> !node(t.node()).unclean()).toList();
        return clean.isEmpty() ? active.subList(0, 1) : clean;
    }

    /**
     * Whether all nodes are members of the cluster and nothing is other for them than before, but histories and
     * failures that ask nothing of a node.
     */
    public boolean alike(NodeStatuses before) {
        boolean alike = quorate == before.quorate
                && deviceless == before.deviceless
                && nodes.size() == before.nodes.size()
                && statusOrder.equals(before.statusOrder);
        for (int i = 0; alike && i < nodes.size(); i++) {
            alike = nodes.get(i).alike(before.nodes.get(i));
        }
        return alike;
    }

    /** Which resources stay with a node that was shut down. */
    public ShutdownLocks locks() {
        return locks;
    }

    /** The tickets of the site. */
    public Tickets tickets() {
        return tickets;
    }

    boolean isAdoptedWithoutSecret(Instance instance) {
        return adoptedWithoutSecret.contains(instance.primitive().id().value());
    }

    /** Whether there is no device though nodes are to be fenced: then nothing is started, stopped or fenced. */
    public boolean deviceless() {
        return deviceless;
    }

    public boolean quorate() {
        return quorate;
    }

    /** The nodes that are still joining. */
    List<NodeStatus> pending() {
        return pending;
    }

    /** The nodes to which a live migration of the instance is in progress. */
    public Stream<NodeId> migrationTargets(Instance instance) {
        return instance.active().stream()
                .flatMap(state -> state.migrationTarget().stream())
                .flatMap(name -> nodes().stream()
                        .map(NodeStatus::id)
                        .filter(node -> node.value().equals(name)));
    }
}
