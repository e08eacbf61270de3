package org.systole.core.transport;

import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;

/**
 * Finds out whether a network passes packets as large as its devices say. Every two seconds one heartbeat is as large,
 * and all heartbeats say how many of these there were. Each ends with a mark, that count, the size, and flags. Pure.
 */
final class PacketSizes {
    private static final int MARK = 0x53697a65;
    private static final int TRAILER = 3 * Integer.BYTES + 1;
    private static final byte LARGE = 1;
    private static final long EVERY_MILLIS = 2000;
    private static final long SILENT_MILLIS = 6000;
    private static final int MOST_MISSED = 2;

    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    private int sent;
    private long next;

    /** @param arrived the count of the last large one that came, or the first count heard */
    private record Peer(int arrived, int count, int size, long heard) {
        boolean losesLargeOnes() {
            return count - arrived > MOST_MISSED;
        }
    }

    /**
     * Completes a heartbeat.
     *
     * @param packet how large a packet the device passes
     * @param room how many bytes of heartbeat fill it
     */
    byte[] complete(byte[] beat, int packet, int room, long now) {
        boolean large = now >= next && room >= beat.length + TRAILER;
        if (large) {
            next = now + EVERY_MILLIS;
            sent++;
        }
        byte[] whole = new byte[large ? room : beat.length + TRAILER];
        byte flags = large ? LARGE : 0;
        ByteBuffer.wrap(whole)
                .put(beat)
                .position(whole.length - TRAILER)
                .putInt(MARK)
                .putInt(sent)
                .putInt(packet)
                .put(flags);
        return whole;
    }

    void heard(NodeId from, byte[] beat, long now) {
        if (beat.length < TRAILER) {
            return;
        }
        ByteBuffer trailer = ByteBuffer.wrap(beat, beat.length - TRAILER, TRAILER);
        if (trailer.getInt() != MARK) {
            return;
        }
        int count = trailer.getInt();
        int size = trailer.getInt();
        byte flags = trailer.get();
        Peer before = peers.get(from);
        // Where the count leaps, the small ones between two large ones were lost as well.
        boolean anew = before == null
                || count < before.count()
                || count > before.count() + 1
                || now - before.heard() > SILENT_MILLIS;
        int arrived = anew || (flags & LARGE) != 0 ? count : before.arrived();
        peers.put(from, new Peer(arrived, count, size, now));
    }

    /** These do not speak to this node for a while, so their large packets are not missed. */
    void forget(Predicate<NodeId> resting) {
        peers.keySet().removeIf(resting);
    }

    /** Whose large packets do not come, and how large they are. */
    SortedMap<NodeId, Integer> lost(long now) {
        SortedMap<NodeId, Integer> lost = new TreeMap<>();
        peers.forEach((node, peer) -> {
            if (peer.losesLargeOnes() && now - peer.heard() <= SILENT_MILLIS) {
                lost.put(node, peer.size());
            }
        });
        return lost;
    }
}
