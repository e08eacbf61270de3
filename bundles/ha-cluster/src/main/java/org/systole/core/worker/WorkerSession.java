package org.systole.core.worker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.membership.MachineToken;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.transport.Ports;
import org.systole.core.worker.VoterConnection.Grant;
import org.systole.core.worker.WorkerProtocol.Condition;
import org.systole.core.worker.WorkerProtocol.Lease;
import org.systole.core.worker.WorkerProtocol.Routed;

/**
 * A worker's view, messenger and Raft log, all borrowed from the voters. While no voter renews its lease, the worker is
 * alone in its view and begins no planned operation. Thread-safe.
 */
public final class WorkerSession implements Membership, Messenger, ReplicatedLog {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerSession.class);

    private final Supplier<KeyRing> keys;
    private final MachineToken token;
    private final LogFollower follower;
    private final List<String> configured;
    private final VoterNetworks networks;
    private final Map<String, VoterConnection> connections = new ConcurrentSkipListMap<>();
    private final List<Consumer<View>> viewListeners = new CopyOnWriteArrayList<>();
    private final WorkerPlatform platform;
    private final WorkerPlatform.TaskQueue thread;
    private volatile NodeSettings settings;
    private volatile Incarnation incarnation;
    private volatile boolean suspended;
    private volatile ClusterState state = ClusterState.empty();
    private volatile View view;
    private volatile Leadership leadership = Leadership.NONE;
    private volatile Optional<Grant> source = Optional.empty();
    private volatile BiFunction<NodeId, byte[], CompletableFuture<byte[]>> handler;
    private volatile ReplicatedLog.Listener listener;
    private volatile Supplier<List<ResourceId>> activeResources = List::of;
    private List<Object> viewInputs = List.of();
    private long warnAtNanos;
    private boolean closed;

    /** The last argument is called if the voters' log no longer continues what this worker has applied. */
    public WorkerSession(
            NodeSettings settings,
            Incarnation incarnation,
            MachineToken token,
            Supplier<KeyRing> keys,
            Runnable diverged) {
        this(settings, incarnation, token, keys, diverged, new SystemPlatform());
    }

    public WorkerSession(
            NodeSettings settings,
            Incarnation incarnation,
            MachineToken token,
            Supplier<KeyRing> keys,
            Runnable diverged,
            WorkerPlatform platform) {
        this.platform = platform;
        this.thread = platform.newQueue(EssentialThread.factory("systole-session"));
        this.token = token;
        this.settings = settings;
        this.incarnation = incarnation;
        this.keys = keys;
        this.configured = ((NodeSettings.Transport.Unicast) settings.transport()).peers();
        this.networks = new VoterNetworks(settings.self(), configured);
        this.follower = new LogFollower(platform, () -> state.clusterId(), diverged);
        this.view = new View(0, new TreeMap<>(Map.of(settings.self(), incarnation)));
    }

    private final class ConnectionOwner implements VoterConnection.Owner {
        @Override
        public NodeSettings settings() {
            return settings;
        }

        @Override
        public KeyRing keys() {
            return keys.get();
        }

        @Override
        public Optional<Incarnation> announced() {
            return suspended ? Optional.empty() : Optional.of(incarnation);
        }

        @Override
        public List<ResourceId> activeResources() {
            return activeResources.get();
        }

        @Override
        public Condition condition() {
            return new Condition(List.copyOf(keys.get().fingerprints().values()), networks.lostAddresses());
        }

        @Override
        public boolean hasJoined() {
            NodeRecord self = state.nodes().get(settings.self());
            return self != null && self.isLiving(incarnation);
        }

        @Override
        public MachineToken token() {
            return token;
        }

        @Override
        public void leasesChanged() {
            thread.execute(WorkerSession.this::update);
        }

        @Override
        public CompletableFuture<byte[]> handle(byte kind, byte[] body) throws IOException {
            if (kind != WorkerProtocol.ROUTED) {
                throw new IOException("request of unknown kind " + kind);
            }
            Routed request = Routed.decode(body);
            return handler.apply(request.from(), request.body().array());
        }
    }

    @Override
    public void start(ReplicatedLog.StateMachine machine, ReplicatedLog.Listener logListener) {
        listener = logListener;
        warnAtNanos = platform.nanoTime() + settings.deadtime().toNanos();
        follower.start(machine);
        configured.forEach(this::connect);
        long tickMillis = Math.min(1000, settings.keepalive().toMillis());
        thread.repeat(tickMillis, tickMillis, this::update);
    }

    private synchronized void connect(String address) {
        if (!connections.containsKey(address) && !closed) {
            VoterConnection connection =
                    new VoterConnection(platform, platform.newConnector(address, port()), new ConnectionOwner());
            connections.put(address, connection);
            connection.sendHeartbeatNow();
        }
    }

    private int port() {
        return settings.transport().port() + Ports.WORKERS;
    }

    private void update() {
        source = bestGrant(VoterConnection::isResponsive)
                .filter(grant -> grant.lease().quorate())
                .or(() -> bestGrant(connection -> true));
        Optional<Lease> lease = source.map(Grant::lease);
        Optional<Grant> feed = source.filter(grant -> grant.lease().quorate() || !state.seeded());
        if (feed.isEmpty()
                || !follower.isTransferringFrom(feed.get().lease().members().keySet())) {
            follower.setSource(feed.map(Grant::channel));
        }
        List<Object> inputs = List.of(lease, state.version(), incarnation);
        if (!inputs.equals(viewInputs)) {
            viewInputs = inputs;
            lease.ifPresent(current -> current.addresses().forEach(this::connect));
            publish(lease);
        }
        networks.update(
                lease.map(Lease::networks).orElseGet(TreeMap::new),
                workingAddresses(),
                settings.deadtime(),
                platform.nanoTime());
        if (lease.isEmpty() && platform.nanoTime() - warnAtNanos >= 0) {
            warnAtNanos = platform.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            LOG.warn("SY-1123 This worker {}", unreachable());
        }
    }

    private List<String> workingAddresses() {
        return connections.entrySet().stream()
                .filter(entry -> entry.getValue().isResponsive()
                        && entry.getValue().grant().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The voters report these as problems, each for all workers together. */
    public List<LostNetwork> lostNetworks() {
        return networks.lost();
    }

    /** The names of the voters' networks; empty without a session. */
    public List<String> networkNames() {
        return networks.names();
    }

    /** The fingerprints of the keys that each voter with a session accepts. */
    public List<List<String>> keysOfVoters() {
        return connections.values().stream()
                .flatMap(connection -> connection.grant().stream())
                .map(grant -> grant.lease().keys())
                .toList();
    }

    private Optional<Grant> bestGrant(Predicate<VoterConnection> usable) {
        return connections.values().stream()
                .filter(usable)
                .flatMap(connection -> connection.grant().stream())
                .max(Comparator.comparing((Grant grant) -> grant.lease().quorate())
                        .thenComparingLong(grant -> grant.lease().leadership().term())
                        .thenComparing(grant -> grant.lease()
                                .leadership()
                                .leader()
                                .equals(Optional.of(grant.channel().peer()))));
    }

    private void publish(Optional<Lease> lease) {
        SortedMap<NodeId, Incarnation> members = new TreeMap<>();
        lease.ifPresent(current -> {
            ClusterState applied = state;
            applied.roll().workers().stream()
                    .map(applied::node)
                    .filter(worker -> worker.life() != Life.DOWN)
                    .forEach(
                            worker -> worker.incarnation().ifPresent(recorded -> members.put(worker.node(), recorded)));
            current.absent().forEach(name -> members.remove(new NodeId(name)));
            members.putAll(current.members());
        });
        members.put(settings.self(), incarnation);
        if (!members.equals(view.members())) {
            view = new View(view.number() + 1, members);
            viewListeners.forEach(viewListener -> viewListener.accept(view));
        }
        Leadership next =
                lease.map(Lease::leadership).orElse(new Leadership(leadership.term(), Optional.empty(), false));
        if (!next.equals(leadership)) {
            leadership = next;
            listener.leadershipChanged(next);
        }
    }

    private String unreachable() {
        return "has no session with a voter on TCP port " + port() + ": "
                + connections.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + entry.getValue().failure() + ")")
                        .collect(Collectors.joining(", "));
    }

    /** What keeps this worker from reaching the voters, now or after a restart. */
    public List<String> problems() {
        NodeId self = settings.self();
        Lease lease = source.map(Grant::lease).orElse(null);
        if (lease == null) {
            return List.of(self + " " + unreachable());
        }
        List<String> problems = new ArrayList<>();
        if (lease.quorate() && !state.seeded()) {
            problems.add(
                    self + " reaches the voters, but has not received the cluster's state yet; after a reboot, that"
                            + " takes until its previous boot has been silent for deadtime, or for 30 s");
        }
        for (NodeId voter : lease.members().keySet()) {
            List<String> addresses = connections.entrySet().stream()
                    .filter(entry -> entry.getValue()
                            .grant()
                            .filter(grant -> grant.channel().peer().equals(voter))
                            .isPresent())
                    .map(Map.Entry::getKey)
                    .toList();
            if (addresses.isEmpty()) {
                problems.add(self + " cannot reach " + voter + " on TCP port " + port());
            } else if (Collections.disjoint(addresses, configured)) {
                problems.add("ha.cf of " + self + " lacks " + voter + "; add " + addresses.get(0)
                        + " to its voters line, also in the boot image, and restart the worker");
            }
        }
        if (!keys.get().fingerprints().values().containsAll(lease.keys())) {
            problems.add("authkeys of " + self + " lacks a key of the voters; "
                    + (keys.get().isForWorkers()
                            ? "replace it with the output of 'systole worker key'"
                            : "copy the file")
                    + ", also in the boot image");
        }
        return List.copyOf(problems);
    }

    /** Voters that do not know this worker are told these resources, so that they do not start them. */
    public void announce(Supplier<List<ResourceId>> resources) {
        activeResources = resources;
    }

    public void applied(ClusterState next) {
        state = next;
    }

    public void setTimings(Duration keepalive, Duration deadtime) {
        settings = settings.with(keepalive, deadtime);
        connections.values().forEach(VoterConnection::sendHeartbeatNow);
    }

    /** Stops the heartbeats until {@link #rejoin}. */
    public void suspend() {
        suspended = true;
    }

    public void rejoin(Incarnation next) {
        incarnation = next;
        suspended = false;
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    @Override
    public View view() {
        return view;
    }

    @Override
    public void listen(Consumer<View> viewListener) {
        viewListeners.add(viewListener);
        viewListener.accept(view);
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
        if (node.equals(settings.self())) {
            return handler.apply(node, question);
        }
        if (keys.get().isForWorkers() && state.isWorker(node)) {
            // The voter would refuse it, and count it against this worker's budget.
            return CompletableFuture.failedFuture(WorkerProtocol.noRouteToWorkers(settings.self()));
        }
        return connections.values().stream()
                .filter(VoterConnection::isResponsive)
                .flatMap(connection -> connection.grant().stream())
                .filter(grant -> grant.channel().peer().equals(node))
                .findFirst()
                .or(() -> source)
                .filter(grant ->
                        view.members().containsKey(node) && grant.channel().isOpen())
                .map(grant -> grant.channel()
                        .ask(
                                WorkerProtocol.ROUTED,
                                new Routed(settings.self(), node, timeout, ByteBuffer.wrap(question)).encode(),
                                timeout))
                .orElseGet(() -> CompletableFuture.failedFuture(new Messenger.NotSent(node)));
    }

    @Override
    public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
        handler = answerer;
    }

    @Override
    public CompletableFuture<ReplicatedLog.Committed> propose(byte[] entry) {
        return CompletableFuture.failedFuture(new ReplicatedLog.NotAccepted("a worker is never the leader"));
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public void compact() {
        // A worker stores no entries.
    }

    @Override
    public synchronized void close() {
        closed = true;
        thread.close();
        follower.close();
        connections.values().forEach(VoterConnection::close);
    }
}
