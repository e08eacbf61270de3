package org.systole.core.transport;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;

/**
 * Converts between plain JGroups packets and what goes over the wire. It returns only authenticated bytes; anything
 * else is counted and reported. Thread-safe.
 */
final class PacketCodec {
    /** Fits the smallest MTU of IPv6, so that neither a wrong MTU nor a filter for IP fragments affects a cluster. */
    static final int MAX_DATAGRAM_BYTES = 1200;

    /** No JGroups packet starts with this. An {@code EpochNotice} does, and the probe of a node in wire format 1. */
    private static final byte NOT_FOR_JGROUPS = '?';

    private final SealedBox box;
    private final SealReports reports;
    private final boolean duplicatesExpected;
    private final Slices slices = new Slices();

    PacketCodec(SealedBox box, SealReports reports, boolean duplicatesExpected) {
        this.box = box;
        this.reports = reports;
        this.duplicatesExpected = duplicatesExpected;
    }

    /** Each datagram is encrypted on its own, so nothing is stored before it is authenticated. */
    List<byte[]> encode(byte[] packet, int offset, int length) {
        int capacity = MAX_DATAGRAM_BYTES - box.overhead();
        if (length <= capacity) {
            return List.of(box.seal(packet, offset, length));
        }
        return slices.cut(packet, offset, length, capacity).stream()
                .map(slice -> box.seal(slice, 0, slice.length))
                .toList();
    }

    /** The plain packet that this datagram contains or completes. The last argument sends a datagram to the sender. */
    Optional<byte[]> decode(Address sender, byte[] datagram, Consumer<byte[]> reply) {
        SealedBox.Opened opened = box.open(datagram, 0, datagram.length, reply);
        if (opened instanceof SealedBox.Opened.Refused refused) {
            if (refused.reason() != SealedBox.Reason.REPLAY || !duplicatesExpected) {
                reports.refused(refused, sender::toString, box::keyNumbers);
            }
            return Optional.empty();
        }
        SealedBox.Opened.Message message = (SealedBox.Opened.Message) opened;
        byte[] plain = message.bytes();
        Optional<byte[]> packet = Slices.isSlice(plain, 0, plain.length)
                ? slices.join(message.origin(), plain, 0, plain.length)
                : Optional.of(plain);
        if (packet.filter(bytes -> bytes.length > 0 && bytes[0] == NOT_FOR_JGROUPS)
                .isEmpty()) {
            return packet;
        }
        // A probe reads "? NODE ...". It also arrives where a firewall blocks the heartbeats.
        String[] words = new String(packet.get(), StandardCharsets.UTF_8).split(" ", 3);
        if (words.length == 3 && words[0].length() == 1) {
            reports.refused(
                    new SealedBox.Opened.Refused(words[1], SealedBox.Reason.OLD_FORMAT, 0),
                    sender::toString,
                    box::keyNumbers);
        }
        return Optional.empty();
    }

    /** Counts and reports bytes that are not encrypted. */
    void refuse(Address sender) {
        reports.refused(
                new SealedBox.Opened.Refused("", SealedBox.Reason.NO_KEY, 0), sender::toString, box::keyNumbers);
    }
}
