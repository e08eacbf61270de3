package org.systole.core.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Cuts a packet that exceeds a datagram, and joins it again. A slice has three bytes of format, the packet's number,
 * the slice's place, how many there are, and content. What is lost is sent again by the protocols above.
 */
final class Slices {
    /** Content of a slice; with all headers it fits the smallest packet that IPv6 demands of a network. */
    static final int LENGTH = 1200;

    /** A version that the transport never has. */
    private static final byte[] FORMAT = {'S', 'Y', 2};

    private static final int HEADER = FORMAT.length + Integer.BYTES + 2;
    private static final int MOST_SLICES = 64;
    private static final int MOST_BEGUN = 128;

    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<Key, Begun> begun = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Begun> eldest) {
            return size() > MOST_BEGUN;
        }
    };

    private record Key(Object sender, int number, int count) {}

    private static final class Begun {
        private final byte[][] parts;
        private int missing;

        Begun(int count) {
            parts = new byte[count][];
            missing = count;
        }
    }

    /** Slices of at most this many bytes, including their header. */
    List<byte[]> cut(byte[] data, int offset, int length, int maxBytes) {
        int content = maxBytes - HEADER;
        int count = (length + content - 1) / content;
        int number = numbers.incrementAndGet();
        List<byte[]> slices = new ArrayList<>();
        for (int place = 0; place < count; place++) {
            int size = Math.min(content, length - place * content);
            slices.add(ByteBuffer.allocate(HEADER + size)
                    .put(FORMAT)
                    .putInt(number)
                    .put((byte) place)
                    .put((byte) count)
                    .put(data, offset + place * content, size)
                    .array());
        }
        return slices;
    }

    static boolean isSlice(byte[] data, int offset, int length) {
        return length > HEADER
                && data[offset] == FORMAT[0]
                && data[offset + 1] == FORMAT[1]
                && data[offset + 2] == FORMAT[2];
    }

    /** Takes a slice; gives the datagram when it is whole. */
    synchronized Optional<byte[]> join(Object sender, byte[] data, int offset, int length) {
        ByteBuffer in = ByteBuffer.wrap(data, offset + FORMAT.length, length - FORMAT.length);
        int number = in.getInt();
        int place = in.get();
        int count = in.get();
        if (count < 1 || count > MOST_SLICES || place < 0 || place >= count || in.remaining() > LENGTH) {
            return Optional.empty();
        }
        Key key = new Key(sender, number, count);
        Begun one = begun.computeIfAbsent(key, k -> new Begun(count));
        if (one.parts[place] == null) {
            one.parts[place] = new byte[in.remaining()];
            in.get(one.parts[place]);
            one.missing--;
        }
        if (one.missing > 0) {
            return Optional.empty();
        }
        begun.remove(key);
        int whole = 0;
        for (byte[] part : one.parts) {
            whole += part.length;
        }
        ByteBuffer out = ByteBuffer.allocate(whole);
        for (byte[] part : one.parts) {
            out.put(part);
        }
        return Optional.of(out.array());
    }
}
