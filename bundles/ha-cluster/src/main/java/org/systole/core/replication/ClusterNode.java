package org.systole.core.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.membership.JGroupsMembership;
import org.systole.core.membership.JoinGuard;
import org.systole.core.membership.LogComparison;
import org.systole.core.membership.Membership;
import org.systole.core.membership.OlderPeers;
import org.systole.core.membership.OutsiderWatch;
import org.systole.core.membership.Passport;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.DamagedLogs;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogDamaged;
import org.systole.core.replication.storage.LogFailed;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.report.PairLog;
import org.systole.core.state.report.ServiceHistory;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.ClusterChannel;
import org.systole.core.transport.JGroupsMessenger;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.transport.protocol.BrokenLink;
import org.systole.core.transport.protocol.MemberAddress;
import org.systole.support.DiskSpace;

/**
 * A node's three ways to the others, over one channel: who is there, what is asked, what is decided. Opened before
 * anything is known of the others; the node joins when the log is started, and keeps trying when it cannot.
 */
public final class ClusterNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClusterNode.class);
    private static final long RETRY_MILLIS = 300;
    private static final long MOST_RETRY_MILLIS = 10_000;
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(3);

    private final OutsiderWatch outsiders = new OutsiderWatch();
    private final OlderPeers olderPeers = new OlderPeers();
    private final NodeSettings settings;
    private final LogStore store;
    private final GivenUpLogs givenUp;
    private final LogConflicts conflicts;
    private final long admittedAtStart;
    private final JGroupsMembership membership;
    private final JGroupsMessenger messenger = new JGroupsMessenger();
    private final RaftLog replicated;
    private final ExecutorService joiner = Executors.newSingleThreadExecutor(EssentialThread.factory("systole-join"));
    private volatile Incarnation incarnation;
    private volatile ServiceHistory service = ServiceHistory.NONE;
    private volatile KeyRing keys;
    /** The settings with the times that are used now. */
    private volatile NodeSettings timed;

    private volatile Collection<NodeId> belonging;
    private volatile Supplier<Passport> passport = () -> Passport.WITHOUT_LOG;
    private volatile Consumer<ClusterChannel> beforeConnecting = next -> {};
    private volatile ClusterChannel channel;
    private volatile boolean closed;
    private volatile boolean failed;
    private volatile boolean hasEverJoined;

    private ClusterNode(NodeSettings settings, Incarnation incarnation, LogStore store, GivenUpLogs givenUp) {
        this.givenUp = givenUp;
        this.settings = settings;
        this.incarnation = incarnation;
        this.keys = settings.keys();
        this.timed = settings;
        this.belonging = settings.nodes();
        this.store = store;
        this.membership = new JGroupsMembership(settings.self(), incarnation);
        Duration patience = settings.deadtime().multipliedBy(3);
        this.replicated = new RaftLog(
                settings.self(),
                settings.nodes(),
                store,
                patience.compareTo(SHORTEST_TIMEOUT) > 0 ? patience : SHORTEST_TIMEOUT,
                new LogStay());
        this.admittedAtStart = store.admittedAt();
        this.conflicts = new LogConflicts(givenUp, this::pairLog, replicated::abandon, givenUpRemedy(settings));
    }

    /**
     * Opens the node's part of the log in {@code var/raft}; joins nothing yet. A damaged one is set aside, and the node
     * fetches everything from the others.
     *
     * @throws IOException when it cannot be opened
     */
    public static ClusterNode open(NodeSettings settings, Incarnation incarnation) throws IOException {
        return open(settings, incarnation, FileOperations.REAL, LogStore.Limits.NORMAL);
    }

    static ClusterNode open(
            NodeSettings settings, Incarnation incarnation, FileOperations files, LogStore.Limits limits)
            throws IOException {
        if (!settings.nodes().contains(settings.self())) {
            throw new IOException("this node's name is " + settings.self() + ", but ha.cf lists only "
                    + settings.nodes() + "; add a line 'node " + settings.self() + "' or correct the host name");
        }
        Path directory = settings.base().resolve("var").resolve("raft");
        GivenUpLogs givenUp = new GivenUpLogs(directory, files);
        LogStore store = store(settings, directory, files, limits);
        String logId = store.disk().toString();
        if (givenUp.list().removes(logId)) {
            store.close();
            throw new IOException(givenUpRemedy(settings));
        }
        Position fork = givenUp.list().claims().get(logId);
        if (fork != null) {
            store.close();
            SetAsideLog.create(directory, logId, fork, files);
            store = store(settings, directory, files, limits);
        }
        if (store.isEmpty()) {
            givenUp.update(GivenUpList::withoutClaims); // they were made for the log that this one replaces
        }
        return new ClusterNode(settings, incarnation, store, givenUp);
    }

    private static String givenUpRemedy(NodeSettings settings) {
        return "the cluster has continued without " + settings.self()
                + ", so its Raft log is outdated. After 'systole give-up', remove " + settings.base()
                + ", then add the machine as a new node with 'systole invite' and 'systole join'. After"
                + " 'systole fence confirm' in two-node mode, only move "
                + settings.base().resolve("var/raft")
                + " away and start the node again";
    }

    private static LogStore store(NodeSettings settings, Path directory, FileOperations files, LogStore.Limits limits)
            throws IOException {
        try {
            return LogStore.open(directory, files, limits);
        } catch (LogDamaged e) {
            Path aside = new DamagedLogs(directory).setAside(e);
            log.error(
                    "SY-1205 {}; it was moved to {}. {} fetches all data from the other nodes and votes again"
                            + " once they have admitted it. Check the disk, and remove the moved files when the node has"
                            + " caught up",
                    e.getMessage(),
                    aside,
                    settings.self());
            return LogStore.open(directory, files, limits);
        }
    }

    public Membership membership() {
        return membership;
    }

    public Messenger messenger() {
        return messenger;
    }

    /** Networks that do not reach every member, while another one does. */
    public List<LostNetwork> lostNetworks() {
        ClusterChannel now = channel;
        return now == null ? List.of() : now.lostNetworks();
    }

    /** Nodes that this one reaches only through others. */
    public List<BrokenLink> brokenLinks() {
        ClusterChannel now = channel;
        return now == null ? List.of() : now.brokenLinks();
    }

    /** Networks that do not pass what their devices say, a sentence each. */
    public List<String> narrowNetworks() {
        ClusterChannel now = channel;
        return now == null ? List.of() : now.narrowNetworks();
    }

    public List<String> portProblems() {
        return Optional.ofNullable(channel).map(ClusterChannel::portProblems).orElse(List.of());
    }

    public boolean hasFirstNetwork() {
        return Optional.ofNullable(channel)
                .filter(ClusterChannel::hasFirstNetwork)
                .isPresent();
    }

    public OlderPeers olderPeers() {
        return olderPeers;
    }

    /** The names of the members whose log has been blocked for several seconds, usually by a hanging disk. */
    public List<String> stalledMembers() {
        return replicated.stalledNames();
    }

    /** The names of the members that were restored from a backup and have no vote, while there is no leader. */
    public List<String> restoredMembers() {
        return replicated.restoredWithoutLeader();
    }

    /** Recognises restored members by these incarnations, which the log has recorded. */
    public void useRecorded(Function<NodeId, Optional<Incarnation>> incarnations) {
        replicated.useRecorded(incarnations);
    }

    /** Whether the Raft log has reserved all the space that it needs on a full disk. Never waits. */
    public boolean hasCompleteReserve() {
        return store.hasCompleteReserve();
    }

    public OutsiderWatch outsiders() {
        return outsiders;
    }

    /** The log; starting it lets the node join. Close the node, not the log. */
    public ReplicatedLog log() {
        return replicated;
    }

    /** Seals with these keys from now on, and opens what is sealed with any of them. */
    public void use(KeyRing next) {
        keys = next;
        ClusterChannel now = channel;
        if (now != null) {
            now.use(next);
        }
    }

    /** Goes by these times from now on. */
    public void use(Duration keepalive, Duration deadtime) {
        timed = settings.with(keepalive, deadtime);
        ClusterChannel now = channel;
        if (now != null) {
            now.use(keepalive, deadtime);
        }
    }

    /** Shows this to other nodes from now on, and judges theirs by it. */
    public void show(Supplier<Passport> own) {
        passport = own;
    }

    /** Lets these nodes into the view from now on. */
    public void belonging(Collection<NodeId> nodes) {
        belonging = List.copyOf(nodes);
        ClusterChannel now = channel;
        if (now != null) {
            now.nodes(belonging);
        }
    }

    /**
     * Has only these vote until the log says who does: what is left after a majority was lost for ever.
     *
     * @throws IOException if that could not be written down
     */
    public void outlive(Collection<NodeId> left) throws IOException {
        if (DiskSpace.isFull(settings.base().resolve("var/raft"))) {
            throw new IOException("the disk of " + settings.self() + " is full; free some space first");
        }
        List<String> names = left.stream().map(NodeId::value).toList();
        List<String> lost = replicated.logsOfOthers(names);
        givenUp.update(list -> list.withRemovals(lost, Instant.now().getEpochSecond()));
        replicated.outlive(names);
    }

    /**
     * Makes this node the only one of two voters. Returns why not, or empty when the entry is on disk.
     *
     * @param entry names this node as the only voter
     * @param view the number of the view in which the other node was found to be off
     * @param giveUpPeerLog whether the other node's log may hold later changes, so that Raft must not merge the two
     */
    public Optional<String> takeOver(byte[] entry, long view, boolean giveUpPeerLog) {
        return replicated.takeOver(entry, () -> membership.view().number() == view, () -> {
            if (giveUpPeerLog) {
                Position fork = new Position(store.get(store.last()).term(), store.last());
                for (String logId :
                        replicated.logsOfOthers(List.of(settings.self().value()))) {
                    givenUp.update(list -> list.withClaim(logId, fork));
                }
            }
        });
    }

    /** Takes in each state as it is applied, also during the replay at a start; never waits. */
    public void applied(ClusterState state) {
        service = service.after(state, settings.self(), incarnation);
        olderPeers.applied(state);
    }

    /** Never waits for the disk. */
    private PairLog pairLog() {
        ServiceHistory history = service;
        return new PairLog(
                store.disk().toString(),
                givenUp.list().claims(),
                history.serving(),
                Math.max(admittedAtStart, replicated.newestAdmission()),
                replicated.isSoleVoterOfTwo(),
                history.aloneSince());
    }

    /** A member of the view has passed the comparison, and follows the same log since then. */
    private LogComparison.Result compareLogs(MemberAddress sender, Passport shown) {
        boolean member = sender.incarnation().equals(membership.view().members().get(sender.node()));
        return member && !new GivenUpList(shown.givenUp()).removes(store.disk().toString())
                ? LogComparison.Result.COMPATIBLE
                : conflicts.compare(sender.node().value(), sender.disk(), shown);
    }

    /** Whether the node is in a view, if only its own. */
    boolean hasJoined() {
        return channel != null;
    }

    /** Lets a test add a protocol to every channel from now on. */
    void beforeConnecting(Consumer<ClusterChannel> preparation) {
        beforeConnecting = preparation;
    }

    /** Leaves and joins again as this incarnation, for instance after acting alone; returns at once. */
    public void rejoin(Incarnation next) {
        joiner.execute(() -> {
            leave();
            incarnation = next;
            join();
        });
    }

    /** Leaves until it is told to join again; returns at once. */
    public void stayAway() {
        joiner.execute(this::leave);
    }

    /** Called with the engine's lock held, so another thread joins and leaves. */
    private final class LogStay implements RaftLog.Stay {
        @Override
        public void join() {
            later(ClusterNode.this::join);
        }

        @Override
        public void leaveForGood() {
            failed = true;
            later(ClusterNode.this::leave);
        }

        @Override
        public void leaveUntilSpace() {
            later(() -> {
                leave();
                if (spaceCame()) {
                    replicated.spaceAgain();
                    ClusterNode.this.join();
                }
            });
        }

        @Override
        public void leaveWhileBlocked() {
            ClusterChannel now = channel;
            if (now == null) {
                return;
            }
            now.mute();
            later(() -> {
                membership.detached(incarnation);
                replicated.blocked(true);
                leave(); // stops the heartbeats, then waits for the engine
                replicated.blocked(false);
            });
        }

        private void later(Runnable work) {
            try {
                joiner.execute(work);
            } catch (RejectedExecutionException e) {
                log.debug("{} is already leaving", settings.self(), e);
            }
        }
    }

    /** Waits until there is space for a segment of the log; false when the node is closed first, or its log failed. */
    private boolean spaceCame() {
        try {
            while (!closed && !failed) {
                if (store.hasSpace()) {
                    return true;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LogFailed e) {
            replicated.failed(e.getMessage());
        }
        return false;
    }

    /**
     * How long to wait before joining is tried again: a tenth of the time it has been tried for. What is over soon, as
     * an earlier life of this node that is still in the view, is noticed soon; a refusal that lasts costs nobody much.
     */
    static long pauseMillis(long triedMillis) {
        return Math.max(RETRY_MILLIS, Math.min(MOST_RETRY_MILLIS, triedMillis / 10));
    }

    private void join() {
        Set<String> told = new HashSet<>(); // the members refuse in turn, each in its own words
        long begun = System.nanoTime();
        while (!closed && !failed) {
            try {
                enter();
                return;
            } catch (IOException e) {
                if (told.add(String.valueOf(e.getMessage()))) {
                    log.warn(
                            "SY-1111 {} failed to join the cluster and will retry: {}",
                            settings.self(),
                            e.getMessage());
                }
            } catch (RuntimeException e) {
                if (closed) {
                    return;
                }
                // The channel may be half connected, so a retry is not safe. This ends the process.
                throw new InternalError(settings.self() + " cannot join the cluster: " + e, e);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(pauseMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void enter() throws IOException {
        MemberAddress self =
                new MemberAddress(settings.self(), incarnation, store.disk().toString());
        NodeSettings begun = timed;
        JoinGuard guard = new JoinGuard(settings.self(), () -> belonging, () -> conflicts.complete(passport.get()));
        guard.use(outsiders);
        guard.compareLogsWith(this::compareLogs);
        ClusterChannel next = new ClusterChannel(begun, self, guard, replicated.protocols());
        Passport own = passport.get();
        if (!hasEverJoined && own.needs() < LogLevel.NEWEST) {
            // A node without a log does not wait, because it cannot give an existing cluster its quorum.
            guard.listenFirst(
                    olderPeers, own.cluster().isEmpty() ? Duration.ZERO : ClusterChannel.timeToHearAll(begun));
            next.onOlderPeer(olderPeers::heard);
        }
        beforeConnecting.accept(next);
        next.screen(guard.border(), guard::isForeign);
        next.use(keys);
        next.nodes(belonging);
        membership.attach(next, incarnation);
        messenger.attach(next);
        try {
            next.connect();
        } catch (IOException e) {
            next.close();
            throw e;
        }
        channel = next;
        hasEverJoined = true;
        next.use(keys); // they may have changed while it connected
        if (timed != begun) {
            next.use(timed.keepalive(), timed.deadtime());
        }
    }

    private void leave() {
        ClusterChannel now = channel;
        channel = null;
        if (now != null) {
            now.close();
            membership.detached(incarnation);
        }
    }

    /** Leaves the view and closes the log's files. */
    @Override
    public void close() {
        closed = true;
        joiner.shutdownNow();
        try {
            if (!joiner.awaitTermination(10, TimeUnit.SECONDS)) {
                log.warn("SY-1112 {} is shutting down while it is still joining", settings.self());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leave();
        replicated.close();
    }
}
