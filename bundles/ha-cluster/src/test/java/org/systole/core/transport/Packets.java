package org.systole.core.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.protocols.TpHeader;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.Util;

/** Packets as JGroups writes them, and damaged copies. */
public final class Packets {
    private Packets() {}

    interface Content {
        void writeTo(ByteArrayDataOutputStream out) throws IOException;
    }

    static byte[] bytes(Content content) {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream(64);
        try {
            content.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Arrays.copyOf(out.buffer(), out.position());
    }

    static Message message(Address destination, byte[] payload) {
        return new BytesMessage(destination, payload).setSrc(member()).putHeader((short) 1, new TpHeader("systole"));
    }

    static Address member() {
        return new ExtendedUUID(1, 2).put("name", new byte[200]);
    }

    static byte[] single(Message message) {
        return bytes(out -> Util.writeMessage(message, out, message.getDest() == null));
    }

    /** Truncated, extended, with a huge length somewhere, with one changed byte, or random. */
    public static byte[] damaged(byte[] packet, Random random) {
        byte[] copy = packet.clone();
        switch (random.nextInt(5)) {
            case 0 -> copy = Arrays.copyOf(packet, 1 + random.nextInt(packet.length - 1));
            case 1 -> copy = Arrays.copyOf(packet, packet.length + 1 + random.nextInt(2000));
            case 2 ->
                ByteBuffer.wrap(copy)
                        .putInt(random.nextInt(copy.length - 3), random.nextBoolean() ? Integer.MAX_VALUE : -2);
            case 3 -> copy[random.nextInt(copy.length)] = (byte) random.nextInt();
            default -> random.nextBytes(copy);
        }
        return copy;
    }
}
