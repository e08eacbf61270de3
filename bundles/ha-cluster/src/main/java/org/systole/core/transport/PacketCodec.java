package org.systole.core.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.Version;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Util;

/**
 * Converts between plain JGroups packets and what goes over the wire. It returns only authenticated bytes; anything
 * else is counted and reported. Thread-safe.
 */
final class PacketCodec {
    /** Fits the smallest MTU of IPv6, so that neither a wrong MTU nor a filter for IP fragments affects a cluster. */
    static final int MAX_DATAGRAM_BYTES = 1200;

    /** The version and the flags that precede a message in a JGroups packet. */
    private static final int PREFIX_BYTES = 3;

    /** A node that sends format 1 also sends probes in format 2, and gets the replies to those. */
    private static void noReply(byte[] datagram) {}

    private final SealedBox box;
    private final SealReports reports;
    private final BooleanSupplier duplicatesExpected;
    private final Consumer<String> outdatedSenders;
    private final Slices slices = new Slices();

    /** Separate, because these slices are not authenticated. */
    private final Slices legacySlices = new Slices();

    /** The last argument is notified of each message from a release that supports only format 1. */
    PacketCodec(
            SealedBox box, SealReports reports, BooleanSupplier duplicatesExpected, Consumer<String> outdatedSenders) {
        this.box = box;
        this.reports = reports;
        this.duplicatesExpected = duplicatesExpected;
        this.outdatedSenders = outdatedSenders;
    }

    /** The datagrams of format 2. Each is encrypted on its own, so nothing is stored before it is authenticated. */
    List<byte[]> encode(byte[] packet, int offset, int length) {
        int capacity = MAX_DATAGRAM_BYTES - box.overhead(WireFormat.CURRENT);
        if (length <= capacity) {
            return List.of(box.seal(WireFormat.CURRENT, packet, offset, length));
        }
        return slices.cut(packet, offset, length, capacity).stream()
                .map(slice -> box.seal(WireFormat.CURRENT, slice, 0, slice.length))
                .toList();
    }

    /** Converts a packet with a single message to format 1. */
    byte[] encodeLegacy(byte[] packet, int offset, int length) {
        try {
            Message inner = Util.messageFromBuffer(packet, offset + PREFIX_BYTES, length - PREFIX_BYTES);
            byte[] encrypted = box.seal(WireFormat.LEGACY, packet, offset + PREFIX_BYTES, length - PREFIX_BYTES);
            short transport = ClassConfigurator.getProtocolId(TP.class);
            Message outer = new BytesMessage(inner.getDest(), encrypted)
                    .setSrc(inner.getSrc())
                    .setFlag(inner.getFlags(false), false)
                    .clearFlag(Message.Flag.SERIALIZED)
                    .putHeader(transport, new TpHeader(ClusterChannel.CLUSTER));
            ByteArrayDataOutputStream out = new ByteArrayDataOutputStream(outer.size() + TP.MSG_OVERHEAD);
            Util.writeMessage(outer, out, inner.getDest() == null);
            return Arrays.copyOf(out.buffer(), out.position());
        } catch (Exception e) {
            throw new IllegalStateException("cannot convert a message to wire format 1", e);
        }
    }

    /** Splits a packet of format 1 for a network that drops large ones. */
    List<byte[]> splitLegacy(byte[] packet) {
        return packet.length <= Slices.LENGTH ? List.of(packet) : legacySlices.cut(packet, 0, packet.length);
    }

    /** The plain packets that these bytes contain or complete. The last argument sends a datagram to the sender. */
    List<byte[]> decode(Address sender, byte[] data, boolean readsLegacy, Consumer<byte[]> reply) {
        if (WireFormat.CURRENT.matches(data, 0, data.length)) {
            return decrypt(sender, ByteBuffer.wrap(data), reply)
                    .flatMap(message -> join(slices, message.origin(), message.bytes()))
                    .map(List::of)
                    .orElse(List.of());
        }
        if (readsLegacy) {
            return join(legacySlices, sender, data)
                    .map(packet -> decodeLegacy(sender, packet))
                    .orElse(List.of());
        }
        // Decrypted only to recognize a downgraded node or a wrong key.
        PacketFraming.lastPayload(data)
                .ifPresentOrElse(payload -> decrypt(sender, payload, PacketCodec::noReply), () -> refuse(sender));
        return List.of();
    }

    private static Optional<byte[]> join(Slices pending, Object sender, byte[] data) {
        return Slices.isSlice(data, 0, data.length) ? pending.join(sender, data, 0, data.length) : Optional.of(data);
    }

    private List<byte[]> decodeLegacy(Address sender, byte[] packet) {
        List<ByteBuffer> payloads = PacketFraming.payloads(packet, 0, packet.length);
        if (payloads.isEmpty()) {
            refuse(sender);
        }
        return payloads.stream()
                .flatMap(payload -> decrypt(sender, payload, PacketCodec::noReply).stream())
                .map(message -> ByteBuffer.allocate(PREFIX_BYTES + message.bytes().length)
                        .putShort(Version.version)
                        .put((byte) 0)
                        .put(message.bytes())
                        .array())
                .toList();
    }

    private Optional<SealedBox.Opened.Message> decrypt(Address sender, ByteBuffer payload, Consumer<byte[]> reply) {
        SealedBox.Opened opened = box.open(payload.array(), payload.arrayOffset(), payload.remaining(), reply);
        if (opened instanceof SealedBox.Opened.Message message) {
            message.outdatedSender().ifPresent(outdatedSenders);
            return Optional.of(message);
        }
        SealedBox.Opened.Refused refused = (SealedBox.Opened.Refused) opened;
        if (refused.reason() != SealedBox.Reason.REPLAY || !duplicatesExpected.getAsBoolean()) {
            reports.refused(refused, sender::toString, box::keyNumbers);
        }
        return Optional.empty();
    }

    /** Counts and reports bytes that are not encrypted. */
    void refuse(Address sender) {
        reports.refused(
                new SealedBox.Opened.Refused("", SealedBox.Reason.NO_KEY, 0), sender::toString, box::keyNumbers);
    }
}
