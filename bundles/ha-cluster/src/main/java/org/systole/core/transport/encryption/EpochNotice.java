package org.systole.core.transport.encryption;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Tells a sender that its epoch is below one that it has used before. The sender then continues above that epoch, so
 * no receiver ever has to accept an older one. A replayed notice is harmless, because an epoch only grows.
 *
 * @param sender identifies the node across its starts, in hexadecimal
 * @param epoch the newest one that the receiver knows of that node
 */
public record EpochNotice(String sender, long epoch) {
    /** Neither a JGroups packet nor a heartbeat starts with this. */
    private static final byte[] MARK = {'?', 0};

    private static final int LENGTH = MARK.length + SealedBox.SENDER + Long.BYTES;

    public byte[] encode() {
        return ByteBuffer.allocate(LENGTH)
                .put(MARK)
                .put(HexFormat.of().parseHex(sender))
                .putLong(epoch)
                .array();
    }

    static Optional<EpochNotice> parse(byte[] plain) {
        if (plain.length != LENGTH || !Arrays.equals(plain, 0, MARK.length, MARK, 0, MARK.length)) {
            return Optional.empty();
        }
        int end = MARK.length + SealedBox.SENDER;
        return Optional.of(new EpochNotice(
                HexFormat.of().formatHex(plain, MARK.length, end),
                ByteBuffer.wrap(plain).getLong(end)));
    }
}
