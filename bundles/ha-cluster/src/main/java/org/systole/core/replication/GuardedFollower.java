package org.systole.core.replication;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.AppendResult.Result;
import org.jgroups.protocols.raft.Follower;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.SnapshotFile;

/**
 * A follower that vouches only for what it has compared: {@code verified} is the last entry known to be the same as the
 * leader's in this term. jgroups-raft's own follower commits and acknowledges up to the end of its log, where entries
 * of an earlier leader may stand.
 */
final class GuardedFollower extends Follower {
    private final GuardedRaft engine;
    private long verified;
    private long verifiedTerm = -1;
    /** The leader of that term, if it has not been told how far this node has committed. */
    private volatile Address owed;

    /** Thrown out of an append when the disk is full: the leader gets no answer. */
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown in place of an answer that nobody waits for, as jgroups-raft sends whatever is returned at once. */
    static final class AnswersLater extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private AnswersLater() {
            super(null, null, false, false);
        }
    }

    GuardedFollower(GuardedRaft engine) {
        super(engine);
        this.engine = engine;
    }

    @Override
    public AppendResult handleAppendEntriesRequest(
            LogEntries entries, Address leader, long prevIndex, long prevTerm, long entryTerm, long leaderCommit) {
        engine.leader(leader);
        beginTermIfNew();
        if (entries == null || entries.size() == 0) {
            return toldOfCommit(leader, leaderCommit);
        }
        if (prevIndex > engine.commitIndex()) {
            LogStore.Entry previous = engine.store().get(prevIndex);
            if (previous == null) {
                return new AppendResult(
                        Result.FAIL_ENTRY_NOT_FOUND, engine.store().last());
            }
            if (previous.term() != prevTerm) {
                return new AppendResult(
                        Result.FAIL_CONFLICTING_PREV_TERM,
                        getFirstIndexOfConflictingTerm(prevIndex, previous.term()),
                        previous.term());
            }
        }
        take(entries, prevIndex + 1);
        verified = Math.max(verified, prevIndex + entries.size());
        return committed(leaderCommit);
    }

    /** The next answer says all that this one would. Only that this disk counts is told at once. */
    private AppendResult toldOfCommit(Address leader, long leaderCommit) {
        long admitted = engine.admissions().own();
        AppendResult result = committed(leaderCommit);
        if (engine.admissions().own() != admitted) {
            return result;
        }
        owed = leader;
        throw new AnswersLater();
    }

    boolean owesAnswer() {
        return owed != null;
    }

    /** Tells the leader how far this node has committed, if no answer has since. */
    void answerIfOwed() {
        Address leader = owed;
        owed = null;
        if (leader != null && verifiedTerm == engine.currentTerm()) {
            answer(leader);
        }
    }

    private void answer(Address leader) {
        AppendResult result = confirmed().commitIndex(engine.commitIndex());
        engine.send(new EmptyMessage(leader)
                .putHeader(engine.getId(), new AppendEntriesResponse(engine.currentTerm(), result)));
    }

    private AppendResult committed(long leaderCommit) {
        long known = Math.min(leaderCommit, verified);
        if (known > engine.commitIndex()) {
            engine.commitUpTo(known);
        }
        return confirmed();
    }

    /** The last field, which a positive answer does not use, says which entry admitted this node's disk. */
    private AppendResult confirmed() {
        owed = null;
        return new AppendResult(Result.OK, verified, engine.admissions().own());
    }

    /** Appends those entries that are not there yet, in place of any that differ. */
    private void take(LogEntries entries, long first) {
        List<LogStore.Entry> missing = new ArrayList<>();
        long bytes = 0;
        long index = first;
        long firstMissing = 0;
        for (LogEntry entry : entries) {
            if (missing.isEmpty() && isThere(index, entry)) {
                index++;
                continue;
            }
            if (missing.isEmpty()) {
                firstMissing = index;
            }
            LogStore.Entry own = EngineLog.entry(entry);
            missing.add(own);
            bytes += own.body().length;
            index++;
        }
        if (missing.isEmpty()) {
            return;
        }
        if (!engine.reserve(firstMissing, missing.size(), bytes)) {
            throw new NoRoom();
        }
        engine.store().append(firstMissing, missing);
        engine.appended(firstMissing, missing);
    }

    private boolean isThere(long index, LogEntry entry) {
        if (index <= engine.commitIndex()) {
            LogStore.Entry committed = engine.store().get(index);
            if (committed != null && committed.term() != entry.term()) {
                engine.diverged("entry " + index + " is committed here as " + committed.term() + "." + index
                        + ", but the leader has " + entry.term() + "." + index);
            }
            return true;
        }
        LogStore.Entry existing = engine.store().get(index);
        return existing != null && existing.term() == entry.term();
    }

    @Override
    public void handleInstallSnapshotRequest(Message message, Address leader, long index, long term) {
        engine.leader(leader);
        beginTermIfNew();
        if (index > engine.commitIndex()) {
            LogStore.Entry same = engine.store().get(index);
            if (same != null && same.term() == term) {
                verified = Math.max(verified, index);
                engine.commitUpTo(index);
            } else {
                install(message, new Position(term, index));
            }
        }
        answer(message.getSrc());
    }

    private void install(Message message, Position position) {
        byte[] data = new byte[message.getLength()];
        System.arraycopy(message.getArray(), message.getOffset(), data, 0, data.length);
        SnapshotFile.Snapshot snapshot = new SnapshotFile.Snapshot(position, data);
        if (!engine.store().installSnapshot(snapshot)) {
            throw new NoRoom();
        }
        engine.machine().restore(snapshot);
        engine.installed(position);
        verified = position.index();
    }

    private void beginTermIfNew() {
        if (verifiedTerm != engine.currentTerm()) {
            verifiedTerm = engine.currentTerm();
            verified = engine.commitIndex();
            owed = null;
        }
        verified = Math.max(verified, engine.commitIndex());
    }
}
