package org.systole.core.heartbeat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;

/**
 * What a node says on one network several times a second. On the wire: a version, then texts with their length in one
 * byte, numbers of two bytes. What later versions add comes at the end, and is not read by earlier ones.
 *
 * @param from who says it
 * @param home its primary address, by which the group communication knows it
 * @param others what it knows of the others
 * @param calls whether it asks all to speak to all; a node that sends version 1 always does
 */
public record Beat(NodeId from, String home, SortedMap<NodeId, Heard> others, boolean calls) {
    /** Stands for every age above it. */
    static final int LONG_AGO = 0xffff;

    private static final byte FIRST_VERSION = 1;
    private static final byte VERSION = 2;
    private static final int LONGEST_TEXT = 255;
    private static final int MOST_OTHERS = 1000;

    public Beat {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /**
     * What the sender knows of another node.
     *
     * @param age milliseconds since it heard that node on this network, at most {@link #LONG_AGO}
     * @param gone whether it holds that node gone for certain
     */
    public record Heard(int age, boolean gone) {
        public Heard {
            age = Math.max(0, Math.min(LONG_AGO, age));
        }
    }

    /** The form on the wire. */
    public byte[] encode() {
        int size = 1 + 2 * (1 + LONGEST_TEXT) + Short.BYTES + 1 + others.size() * (1 + LONGEST_TEXT + Short.BYTES + 1);
        ByteBuffer out = ByteBuffer.allocate(size).put(VERSION);
        put(out, from.value());
        put(out, home);
        out.putShort((short) others.size());
        others.forEach((node, heard) -> {
            put(out, node.value());
            out.putShort((short) heard.age()).put((byte) (heard.gone() ? 1 : 0));
        });
        out.put((byte) (calls ? 1 : 0));
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    private static void put(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > LONGEST_TEXT) {
            throw new IllegalArgumentException("'" + text + "' is too long for a heartbeat");
        }
        out.put((byte) bytes.length).put(bytes);
    }

    /** Reads what {@link #encode} wrote; empty if it is something else. */
    public static Optional<Beat> parse(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.remaining() < 1 || in.get() < FIRST_VERSION) {
            return Optional.empty();
        }
        Optional<String> from = text(in).filter(name -> !name.isBlank());
        Optional<String> home = text(in);
        if (from.isEmpty() || home.isEmpty() || in.remaining() < Short.BYTES) {
            return Optional.empty();
        }
        int count = in.getShort();
        SortedMap<NodeId, Heard> others = new TreeMap<>();
        for (int i = 0; i < count && count <= MOST_OTHERS; i++) {
            Optional<String> node = text(in).filter(name -> !name.isBlank());
            if (node.isEmpty() || in.remaining() <= Short.BYTES) {
                return Optional.empty();
            }
            others.put(new NodeId(node.get()), new Heard(in.getShort() & LONG_AGO, in.get() != 0));
        }
        boolean first = bytes[0] == FIRST_VERSION;
        return count < 0 || count > MOST_OTHERS || !first && !in.hasRemaining()
                ? Optional.empty()
                : Optional.of(new Beat(new NodeId(from.get()), home.get(), others, first || in.get() != 0));
    }

    private static Optional<String> text(ByteBuffer in) {
        int length = in.hasRemaining() ? in.get() & LONGEST_TEXT : 0;
        if (length > in.remaining()) {
            return Optional.empty();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return Optional.of(new String(bytes, StandardCharsets.UTF_8));
    }
}
