package org.systole.core.node;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.replication.ReplicatedLog.StateMachine;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.Verdict;
import org.systole.core.worker.ViewReceiver;

/** Applies the log to the cluster's state and hands each new state on. Called on the log's thread. */
public final class LogMachine implements StateMachine, ViewReceiver {
    private static final Logger log = LoggerFactory.getLogger(LogMachine.class);

    private final BiConsumer<Position, ClusterState> listener;
    private Steps steps = (position, time, before, after) -> {};
    private Feed feed = (position, entry, after) -> {};
    private volatile ClusterState state = ClusterState.empty();

    /** Whether the next start would again apply entries by the rules of a release before 0.3.0. */
    private volatile boolean hasLegacyEntries;

    /** @param listener told each new state with its position; must only queue */
    public LogMachine(BiConsumer<Position, ClusterState> listener) {
        this.listener = listener;
    }

    /** Told what each single entry did, and nothing of snapshots; must only queue. */
    interface Steps {
        void applied(Position position, long time, ClusterState before, ClusterState after);
    }

    /** Receives what workers need in order to follow the log; must only queue. */
    interface Feed {
        void committed(Position position, Optional<byte[]> entry, ClusterState state);
    }

    LogMachine feeding(Feed next) {
        feed = next;
        return this;
    }

    /** Before the log starts. */
    LogMachine telling(Steps each) {
        steps = each;
        return this;
    }

    @Override
    public byte[] apply(Position position, byte[] entry) {
        ClusterState before = state;
        long time = state.time();
        hasLegacyEntries = hasLegacyEntries || LogLevel.isLegacy(before);
        Verdict verdict;
        try {
            Entry decoded = EntryCodec.decode(entry);
            time = decoded.at();
            Applier.Applied applied = Replay.apply(state, position, decoded);
            state = withOutages(applied.state(), position, decoded, entry);
            verdict = applied.verdict();
        } catch (RuntimeException e) {
            // The same on every node, so the states stay equal; an entry that cannot be applied changes nothing.
            log.error("SY-1208 Entry {} cannot be applied and is skipped.", position, e);
            verdict = new Verdict(false, Verdict.INVALID_ENTRY + e.getMessage());
        }
        listener.accept(position, state);
        steps.applied(position, time, before, state);
        feed.committed(position, Optional.of(entry), state);
        return verdict.encode();
    }

    /** No decision depends on the records, so a fault in them must not discard the entry. */
    private ClusterState withOutages(ClusterState next, Position position, Entry entry, byte[] encoded) {
        try {
            return Replay.recordOutages(state, next, position, entry, EntryStamp.of(encoded, entry));
        } catch (RuntimeException e) {
            log.error(
                    "SY-2110 Cannot update the outage records for entry {}. The cluster is not affected.", position, e);
            return next;
        }
    }

    @Override
    public void applyView(Position position, byte[] changes) {
        state = WorkerViewCodec.apply(state, changes);
        listener.accept(position, state);
    }

    @Override
    public Optional<List<NodeId>> votersAfter(byte[] entry) {
        return EntryCodec.votersAfter(entry);
    }

    @Override
    public boolean mayLoseVote(NodeId voter) {
        return state.layout().mayLoseVote(voter);
    }

    @Override
    public boolean allowsTakeover() {
        return state.layout().isTwoNodeMode();
    }

    @Override
    public boolean wantsSnapshot() {
        return hasLegacyEntries && !LogLevel.isLegacy(state);
    }

    @Override
    public byte[] snapshot() {
        hasLegacyEntries = false;
        return StateCodec.encode(state);
    }

    @Override
    public void restore(Position position, byte[] snapshot) {
        state = StateCodec.decode(snapshot);
        feed.committed(position, Optional.empty(), state);
        listener.accept(position, state);
    }
}
