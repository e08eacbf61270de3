package org.systole.core.replication;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;

/**
 * One log, the same on every node, that orders all shared state.
 *
 * <p>An entry is acknowledged only after a majority has it on disk. Entries are applied on every node in the same
 * order, each exactly once, after a restart from the last snapshot on. The acceptance suite beside this port's tests
 * states what an engine must survive.
 */
public interface ReplicatedLog extends AutoCloseable {
    /**
     * Restores the newest snapshot, replays what was committed after it as far as known, and takes part.
     *
     * @param machine what entries are applied to; called on one thread at a time, in order
     * @param listener told of leadership and faults; called on the log's threads, must only queue
     */
    void start(StateMachine machine, Listener listener);

    /**
     * Proposes an entry; meant for the leader.
     *
     * @return completes when the entry is committed and applied on this node, with the machine's answer; fails with
     *     {@link NotAccepted} when it certainly is not and will not be in the log, with {@link OutcomeUnknown} when
     *     nobody can tell: a timeout, a lost leadership, a minority
     */
    CompletableFuture<Committed> propose(byte[] entry);

    /** What this node believes of the leadership. A belief: only a commit in the own term proves it. */
    Leadership leadership();

    /** The voters by the newest list in this log, which counts even if it is not committed. Empty if unknown. */
    default Optional<List<NodeId>> newestVoters() {
        return Optional.empty();
    }

    /** Asks the engine to make a snapshot and drop the entries before it. */
    void compact();

    /** Leaves and closes the files; the log's content stays. */
    @Override
    void close();

    /** An entry that is in the log for good, and what the state machine answered. */
    record Committed(Position position, byte[] answer) {
        public Committed {
            Objects.requireNonNull(position);
            Objects.requireNonNull(answer);
        }
    }

    /** What entries are applied to. */
    interface StateMachine {
        /** Applies one committed entry. Must not fail: a bad entry is answered, never thrown. */
        byte[] apply(Position position, byte[] entry);

        /**
         * Whose votes count from the moment this entry stands in the log, if it changes that: one comes or one goes,
         * or all stay. The log refuses an entry that changes more, and one before the last such change is committed.
         */
        default Optional<List<NodeId>> votersAfter(byte[] entry) {
            return Optional.empty();
        }

        /** Whether the leader may append a list of voters without this node, judged by the entries applied so far. */
        default boolean mayLoseVote(NodeId voter) {
            return true;
        }

        /** Whether one of two voters may continue alone once the other is off. Called on any thread; never waits. */
        default boolean allowsTakeover() {
            return false;
        }

        /** Whether a snapshot is due although the log is short. Called between two applies. */
        default boolean wantsSnapshot() {
            return false;
        }

        /** The whole state, for a snapshot; called between two applies. */
        byte[] snapshot();

        /** Replaces the whole state by a snapshot that contains everything up to the position. */
        void restore(Position position, byte[] snapshot);
    }

    /** Told about changes; must only queue. */
    interface Listener {
        void leadershipChanged(Leadership leadership);

        /** This node can no longer keep its part of the promise and has left: an I/O error, a damaged file. */
        void failed(String reason);

        /** No space for the log: the node takes part in nothing until there is again. */
        void outOfSpace(boolean full);

        /** The node has left because its log hangs; or that has ended, and the node can join in a new incarnation. */
        default void blocked(boolean blocked) {}
    }

    /** Certainly not in the log. */
    final class NotAccepted extends Exception {
        private static final long serialVersionUID = 1L;

        public NotAccepted(String message) {
            super(message);
        }
    }

    /** Perhaps in the log, now or later. */
    final class OutcomeUnknown extends Exception {
        private static final long serialVersionUID = 1L;

        public OutcomeUnknown(String message) {
            super(message);
        }
    }
}
