package org.systole.support;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** How large each kind of input may be. Nothing beyond a limit is read into memory. */
public enum InputLimit {
    /** A key, a token, a password, or a list of keys. */
    SECRET(64 << 10),
    /** A settings file of a node, of a plug-in or of another product. */
    SETTINGS(1 << 20),
    CONFIGURATION(16 << 20),
    /** The content of a compressed scheduler input that a node has stored, which can exceed its configuration. */
    STORED_PLAN(64 << 20);

    private final int bytes;

    InputLimit(int bytes) {
        this.bytes = bytes;
    }

    public byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        }
    }

    public byte[] read(String name, InputStream in) throws IOException {
        return check(name, in.readNBytes(bytes + 1));
    }

    /** Does not wait for the end of the input, so that a person can type the line. */
    public byte[] readLine(String name, InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n' && line.size() <= bytes; next = in.read()) {
            line.write(next);
        }
        return check(name, line.toByteArray());
    }

    /** Returns the content if it is within the limit. */
    public byte[] check(String name, byte[] content) throws IOException {
        if (content.length > bytes) {
            throw new IOException(name + " exceeds the limit of "
                    + (bytes < 1 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB") + "; is it the right file?");
        }
        return content;
    }
}
