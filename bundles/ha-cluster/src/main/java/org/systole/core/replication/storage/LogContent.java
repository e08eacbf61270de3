package org.systole.core.replication.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.LogStore.Entry;

/** The entries in memory: those after the base, and up to where they are known to be committed. */
public final class LogContent {
    private static final int BATCH_HEADER = Long.BYTES * 2 + Integer.BYTES;
    private static final int ENTRY_HEADER = Long.BYTES + Integer.BYTES;

    private Position base;
    private final List<Entry> entries = new ArrayList<>();
    private long committed;

    LogContent(Position base) {
        this.base = base;
        this.committed = base.index();
    }

    /** The entry before the first one here. */
    Position base() {
        return base;
    }

    public long last() {
        return base.index() + entries.size();
    }

    long committed() {
        return committed;
    }

    void commit(long index) {
        committed = Math.max(committed, Math.min(index, last()));
    }

    public Entry get(long index) {
        if (index == base.index()) {
            return index == 0 ? null : new Entry(base.term(), null);
        }
        return index < base.index() || index > last() ? null : entries.get((int) (index - base.index() - 1));
    }

    /** Position of an entry that is there, or of the base. */
    Position position(long index) {
        return index == base.index() ? base : new Position(get(index).term(), index);
    }

    void put(long index, List<Entry> added) {
        truncateFrom(index);
        entries.addAll(added);
    }

    void truncateFrom(long index) {
        if (index <= last()) {
            entries.subList((int) (index - base.index() - 1), entries.size()).clear();
        }
    }

    /** Drops the oldest entries, this one included. */
    void dropUpTo(long index) {
        if (index > base.index()) {
            Position next = position(index);
            entries.subList(0, (int) (index - base.index())).clear();
            base = next;
        }
    }

    /** Of the entries up to this one, keeps only the newest that fit into so many bytes. */
    void limitUpTo(long index, long bytes) {
        long left = bytes;
        for (long at = index; at > base.index(); at--) {
            left -= get(at).body().length;
            if (left < 0) {
                dropUpTo(at);
            }
        }
    }

    /** Everything up to here is in a snapshot; there are no entries. */
    void startAt(Position position) {
        entries.clear();
        base = position;
        committed = position.index();
    }

    /** There are no entries before this one, and none after it yet; what is committed stays so. */
    void beginAfter(Position position) {
        entries.clear();
        base = position;
    }

    static int batchSize(int count, long bytes) {
        return Math.toIntExact(BATCH_HEADER + (long) count * ENTRY_HEADER + bytes);
    }

    static byte[] batch(long committed, long index, List<Entry> entries) {
        long bytes = entries.stream().mapToLong(entry -> entry.body().length).sum();
        ByteBuffer batch = ByteBuffer.allocate(batchSize(entries.size(), bytes));
        batch.putLong(committed).putLong(index).putInt(entries.size());
        entries.forEach(
                entry -> batch.putLong(entry.term()).putInt(entry.body().length).put(entry.body()));
        return batch.array();
    }

    /** Applies a batch read from disk; false when it does not fit what was read before. */
    boolean replay(byte[] bytes) {
        ByteBuffer batch = ByteBuffer.wrap(bytes);
        long known = batch.getLong();
        long index = batch.getLong();
        if (index <= base.index() || index > last() + 1) {
            return false;
        }
        List<Entry> read = new ArrayList<>();
        for (int count = batch.getInt(); count > 0; count--) {
            long term = batch.getLong();
            byte[] body = new byte[batch.getInt()];
            batch.get(body);
            read.add(new Entry(term, body));
        }
        put(index, read);
        committed = Math.max(committed, known);
        return true;
    }
}
