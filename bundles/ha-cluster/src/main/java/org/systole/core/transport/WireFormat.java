package org.systole.core.transport;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** How packets between the nodes are encrypted. {@link FormatNegotiation} chooses between the two. */
enum WireFormat {
    /** Format 1, of all earlier releases: encrypted messages in unencrypted framing, over TCP with {@code ucast}. */
    LEGACY("SY\1", 0),
    /** Format 2: encrypted datagrams. Earlier releases take them for invalid slices, and drop them silently. */
    CURRENT("SY\2\0\0\0\2\0\0", LifeKey.NONCE_BYTES);

    private final String magic;
    private final int nonceBytes;

    WireFormat(String magic, int nonceBytes) {
        this.magic = magic;
        this.nonceBytes = nonceBytes;
    }

    /** The first bytes of an encrypted message. */
    byte[] magic() {
        return magic.getBytes(StandardCharsets.US_ASCII);
    }

    /** How many bytes of the nonce are transmitted. */
    int nonceBytes() {
        return nonceBytes;
    }

    boolean matches(byte[] data, int offset, int length) {
        return length >= magic.length()
                && Arrays.equals(data, offset, offset + magic.length(), magic(), 0, magic.length());
    }
}
