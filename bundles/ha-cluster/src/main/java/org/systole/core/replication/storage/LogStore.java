package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.SnapshotFile.Snapshot;
import org.systole.support.NoSpaceException;

/**
 * This node's part of the replicated log on disk: entries, term and vote, the newest snapshot. What a method here
 * wrote is on disk when it returns. After any failed write nothing is ever written again ({@link LogFailed}), because
 * nobody knows what reached the disk; a full disk is no failure. The log reserves its space once and reuses it, so
 * it notices a full disk only when it outgrows that reserve.
 *
 * <p>Entries since the last snapshot, and some before, are also kept in memory. Safe for use by several threads.
 */
public final class LogStore implements AutoCloseable {
    /** Limits the entries that stay in memory although a snapshot covers them. */
    static final long KEPT_BYTES = 16 << 20;

    private static final Logger log = LoggerFactory.getLogger(LogStore.class);
    private static final Duration RESERVE_CHECK = Duration.ofSeconds(5);

    private final Limits limits;
    private final DiskThread thread;
    private final Ballot ballot;
    private final SnapshotFile snapshots;
    private final LogWriter writer;
    private final LogContent content;
    private final boolean replacesDamaged;
    private final SurvivorsFile survivors;
    private Optional<Snapshot> snapshot;
    private long bytesSinceSnapshot;
    private boolean ready;
    private boolean resumable;
    private long refusedBytes;
    private volatile LogFailed failure;
    private volatile boolean reserveComplete;
    private boolean writerClosed;

    /**
     * @param segmentBytes length of a segment file, and the least space for a snapshot
     * @param entriesPerSnapshot a snapshot is due after this many entries
     * @param bytesPerSnapshot or after this many bytes of entries
     * @param entriesKept how many entries before the snapshot stay for nodes that lag a little
     */
    public record Limits(int segmentBytes, int entriesPerSnapshot, long bytesPerSnapshot, int entriesKept) {
        public static final Limits NORMAL = new Limits(4 << 20, 5_000, 2 << 20, 1_000);
    }

    /** One entry: the term it was made in, and what it says. The entry before the first has no body. */
    public record Entry(long term, byte[] body) {}

    private LogStore(
            Limits limits,
            DiskThread thread,
            LogRecovery.Recovered found,
            LogWriter writer,
            SurvivorsFile survivors,
            boolean replacesDamaged) {
        this.replacesDamaged = replacesDamaged;
        this.survivors = survivors;
        this.limits = limits;
        this.thread = thread;
        this.ballot = found.ballot();
        this.snapshots = found.snapshots();
        this.snapshot = found.snapshot();
        this.content = found.content();
        this.resumable = found.resumable();
        this.writer = writer;
    }

    /**
     * Opens the log in this directory, or makes a new one.
     *
     * @throws LogDamaged when something that was once durable is not as it was
     * @throws IOException when the directory cannot be used
     */
    public static LogStore open(Path directory, FileOperations files, Limits limits) throws IOException {
        DiskThread thread = new DiskThread();
        try {
            LogStore store = thread.run(() -> {
                LogRecovery.Recovered found = LogRecovery.recover(directory, files, limits);
                LogWriter writer = new LogWriter(
                        directory, files, found.ballot().disk(), limits.segmentBytes / Sectors.SIZE, found.segments());
                boolean replacesDamaged = !new DamagedLogs(directory).all().isEmpty()
                        || Newcomer.at(directory).isMarked();
                return new LogStore(
                        limits, thread, found, writer, SurvivorsFile.open(directory, files), replacesDamaged);
            });
            store.begin(directory, files);
            if (!store.isEmpty()) {
                Newcomer.at(directory).hasLog();
            }
            return store;
        } catch (IOException | RuntimeException e) {
            thread.close();
            throw e;
        }
    }

    /** Whatever fails here, nothing is still at work in the directory afterwards: another store may be opened there. */
    private void begin(Path directory, FileOperations files) throws IOException {
        try {
            write(() -> {
                writer.adopt();
                writer.dropUpTo(snapshot.map(s -> s.position().index()).orElse(-1L));
            });
            if (!makeReady() && isEmpty()) {
                throw new NoSpaceException(directory, limits.segmentBytes);
            }
            write(this::completeReserve);
            thread.repeat(RESERVE_CHECK, () -> checkReserve(directory, files));
        } catch (IOException | RuntimeException e) {
            try {
                close();
            } catch (LogFailed again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }

    private void completeReserve() throws IOException {
        boolean segments = writer.replenish();
        reserveComplete = snapshots.reserve() && segments;
    }

    /** Runs on the disk's thread. After one failure it waits for free space, which its attempts would use up. */
    private void checkReserve(Path directory, FileOperations files) {
        try {
            if (failure == null
                    && !writerClosed
                    && (reserveComplete || files.usableSpace(directory) > limits.segmentBytes)) {
                completeReserve();
            }
        } catch (IOException e) {
            log.debug("The reserve of the Raft log in {} cannot be completed", directory, e);
            reserveComplete = false;
        }
    }

    /** Whether all the space is reserved that the log needs on a full disk. Never waits. */
    public boolean hasCompleteReserve() {
        return reserveComplete;
    }

    /** Identifies this disk's part of the log: a replaced or emptied disk has another one. */
    public UUID disk() {
        return ballot.disk();
    }

    public synchronized long term() {
        return ballot.term();
    }

    public synchronized byte[] vote() {
        return ballot.vote();
    }

    public synchronized void promise(long term, byte[] vote) {
        write(() -> ballot.save(term, vote));
    }

    /** Index of the entry that admitted this disk, as far as this node has applied it; otherwise 0. */
    public synchronized long admittedAt() {
        return ballot.admittedAt();
    }

    /** Remembers that this disk is admitted; true when that is news. */
    public synchronized boolean admitted(long index) {
        if (index <= ballot.admittedAt()) {
            return false;
        }
        write(() -> ballot.saveAdmission(index));
        return true;
    }

    /** Who votes in place of one list of the log, as most of that are lost for ever. */
    public synchronized Optional<Electorate> survivors() {
        return survivors.list();
    }

    /** From now on, and after a restart, these vote in place of the list that the log has at this position. */
    public synchronized void outlive(Electorate left) {
        write(() -> survivors.save(left));
    }

    /** Index of the first entry there is; one more than the last when there is none. */
    public synchronized long first() {
        return content.base().index() + 1;
    }

    public synchronized long last() {
        return content.last();
    }

    /** Index up to which entries are known to be committed. */
    public synchronized long committed() {
        return content.committed();
    }

    public synchronized void commit(long index) {
        content.commit(index);
    }

    /** An entry, or null when it is not there; of the entry before the first only the term is known. */
    public synchronized Entry get(long index) {
        return content.get(index);
    }

    /** Whether an entry was ever made durable or received here. */
    public synchronized boolean isEmpty() {
        return content.last() == 0;
    }

    /**
     * Whether this log stands in for one that was damaged, or is that of a node which joins: being empty does not mean
     * that nothing was ever written.
     */
    public boolean replacesDamaged() {
        return replacesDamaged;
    }

    /**
     * Makes sure that entries of this size can be appended from this index on.
     *
     * @return false when the file system is full; call again later
     */
    public synchronized boolean reserve(long index, int entries, long bytes) {
        if (!ready && !makeReady()) {
            return false;
        }
        check();
        int size = LogContent.batchSize(entries, bytes);
        Position before = content.position(index - 1);
        if (writer.hasRoom(size, before)) {
            return true;
        }
        try {
            thread.run(() -> {
                writer.reserve(size, before);
                return null;
            });
            refusedBytes = 0;
            return true;
        } catch (NoSpaceException e) {
            refusedBytes = Math.max(refusedBytes, bytes);
            return false;
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** Whether what was refused fits now. With room for only a smaller entry, the node would rejoin and fail again. */
    public synchronized boolean hasSpace() {
        return reserve(last() + 1, 1, Math.max(1, refusedBytes));
    }

    /**
     * Puts entries into the log from this index on, in place of what stands there. They are on disk when this returns.
     * Room must have been {@link #reserve reserved}.
     */
    public synchronized void append(long index, List<Entry> entries) {
        if (index <= content.committed() || index > content.last() + 1) {
            throw new IllegalStateException("entries from " + index + " cannot be appended to a Raft log that ends at "
                    + content.last() + " and is committed up to " + content.committed());
        }
        byte[] batch = LogContent.batch(content.committed(), index, entries);
        write(() -> {
            writer.reserve(batch.length, content.position(index - 1));
            writer.append(batch);
        });
        content.put(index, entries);
        bytesSinceSnapshot += batch.length;
    }

    /** Forgets entries from this index on, in memory; on disk they are replaced by the next ones. */
    public synchronized void truncateFrom(long index) {
        content.truncateFrom(index);
    }

    public synchronized Optional<Snapshot> snapshot() {
        return snapshot;
    }

    /** Whether enough was appended since the last snapshot. */
    public synchronized boolean snapshotIsDue() {
        long since =
                content.committed() - snapshot.map(s -> s.position().index()).orElse(0L);
        return since > 0
                && (since >= limits.entriesPerSnapshot
                        || bytesSinceSnapshot >= limits.bytesPerSnapshot
                        || writer.needsSnapshotAt(content.committed()));
    }

    /**
     * Keeps a snapshot of the own state up to a committed entry and drops the entries before it.
     *
     * @return false when the file system is full; everything is as before then
     */
    public synchronized boolean keepSnapshot(Snapshot next) {
        if (!save(next)) {
            return false;
        }
        content.dropUpTo(next.position().index() - limits.entriesKept);
        content.limitUpTo(next.position().index(), KEPT_BYTES);
        bytesSinceSnapshot = 0;
        long droppable = next.position().index();
        write(() -> writer.dropUpTo(droppable));
        return true;
    }

    /**
     * Replaces everything by a snapshot that another node sent.
     *
     * @return false when the file system is full; everything is as before then
     */
    public synchronized boolean installSnapshot(Snapshot next) {
        if (!ready && !makeReady()) {
            return false;
        }
        if (!save(next)) {
            return false;
        }
        content.startAt(next.position());
        resumable = false;
        bytesSinceSnapshot = 0;
        // When this finds no space, the next reservation tries again.
        makeReady();
        return true;
    }

    private boolean save(Snapshot next) {
        check();
        try {
            thread.run(() -> {
                snapshots.save(next, ballot.disk());
                return null;
            });
        } catch (NoSpaceException e) {
            return false;
        } catch (IOException e) {
            throw fail(e);
        }
        snapshot = Optional.of(next);
        return true;
    }

    /** Opens a segment for appending: the last one, or an empty one if there is none or a snapshot has replaced it. */
    private synchronized boolean makeReady() {
        check();
        ready = false;
        try {
            thread.run(() -> {
                if (resumable) {
                    writer.resume();
                } else {
                    writer.beginAfter(content.base());
                }
                return null;
            });
            ready = true;
            return true;
        } catch (NoSpaceException e) {
            return false;
        } catch (IOException e) {
            throw fail(e);
        }
    }

    private interface Writing {
        void run() throws IOException;
    }

    private void write(Writing work) {
        check();
        try {
            thread.run(() -> {
                work.run();
                return null;
            });
        } catch (IOException e) {
            throw fail(e);
        }
    }

    private void check() {
        if (failure != null) {
            throw failure;
        }
    }

    private LogFailed fail(IOException e) {
        failure = new LogFailed(
                "writing the Raft log failed (" + e
                        + "). This node stops participating, because it is unknown what reached the disk; check the"
                        + " disk and restart the node",
                e);
        return failure;
    }

    @Override
    public synchronized void close() {
        try {
            thread.run(() -> {
                writerClosed = true;
                writer.close();
                ballot.close();
                return null;
            });
        } catch (IOException e) {
            throw fail(e);
        } finally {
            thread.close();
            failure = new LogFailed("the Raft log is closed", null);
        }
    }
}
