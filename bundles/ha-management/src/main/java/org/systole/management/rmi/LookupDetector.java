package org.systole.management.rmi;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Passes a client's bytes on unchanged, and reports each registry lookup before RMI has read it. The JDK's registry
 * cannot be extended, so this is the only way to bind a name on demand.
 */
final class LookupDetector extends InputStream {
    /** The start of a lookup in the RMI wire protocol. Its first byte does not occur in it again. */
    private static final byte[] CALL = HexFormat.of()
            .parseHex(
                    "50" // call
                            + "aced0005" // serialization stream
                            + "7722" // 34 bytes of block data:
                            + "00".repeat(22) // the registry's object id,
                            + "00000002" // the operation lookup,
                            + "44154dc9d4e63bdf" // and the hash of the Registry interface
                            + "74"); // a string follows

    /** Is called on the connection's thread. */
    interface Listener {
        void lookedUp(String name) throws IOException;
    }

    private final InputStream in;
    private final Listener listener;
    private final ByteArrayOutputStream name = new ByteArrayOutputStream();

    /** How many bytes of the call, including the two of the name's length, have been seen. */
    private int matched;

    private int length;

    LookupDetector(InputStream in, Listener listener) {
        this.in = in;
        this.listener = listener;
    }

    @Override
    public int read() throws IOException {
        int next = in.read();
        if (next >= 0) {
            see((byte) next);
        }
        return next;
    }

    @Override
    public int read(byte[] buffer, int offset, int size) throws IOException {
        int count = in.read(buffer, offset, size);
        for (int i = 0; i < count; i++) {
            see(buffer[offset + i]);
        }
        return count;
    }

    private void see(byte next) throws IOException {
        if (matched < CALL.length) {
            matched = next == CALL[matched] ? matched + 1 : next == CALL[0] ? 1 : 0;
            return;
        }
        if (matched < CALL.length + 2) {
            length = (length << 8) | Byte.toUnsignedInt(next);
            matched++;
        } else {
            name.write(next);
        }
        if (matched == CALL.length + 2 && name.size() == length) {
            String text = name.toString(StandardCharsets.UTF_8);
            name.reset();
            matched = 0;
            length = 0;
            listener.lookedUp(text);
        }
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
