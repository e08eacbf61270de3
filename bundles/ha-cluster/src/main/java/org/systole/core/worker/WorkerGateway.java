package org.systole.core.worker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.membership.OutsiderWatch;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Outsider;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.NodesChanges;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.worker.WorkerLeases.Holder;
import org.systole.core.worker.WorkerProtocol.Heartbeat;
import org.systole.core.worker.WorkerProtocol.Lease;
import org.systole.core.worker.WorkerProtocol.Routed;

/**
 * A voter's side of the workers. It adds them to the view, routes their requests, and serves them the Raft log. It has
 * no port and no thread until the cluster has a worker. Thread-safe.
 */
public final class WorkerGateway implements Messenger, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerGateway.class);

    /** The first byte of a request between two gateways. */
    private static final byte GATEWAY = 'W';

    private static final long TICK_MILLIS = 100;
    private static final int TICKS_PER_REFRESH = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final NodeId self;
    private final Membership members;
    private final Messenger messenger;
    private final Supplier<Leadership> leadership;
    private final Supplier<KeyRing> keys;
    private final OutsiderWatch outsiders;
    private final CombinedMembership membership;
    private final WorkerPlatform.Listener listener;
    private final WorkerConditions conditions;
    private final LogFeed feed;
    private final WorkerLeases leases = new WorkerLeases();
    private final NameOwners owners = new NameOwners();
    private final RebootClaims reboots;
    private final Map<BudgetKey, RequestBudget> budgets = new ConcurrentHashMap<>();
    private final Map<Holder, WorkerChannel> channels = new ConcurrentHashMap<>();

    /** The holders that report resources from a boot that the Raft log does not have. */
    private final Set<Holder> unrecorded = ConcurrentHashMap.newKeySet();

    private final Map<NodeId, List<String>> addresses = new ConcurrentHashMap<>();
    private final WorkerPlatform platform;
    private final WorkerPlatform.TaskQueue timer;
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile BiFunction<NodeId, byte[], CompletableFuture<byte[]>> handler;
    private volatile RequestFilter filter = RequestFilter.DENY_ALL;
    private volatile Consumer<Entry> submitter = entry -> {};
    private volatile Consumer<String> olderPeers = worker -> {};
    private volatile ClusterState state = ClusterState.empty();
    private volatile SortedMap<NodeId, Incarnation> heard = new TreeMap<>();
    private volatile Duration deadtime;
    private volatile Duration nextDeadtime;
    private volatile byte[] lease;
    private long ticks;

    /** The membership and the messenger are those among the voters. */
    public WorkerGateway(
            NodeSettings settings,
            Membership members,
            Messenger messenger,
            Supplier<Leadership> leadership,
            Supplier<KeyRing> keys,
            OutsiderWatch outsiders) {
        this(settings, members, messenger, leadership, keys, outsiders, new SystemPlatform());
    }

    public WorkerGateway(
            NodeSettings settings,
            Membership members,
            Messenger messenger,
            Supplier<Leadership> leadership,
            Supplier<KeyRing> keys,
            OutsiderWatch outsiders,
            WorkerPlatform platform) {
        this.platform = platform;
        this.timer = platform.newQueue(EssentialThread.factory("systole-workers"));
        this.feed = new LogFeed(platform);
        this.reboots = new RebootClaims(platform::nanoTime);
        this.outsiders = outsiders;
        this.self = settings.self();
        this.deadtime = settings.deadtime();
        this.nextDeadtime = deadtime;
        this.members = members;
        this.messenger = messenger;
        this.leadership = leadership;
        this.keys = keys;
        this.membership = new CombinedMembership(self, members, () -> state, platform::nanoTime);
        this.listener = platform.newListener(settings, keys, Connection::new);
        this.conditions = new WorkerConditions(self, settings.networkNames());
        members.listen(view -> changed.set(true));
    }

    public Membership membership() {
        return membership;
    }

    /** Until this is called, a worker with the workers' key can request nothing. */
    public void filterWith(RequestFilter next) {
        filter = next;
    }

    /** The submitter must not block. An entry that does not reach the log is submitted again. */
    public void submitWith(Consumer<Entry> next) {
        submitter = next;
    }

    /** The listener gets the name of a worker each time it is refused for a version before 0.3.0. */
    public void onOlderPeer(Consumer<String> listener) {
        olderPeers = listener;
    }

    /** A shorter one applies when all nodes use it, because a worker learns its new interval later than a voter. */
    public void setDeadtime(Duration next) {
        nextDeadtime = next;
    }

    public List<String> problems() {
        return listener.problems();
    }

    /** The copies of running workers that this voter refuses. */
    public List<Problem> refusedCopies() {
        return reboots.problems(state);
    }

    /** Adds the workers to the networks that are lost among the voters. */
    public List<LostNetwork> lostNetworks(List<LostNetwork> amongVoters) {
        return conditions.lostNetworks(amongVoters);
    }

    /** The workers in the view that might not be able to reconnect if this voter had only these keys. */
    public SortedSet<NodeId> workersWithoutAnyOf(KeyRing ring) {
        return conditions.withoutAnyOf(
                ring.fingerprints().values(),
                membership.view().members().keySet().stream().filter(state::isWorker));
    }

    /** Takes the state after each committed entry, or without an entry after a restored snapshot. Does not block. */
    public void applied(Position position, Optional<byte[]> entry, ClusterState next) {
        state = next;
        if (!next.roll().workers().isEmpty() && !started.getAndSet(true)) {
            timer.repeat(0, TICK_MILLIS, this::tick);
        }
        if (started.get()) {
            membership.dropCopies();
            feed.applied(position, entry, next);
        }
    }

    private void tick() {
        boolean refresh = ticks++ % TICKS_PER_REFRESH == 0;
        ClusterState current = state;
        Duration next = nextDeadtime;
        if (next.compareTo(deadtime) >= 0 || NodesChanges.inStep(current)) {
            deadtime = next;
        }
        int fencingLimit = current.options().workerFencingLimit();
        boolean ended;
        synchronized (leases) {
            ended = leases.tick(TICK_MILLIS, deadtime.toMillis(), fencingLimit);
            ended |= leases.endObsolete(current);
            ended |= leases.holders()
                    .removeIf(holder -> (!channels.get(holder).isOpen()
                                    && state.node(holder.node()).drained(holder.incarnation()))
                            || DuplicateMachines.isUncontrolled(current, holder.node(), holder.incarnation())
                            || outsiders
                                    .refusal(holder.node(), holder.incarnation().uuid())
                                    .isPresent());
            if (ended) {
                channels.keySet().retainAll(leases.holders());
                unrecorded.retainAll(leases.holders());
                owners.retain(leases.holders());
            }
        }
        if (changed.getAndSet(false) || ended || refresh) {
            SortedMap<NodeId, Incarnation> workers = new TreeMap<>();
            channels.keySet()
                    .forEach(holder -> workers.merge(
                            holder.node(),
                            holder.incarnation(),
                            (one, other) -> preferred(current.node(holder.node()), one, other)));
            heard = workers;
            membership.heardBy(self, workers);
            var _ = exchangePresence();
        }
        lease = currentLease().encode();
        if (refresh) {
            reboots.missingEntries(current).forEach(submitter);
            reboots.sightings(current, self).forEach(submitter);
            listener.bind();
            listener.closeRevoked();
            conditions.update(membership.view().members().keySet(), listener::addressOfEachNetwork);
        }
    }

    /** If no boot is recorded, as after a restore, the one that runs resources is the worker. */
    private Incarnation preferred(NodeRecord node, Incarnation one, Incarnation other) {
        boolean oneRuns = unrecorded.contains(new Holder(node.node(), one));
        if (node.incarnation().isPresent()
                || one.sameBoot(other)
                || oneRuns == unrecorded.contains(new Holder(node.node(), other))) {
            return WorkerLeases.preferred(node, one, other);
        }
        return oneRuns ? one : other;
    }

    /** Tells the other voters which workers this one hears, and returns the addresses of all that have responded. */
    public CompletableFuture<List<String>> exchangePresence() {
        addresses.put(self, listener.addresses());
        addresses.keySet().retainAll(state.nodes().keySet());
        byte[] presence = WorkerProtocol.bytes(out -> WorkerProtocol.writeMembers(out, heard));
        return CompletableFuture.allOf(members.view().members().keySet().stream()
                        .filter(voter -> !voter.equals(self))
                        .map(voter -> askGateway(voter, WorkerProtocol.PRESENCE, presence, TIMEOUT)
                                .thenAccept(response -> learnAddresses(voter, response)))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> knownAddresses());
    }

    private void learnAddresses(NodeId voter, byte[] response) {
        try {
            addresses.put(voter, WorkerProtocol.readList(WorkerProtocol.reader(response)));
        } catch (IOException e) {
            LOG.debug("Cannot read the addresses of {}.", voter, e);
        }
    }

    private List<String> knownAddresses() {
        return addresses.values().stream().flatMap(List::stream).sorted().toList();
    }

    private Lease currentLease() {
        ClusterState current = state;
        SortedMap<NodeId, Incarnation> present = members.view().members();
        Leadership leader = leadership.get();
        boolean quorate = current.layout().isMajority(node -> present.containsKey(node))
                && leader.leader().filter(node -> present.containsKey(node)).isPresent();
        List<String> absent = current.roll().workers().stream()
                .filter(worker -> !membership.view().members().containsKey(worker)
                        && current.node(worker).life() != Life.DOWN)
                .map(NodeId::value)
                .toList();
        return new Lease(
                leader,
                quorate,
                present,
                absent,
                knownAddresses(),
                List.copyOf(keys.get().fingerprints().values()),
                new TreeMap<>(addresses));
    }

    private record BudgetKey(NodeId worker, boolean restricted, byte kind) {}

    /** The requests on one connection of a worker. Used only on its reading thread. */
    private final class Connection implements WorkerChannel.Handler {
        private final WorkerChannel channel;
        private final NodeId worker;
        private final boolean restricted;

        /** Any holder of a key can claim a name, so heartbeats do not count against the name's budget. */
        private final RequestBudget heartbeats;

        private Optional<Heartbeat> accepted = Optional.empty();
        private byte[] sentLease;

        Connection(WorkerChannel channel) {
            this.channel = channel;
            this.worker = channel.peer();
            this.restricted = channel.access().restricted();
            this.heartbeats = newBudget(WorkerProtocol.HEARTBEAT);
        }

        private RequestBudget newBudget(byte kind) {
            return new RequestBudget(kind, restricted, channel.access().maxWorkerBytes(), platform::nanoTime);
        }

        @Override
        public void closedByPeer() {
            if (channels.containsValue(channel)) {
                membership.workerExited(worker);
            }
        }

        @Override
        public CompletableFuture<byte[]> handle(byte kind, byte[] body) throws IOException {
            if (kind == WorkerProtocol.HEARTBEAT) {
                return heartbeats.handle(kind, body, (same, bytes) -> heartbeat(decodeHeartbeat(bytes)));
            }
            requireWorker();
            if (restricted) {
                requireSession(kind);
            }
            return budgets.computeIfAbsent(new BudgetKey(worker, restricted, kind), key -> newBudget(kind))
                    .handle(kind, body, this::request);
        }

        /**
         * A new boot gets nothing while the previous one is heard. It then needs the state, to correct its counter, but
         * it reports nothing before it has joined: a report could name the previous boot.
         */
        private void requireSession(byte kind) throws IOException {
            Heartbeat own = accepted.orElseThrow(() -> new IOException("this process has no session as " + worker));
            NodeRecord node = state.node(worker);
            owners.requireOwner(new Holder(worker, own.incarnation()), own.token(), node);
            Incarnation member = membership.view().members().get(worker);
            if (!node.isDownAndIdle()
                    && !node.incarnation().map(own.incarnation()::sameBoot).orElse(true)
                    && !(kind == WorkerProtocol.FETCH && member != null && member.sameBoot(own.incarnation()))) {
                throw new IOException(worker + " has not joined in its new boot yet");
            }
        }

        private void requireWorker() throws IOException {
            if (!state.isWorker(worker)) {
                throw new IOException(
                        worker + " is not a worker of this cluster; on a voter, run: systole worker add " + worker);
            }
        }

        private Heartbeat decodeHeartbeat(byte[] bytes) throws IOException {
            try {
                return Heartbeat.decode(bytes);
            } catch (WorkerProtocol.OlderWorker e) {
                requireWorker();
                olderPeers.accept(worker.value());
                throw e;
            }
        }

        private CompletableFuture<byte[]> heartbeat(Heartbeat heartbeat) throws IOException {
            if (!state.isWorker(worker)) {
                report(channel, heartbeat);
            }
            requireWorker();
            byte[] granted = renew(channel, heartbeat);
            accepted = Optional.of(heartbeat);
            boolean unchanged = Arrays.equals(sentLease, granted);
            sentLease = granted;
            return CompletableFuture.completedFuture(unchanged ? new byte[0] : granted);
        }

        private CompletableFuture<byte[]> request(byte kind, byte[] body) throws IOException {
            if (kind == WorkerProtocol.FETCH) {
                return feed.fetch(worker, restricted, body);
            }
            if (kind == WorkerProtocol.ROUTED) {
                Routed request = Routed.decode(body);
                return (restricted ? filtered(request) : route(request, true))
                        .whenComplete((response, failure) -> feed.flush(worker));
            }
            if (kind == WorkerProtocol.SNAPSHOT_CHUNK && !restricted) {
                return feed.snapshotChunk(body);
            }
            throw new IOException("request of unknown kind " + kind);
        }

        private CompletableFuture<byte[]> filtered(Routed request) throws IOException {
            if (state.isWorker(request.to())) {
                throw WorkerProtocol.noRouteToWorkers(worker);
            }
            return filter.handle(
                    worker,
                    state,
                    request.body().array(),
                    permitted -> route(
                            new Routed(worker, request.to(), request.timeout(), ByteBuffer.wrap(permitted)), true));
        }
    }

    /**
     * Whether the process keeps its name against another machine. It must be connected, and be the recorded machine. If
     * none is recorded, it gives way only if it runs nothing and the other one runs resources.
     */
    private boolean isEstablished(Holder holder, boolean otherRuns) {
        WorkerChannel channel = channels.get(holder);
        return channel != null
                && channel.isOpen()
                && state.node(holder.node())
                        .incarnation()
                        .map(recorded ->
                                recorded.uuid().equals(holder.incarnation().uuid()))
                        .orElse(!otherRuns || unrecorded.contains(holder));
    }

    private byte[] renew(WorkerChannel channel, Heartbeat heartbeat) throws IOException {
        if (heartbeat.level() < state.level()) {
            throw new IOException("this worker's version of Systole is older than the cluster's; update it");
        }
        reboots.requireControlled(state, channel.peer(), heartbeat.incarnation(), channel.address());
        String machine = heartbeat.incarnation().uuid();
        Optional<String> refusal = outsiders.refusal(channel.peer(), machine);
        Incarnation member = membership.view().members().get(channel.peer());
        if (refusal.isPresent() || (member != null && !member.uuid().equals(machine))) {
            report(channel, heartbeat);
        }
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        Holder holder = new Holder(channel.peer(), heartbeat.incarnation());
        NodeRecord node = state.node(holder.node());
        String boot = holder.incarnation().boot();
        boolean isUnrecorded = !heartbeat.resources().isEmpty()
                && node.incarnation().stream()
                        .allMatch(recorded ->
                                recorded.uuid().equals(machine) && !recorded.sameBoot(holder.incarnation()));
        if (isUnrecorded) {
            outsiders.heard(new Outsider(holder.node(), machine, channel.address(), heartbeat.resources(), boot));
        }
        synchronized (leases) {
            reboots.requireNotDisproved(holder.incarnation(), node, channel.address());
            owners.claim(
                    holder,
                    heartbeat.token(),
                    channel.access().restricted(),
                    node,
                    earlier -> isEstablished(earlier, isUnrecorded));
            reboots.heard(holder.incarnation(), node, Optional.ofNullable(member), deadtime);
            if (isUnrecorded) {
                unrecorded.add(holder);
            }
            channels.put(holder, channel);
            membership.workerHeard(holder.node(), holder.incarnation());
            if (leases.renew(holder)) {
                changed.set(true);
            }
        }
        if (heartbeat.incarnation().equals(member)) {
            conditions.report(channel.peer(), heartbeat.condition());
        }
        return lease;
    }

    private void report(WorkerChannel channel, Heartbeat heartbeat) {
        outsiders.heard(
                new Outsider(channel.peer(), heartbeat.incarnation().uuid(), channel.address(), heartbeat.resources()));
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
        return state.isWorker(node)
                ? route(new Routed(self, node, timeout, ByteBuffer.wrap(question)), true)
                : messenger.ask(node, question, timeout);
    }

    private CompletableFuture<byte[]> route(Routed request, boolean mayForward) {
        NodeId to = request.to();
        if (to.equals(self)) {
            return handler.apply(request.from(), request.body().array());
        }
        WorkerChannel direct =
                channels.get(new Holder(to, membership.view().members().get(to)));
        if (direct != null && direct.isOpen()) {
            return direct.ask(WorkerProtocol.ROUTED, request.encode(), request.timeout());
        }
        return (state.isWorker(to) ? membership.votersHearing(to) : Stream.of(to))
                .filter(voter -> mayForward && !voter.equals(self))
                .findFirst()
                .map(voter -> askGateway(voter, WorkerProtocol.ROUTED, request.encode(), request.timeout()))
                .orElseGet(() -> CompletableFuture.failedFuture(new Messenger.NotSent(to)));
    }

    private CompletableFuture<byte[]> askGateway(NodeId voter, byte kind, byte[] body, Duration timeout) {
        return messenger.ask(
                voter,
                ByteBuffer.allocate(2 + body.length)
                        .put(GATEWAY)
                        .put(kind)
                        .put(body)
                        .array(),
                timeout);
    }

    @Override
    public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
        handler = answerer;
        messenger.answerWith((from, message) -> message.length > 1 && message[0] == GATEWAY
                ? fromGateway(from, message[1], Arrays.copyOfRange(message, 2, message.length))
                : answerer.apply(from, message));
    }

    private CompletableFuture<byte[]> fromGateway(NodeId voter, byte kind, byte[] body) {
        try {
            if (kind == WorkerProtocol.ROUTED) {
                return route(Routed.decode(body), false);
            }
            if (kind != WorkerProtocol.PRESENCE) {
                throw new IOException("request of unknown kind " + kind);
            }
            membership.heardBy(voter, WorkerProtocol.readMembers(WorkerProtocol.reader(body)));
            return CompletableFuture.completedFuture(
                    WorkerProtocol.bytes(out -> WorkerProtocol.writeList(out, listener.addresses())));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() {
        timer.close();
        listener.close();
        feed.close();
    }
}
