package org.systole.core.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.Electorate;
import org.systole.core.replication.storage.LogFailed;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.TimeLimit;

/**
 * The replicated log on jgroups-raft's protocol ({@link GuardedRaft}) and a durable log of our own ({@link LogStore}).
 * It outlives a stay in the cluster: whenever the node joins, new protocols take over store and state machine. The
 * listener is told, and proposals complete, on one thread of this class, in order.
 */
final class RaftLog implements ReplicatedLog {
    private static final long TERMS_OF_LOST_VOTERS = 10_000;
    private static final Logger log = LoggerFactory.getLogger(RaftLog.class);

    private final NodeId self;
    private final List<NodeId> nodes;
    private final LogStore store;
    private final Duration timeout;
    private final Stay stay;
    private final ExecutorService answers =
            Executors.newSingleThreadExecutor(EssentialThread.factory("systole-log-answers"));
    private final RestoredVoters restoredVoters = new RestoredVoters();
    private volatile Started started;
    private volatile GuardedRaft engine;
    private volatile GuardedElection currentElection;
    private volatile Leadership leadership = Leadership.NONE;

    private record Started(LogMachine machine, Listener listener) {}

    /**
     * Joins and leaves for the log, on another thread. A node that cannot write leaves the view: as its coordinator it
     * would keep the others from electing a leader, and as a member it would keep them from recovering what it runs and
     * can no longer be told about.
     */
    interface Stay {
        /** The log is started. */
        void join();

        /** The log has failed. */
        void leaveForGood();

        /** There is no space; joins again, and says so by {@link RaftLog#spaceAgain}, when there is. */
        void leaveUntilSpace();

        /** The engine hangs. Goes silent at once, and reports both that and its end to {@link RaftLog#blocked}. */
        void leaveWhileBlocked();
    }

    /**
     * @param timeout how long a proposal may take before its outcome counts as unknown
     */
    RaftLog(NodeId self, List<NodeId> nodes, LogStore store, Duration timeout, Stay stay) {
        this.self = self;
        this.nodes = nodes;
        this.store = store;
        this.timeout = timeout;
        this.stay = stay;
    }

    @Override
    public void start(StateMachine machine, Listener listener) {
        LogMachine restored = new LogMachine(machine);
        store.snapshot().ifPresent(restored::restore);
        for (long index = restored.position().index() + 1; index <= store.committed(); index++) {
            LogStore.Entry entry = store.get(index);
            restored.apply(new Position(entry.term(), index), entry.body());
        }
        log.info(
                "{} restored its Raft log up to {}; {} more entries may be committed",
                self,
                restored.position(),
                store.last() - store.committed());
        started = new Started(restored, listener);
        stay.join();
    }

    /** Protocols for a new stay in the cluster, lowest first. */
    List<Protocol> protocols() {
        Started now = started;
        GuardedElection[] election = new GuardedElection[1];
        GuardedRaft raft = new GuardedRaft(self, nodes, store, now.machine(), new GuardedRaft.Events() {
            @Override
            public void leadership(Leadership next) {
                tell(() -> {
                    leadership = next;
                    now.listener().leadershipChanged(next);
                    election[0].wake();
                });
            }

            @Override
            public void failed(String reason) {
                RaftLog.this.failed(reason);
            }

            @Override
            public void full(boolean full) {
                // Once it was said that there is none, the node leaves, and says otherwise when it has joined again.
                if (full) {
                    log.error(
                            "SY-1203 {} has no disk space for the Raft log and leaves the cluster until space is available",
                            self);
                    tell(() -> now.listener().outOfSpace(true));
                    stay.leaveUntilSpace();
                }
            }

            @Override
            public void stoodDown() {
                tell(election[0]::tellCoordinator);
            }
        });
        election[0] = new GuardedElection(raft, restoredVoters, stay::leaveWhileBlocked);
        currentElection = election[0];
        engine = raft;
        return List.of(election[0], raft);
    }

    /** The log can never be written again in this process. */
    void failed(String reason) {
        Started now = started;
        log.error("SY-1204 {} stops participating in Raft replication: {}", self, reason);
        tell(() -> now.listener().failed(reason));
        stay.leaveForGood();
    }

    /** The node takes part again after it had no space. */
    void spaceAgain() {
        Started now = started;
        log.info("{} has disk space for the Raft log again and is rejoining", self);
        tell(() -> now.listener().outOfSpace(false));
    }

    /** The node has left because the engine hangs, or that has ended. */
    void blocked(boolean now) {
        Listener listener = started.listener();
        tell(() -> listener.blocked(now));
    }

    /** The members whose engine has been blocked for several seconds. */
    List<String> stalledNames() {
        GuardedElection election = currentElection;
        return election == null ? List.of() : election.stalledNames();
    }

    void useRecorded(Function<NodeId, Optional<Incarnation>> incarnations) {
        restoredVoters.use(incarnations);
    }

    /** The restored members, if no leader is known. With one they catch up at once. */
    List<String> restoredWithoutLeader() {
        GuardedElection election = currentElection;
        View view = election == null ? null : election.currentView();
        return view == null || leadership.leader().isPresent() ? List.of() : restoredVoters.among(view.getMembers());
    }

    private void tell(Runnable news) {
        answers.execute(news);
    }

    @Override
    public CompletableFuture<Committed> propose(byte[] entry) {
        CompletableFuture<Committed> answer = new CompletableFuture<>();
        GuardedRaft raft = engine;
        if (raft == null) {
            answer.completeExceptionally(new NotAccepted(self + " has not started its Raft log"));
            return answer;
        }
        raft.propose(new Proposal(entry, started.machine().votersAfter(entry)) {
            @Override
            void committed(Position position, byte[] result) {
                tell(() -> answer.complete(new Committed(position, result)));
            }

            @Override
            void notAccepted(String why) {
                fail(why, NotAccepted::new);
            }

            @Override
            void unknown(String why) {
                fail(why, OutcomeUnknown::new);
            }

            private void fail(String why, Function<String, Exception> kind) {
                tell(() -> answer.completeExceptionally(kind.apply(why)));
            }
        });
        TimeLimit.of(
                answer,
                timeout,
                () -> answer.completeExceptionally(new OutcomeUnknown("no majority acknowledged the entry within "
                        + timeout.toMillis() + " ms; it may still be committed")));
        return answer;
    }

    /**
     * Goes by these voters in place of those the log has, until the log has other ones. Only for nodes that are left
     * when a majority is lost for ever.
     *
     * @throws IOException if that could not be written down
     */
    void outlive(List<String> names) throws IOException {
        GuardedRaft raft = engine;
        if (raft == null) {
            throw new IOException(self + " has not started its Raft log");
        }
        Electorate left = new Electorate(raft.electorate().since(), names);
        try {
            store.outlive(left);
        } catch (LogFailed e) {
            failed(e.getMessage());
            throw new IOException(e.getMessage(), e);
        }
        // Workers may have applied entries of the lost voters. They recognize those by a term that is not used again.
        raft.alone(() -> raft.currentTerm(raft.currentTerm() + TERMS_OF_LOST_VOTERS));
        raft.hear(left, true);
    }

    /** See {@link SoleVoterEntry#append}. */
    Optional<String> takeOver(byte[] entry, BooleanSupplier viewUnchanged, SoleVoterEntry.Preparation preparation) {
        GuardedRaft raft = engine;
        GuardedElection election = currentElection;
        if (raft == null || election.currentView() == null) {
            return Optional.of(self + " is still looking for the other node");
        }
        return new SoleVoterEntry(raft)
                .append(entry, () -> election.currentView().size() == 1 && viewUnchanged.getAsBoolean(), preparation);
    }

    /** Like {@link #failed}, for an engine that still runs: it neither votes nor leads while the node leaves. */
    void abandon(String reason) {
        engine.haltQuietly();
        failed(reason);
    }

    /** Whether the newest list in this log, committed or not, has only this node. Never waits. */
    boolean isSoleVoterOfTwo() {
        GuardedRaft raft = engine;
        return raft != null && raft.isSoleVoter() && started.machine().allowsTakeover();
    }

    /** Never waits. */
    long newestAdmission() {
        return started.machine().newestAdmission();
    }

    /** The IDs of the logs of all voters but these, as far as this node knows them. */
    List<String> logsOfOthers(List<String> names) {
        GuardedRaft raft = engine;
        return raft == null
                ? List.of()
                : raft.electorate().names().stream()
                        .filter(name -> !names.contains(name))
                        .flatMap(name -> started.machine().admitted(name).stream())
                        .map(LogMachine.Admitted::disk)
                        .toList();
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public Optional<List<NodeId>> newestVoters() {
        return Optional.ofNullable(engine)
                .map(raft -> raft.electorate().names().stream().map(NodeId::new).toList());
    }

    @Override
    public void compact() {
        GuardedRaft raft = engine;
        if (raft != null) {
            raft.enqueue(raft::takeSnapshot);
        }
    }

    /** Closes the files; the node must have left. */
    @Override
    public void close() {
        store.close();
        answers.shutdown();
    }
}
