package org.systole.core.transport;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.Version;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.util.ExtendedUUID;

/**
 * Walks over the unencrypted framing of wire format 1. It accepts only what a node sends, and creates
 * no object whose type or size the sender chooses. JGroups' own parser does both, so it must not see these bytes first.
 */
final class PacketFraming {
    private static final int HAS_DESTINATION = 1;
    private static final int HAS_SOURCE = 2;
    private static final byte OTHER_ADDRESS = 0;
    private static final int UUID_BYTES = 16;
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final short MEMBER_ADDRESS = ClassConfigurator.getMagicNumber(ExtendedUUID.class);
    private static final short TRANSPORT_HEADER = ClassConfigurator.getMagicNumber(TpHeader.class);

    private final ByteBuffer in;

    private PacketFraming(byte[] data, int offset, int length) {
        in = ByteBuffer.wrap(data, offset, length);
    }

    /** The encrypted messages of a packet, as views of its array; none if the packet is malformed. */
    static List<ByteBuffer> payloads(byte[] data, int offset, int length) {
        try {
            return new PacketFraming(data, offset, length).packet();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Finds the last encrypted message by its length prefix and magic bytes, without reading the framing. */
    static Optional<ByteBuffer> lastPayload(byte[] packet) {
        ByteBuffer in = ByteBuffer.wrap(packet);
        for (int start = Integer.BYTES; start < packet.length; start++) {
            int length = packet.length - start;
            if (in.getInt(start - Integer.BYTES) == length && WireFormat.LEGACY.matches(packet, start, length)) {
                return Optional.of(in.slice(start, length));
            }
        }
        return Optional.empty();
    }

    private List<ByteBuffer> packet() {
        require(Version.isBinaryCompatible(in.getShort()));
        int messages = 1;
        if ((in.get() & TP.LIST) != 0) {
            skipAddress();
            skipAddress();
            skip(in.getShort()); // the cluster's name
            messages = in.getInt();
        }
        List<ByteBuffer> payloads = new ArrayList<>();
        while (payloads.size() < messages) {
            payloads.add(message());
        }
        require(!in.hasRemaining());
        return payloads;
    }

    private ByteBuffer message() {
        require(in.getShort() == Message.BYTES_MSG);
        if (skipToHeader()) {
            skip(in.getShort()); // the cluster's name
            require(in.get() == 0);
        }
        int length = in.getInt();
        skip(length);
        return in.slice(in.position() - length, length);
    }

    /** Returns false if the message has no header. */
    private boolean skipToHeader() {
        int present = in.get();
        skip(Short.BYTES); // flags
        if ((present & HAS_DESTINATION) != 0) {
            skipAddress();
        }
        if ((present & HAS_SOURCE) != 0) {
            skipAddress();
        }
        int headers = in.getShort();
        if (headers != 0) {
            skip(Short.BYTES); // the protocol's ID
            require(headers == 1 && in.getShort() == TRANSPORT_HEADER);
        }
        return headers != 0;
    }

    private void skipAddress() {
        byte type = in.get();
        switch (type) {
            case Address.UUID_ADDR -> skip(UUID_BYTES);
            case Address.IP_ADDR -> {
                int length = in.get();
                require(length == IPV4_BYTES || length == IPV6_BYTES);
                int scope = length == IPV6_BYTES ? Integer.BYTES : 0;
                skip(length + scope + Short.BYTES);
            }
            case OTHER_ADDRESS -> {
                require(in.getShort() == MEMBER_ADDRESS);
                skip(UUID_BYTES);
                require(in.get() == 0); // no flags
                for (int keysAndValues = 2 * Byte.toUnsignedInt(in.get()); keysAndValues > 0; keysAndValues--) {
                    skip(Byte.toUnsignedInt(in.get()));
                }
            }
            default -> require(type == Address.NULL);
        }
    }

    private void skip(int bytes) {
        require(bytes >= 0 && bytes <= in.remaining());
        in.position(in.position() + bytes);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("malformed packet");
        }
    }
}
