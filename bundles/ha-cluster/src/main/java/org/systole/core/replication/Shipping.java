package org.systole.core.replication;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.raft.util.CommitTable;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.SnapshotFile;

/**
 * What each follower is sent next: entries it lacks, a snapshot when they are gone, or how far is committed; and none
 * of it again before it can have been answered. Not safe for several threads: the engine holds its lock.
 */
final class Shipping {
    private static final long RESEND_AFTER_NANOS = 150_000_000L;
    /** The pause doubles each time up to this: what a busy follower is sent once more makes it busier still. */
    private static final long LONGEST_PAUSE_NANOS = 5_000_000_000L;

    private static final int MOST_DOUBLINGS = 5;
    private static final long SNAPSHOT_AFTER_NANOS = 2_000_000_000L;

    /** Small enough that a slow follower has received a batch before it requests parts of it again. */
    private static final long MOST_BYTES = 128_000;

    /** From this size on, a needless repetition costs more than a late one. */
    private static final long BULK_BYTES = 32_000;

    /** The time that a follower gets to store and apply a bulk transfer after it has arrived. */
    private static final long BULK_APPLY_NANOS = 2_000_000_000L;

    private final LogStore store;
    private final Wire wire;
    private final Map<Address, Sent> sent = new HashMap<>();
    private final Set<Address> clipped = new HashSet<>();
    private final Map<Address, BulkTransfer> transfers = new HashMap<>();

    /** @param again how often the same was sent before */
    private record Sent(long next, long nanos, int again) {}

    /** The entries that a large message covers, and when it was last known to be in transit. */
    private record BulkTransfer(long first, long last, long nanos) {}

    /** Sends one thing. */
    interface Wire {
        /** Entries up to and including the last. */
        void entries(Address to, long first, long last);

        void snapshot(Address to, SnapshotFile.Snapshot snapshot);

        void committed(Address to);

        /** Whether the transport is still delivering something that was sent to this member. */
        boolean isInTransit(Address to);
    }

    Shipping(LogStore store, Wire wire) {
        this.store = store;
        this.wire = wire;
    }

    void retainAll(Collection<Address> members) {
        sent.keySet().retainAll(members);
        clipped.retainAll(members);
        transfers.keySet().retainAll(members);
    }

    /** Whether there is nothing to send to a member, given the leader's last index and its commit index. */
    static boolean isUpToDate(CommitTable.Entry known, long last, long committed) {
        return known.nextIndex() > last && known.matchIndex() >= last && known.commitIndex() >= committed;
    }

    /** As {@link #send}, but no entries to a member that gets on: new ones went to all, and are on their way to it. */
    void remind(Address member, CommitTable.Entry known, long committed, long now) {
        Sent before = sent.get(member);
        if (before != null && before.next < known.nextIndex() && known.nextIndex() >= store.first()) {
            sent.put(member, new Sent(known.nextIndex(), now, 0));
        } else {
            send(member, known, committed, now);
        }
    }

    /**
     * Sends what a member lacks, unless it was sent a moment ago.
     *
     * @param committed up to where the leader has committed
     * @param now nanoseconds that only grow
     */
    void send(Address member, CommitTable.Entry known, long committed, long now) {
        if (awaitsBulkTransfer(member, known, now)) {
            return;
        }
        Sent before = sent.get(member);
        long pause = known.nextIndex() < store.first() ? SNAPSHOT_AFTER_NANOS : RESEND_AFTER_NANOS;
        boolean same = before != null && before.next == known.nextIndex();
        if (same && now - before.nanos < Math.min(LONGEST_PAUSE_NANOS, pause << before.again)) {
            return;
        }
        sent.put(member, new Sent(known.nextIndex(), now, same ? Math.min(MOST_DOUBLINGS, before.again + 1) : 0));
        long last = store.last();
        if (known.nextIndex() < store.first()) {
            SnapshotFile.Snapshot snapshot = store.snapshot().orElseThrow();
            transfers.put(member, new BulkTransfer(0, snapshot.position().index(), now));
            wire.snapshot(member, snapshot);
        } else if (last >= known.nextIndex()) {
            entries(member, known.nextIndex(), known.sendSingleMessage() ? known.nextIndex() : last, now);
        } else if (last > known.matchIndex() && last >= store.first()) {
            entries(member, last, last, now);
        } else if (committed > known.commitIndex()) {
            wire.committed(member);
        }
    }

    /** Whether the member may still be receiving or applying a bulk transfer that it has not answered. */
    private boolean awaitsBulkTransfer(Address member, CommitTable.Entry known, long now) {
        BulkTransfer transfer = transfers.get(member);
        if (transfer != null && transfer.first <= known.nextIndex() && known.matchIndex() < transfer.last) {
            if (wire.isInTransit(member)) {
                transfers.put(member, new BulkTransfer(transfer.first, transfer.last, now));
                return true;
            }
            if (now - transfer.nanos < BULK_APPLY_NANOS) {
                return true;
            }
        }
        transfers.remove(member);
        return false;
    }

    /** Sends one batch; the answer brings the rest. */
    private void entries(Address member, long from, long to, long now) {
        long bytes = store.get(from).body().length;
        long until = from;
        while (until < to && bytes < MOST_BYTES) {
            until++;
            bytes += store.get(until).body().length;
        }
        if (bytes >= BULK_BYTES) {
            transfers.put(member, new BulkTransfer(from, until, now));
        }
        if (until < to) {
            clipped.add(member);
        } else {
            clipped.remove(member);
        }
        wire.entries(member, from, until);
    }

    /** Whether the last message left something out that is to follow on its answer. */
    boolean wasClipped(Address member) {
        return clipped.contains(member);
    }
}
