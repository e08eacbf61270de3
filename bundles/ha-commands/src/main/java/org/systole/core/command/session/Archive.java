package org.systole.core.command.session;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Files in one, as {@code tar} reads them (POSIX ustar). */
public final class Archive {
    private static final int BLOCK = 512;

    /** Bytes of a name; the folders before it have a field of their own. */
    private static final int NAME = 100;

    private final OutputStream out;
    private final long seconds;

    /** @param seconds the time that all files have, since the epoch */
    public Archive(long seconds) {
        this(seconds, new ByteArrayOutputStream());
    }

    /** Written as it comes; {@link #end} has to be called in the end. */
    public Archive(long seconds, OutputStream out) {
        this.seconds = seconds;
        this.out = out;
    }

    private void write(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the mark by which readers know that it is whole. */
    public void end() {
        write(new byte[2 * BLOCK]);
    }

    /** Adds a directory, which has to come before what is in it. */
    public void folder(String path) {
        header(path + "/", 0, seconds, '5', "0000700");
    }

    /** Adds a file with a time of its own. */
    public void add(String path, byte[] content, long at) {
        header(path, content.length, at, '0', "0000600");
        write(content);
        write(new byte[(BLOCK - content.length % BLOCK) % BLOCK]);
    }

    private void header(String path, int length, long at, char kind, String mode) {
        byte[] header = new byte[BLOCK];
        int folder = path.getBytes(StandardCharsets.UTF_8).length > NAME ? path.indexOf('/', path.length() - NAME) : -1;
        put(header, 0, path.substring(folder + 1));
        put(header, 345, path.substring(0, Math.max(0, folder)));
        put(header, 100, mode);
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        put(header, 124, "%011o".formatted(length));
        put(header, 136, "%011o".formatted(at));
        put(header, 148, "        ");
        header[156] = (byte) kind;
        put(header, 257, "ustar\0" + "00");
        int sum = 0;
        for (byte b : header) {
            sum += b & 0xff;
        }
        put(header, 148, "%06o\0 ".formatted(sum));
        write(header);
    }

    /** Adds a text. */
    public void add(String path, String content) {
        add(path, content.getBytes(StandardCharsets.UTF_8), seconds);
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (offset == 0 && (bytes.length > NAME || bytes.length == 0) || offset == 345 && bytes.length > 155) {
            throw new IllegalArgumentException(text + " is too long for a path in an archive; use a shorter name");
        }
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    /** All of it, where it was not written elsewhere. */
    public byte[] content() {
        end();
        return ((ByteArrayOutputStream) out).toByteArray();
    }
}
