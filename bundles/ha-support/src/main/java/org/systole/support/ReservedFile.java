package org.systole.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A file that is replaced atomically and durably without a new block or inode, and so also on a full disk.
 *
 * <p>The new content overwrites {@code NAME.spare}, and then the two files exchange their names. Nothing is freed that
 * another process could take. Both files are padded to at least twice the length of the content, and grow with it while
 * there is space. {@code NAME.spare2} takes the place of a file that is missing or too short. During the exchange, the
 * old content is in {@code NAME.previous}, so read the file only through this class. Not thread-safe.
 */
public final class ReservedFile {
    /** A spare is allocated again when it is this many times longer than needed. */
    private static final int OVERSIZE = 4;

    private final Path file;
    private final Path spare;
    private final Path secondSpare;
    private final Path previous;
    private final Path directory;
    private final int unit;
    private final Disk disk;
    private boolean namesDurable;

    /** The operations on the file system, which a test can interrupt. */
    public interface Disk {
        /** Writes into a file, which is created if it is missing. The bytes are on disk when this returns. */
        void overwrite(Path file, long position, byte[] bytes) throws IOException;

        /** Renames a file atomically, and replaces the target. */
        void rename(Path from, Path to) throws IOException;

        /** Deletes a file if it exists. */
        void delete(Path file) throws IOException;

        /** Makes renames and deletions in a directory durable. */
        void forceDirectory(Path directory) throws IOException;

        /** The free bytes in the directory's file system. */
        long usableSpace(Path directory) throws IOException;
    }

    /** A file whose space is reserved in multiples of {@code unit} bytes. */
    public ReservedFile(Path file, int unit) {
        this(file, unit, new LocalDisk());
    }

    /** The same on the given disk. */
    public ReservedFile(Path file, int unit, Disk disk) {
        this.file = file;
        this.spare = Path.of(file + ".spare");
        this.secondSpare = Path.of(file + ".spare2");
        this.previous = Path.of(file + ".previous");
        this.directory = file.toAbsolutePath().getParent();
        this.unit = unit;
        this.disk = disk;
    }

    /** The content with its padding, or empty if the file has never been written. */
    public Optional<byte[]> read() throws IOException {
        settle();
        return Files.notExists(file) ? Optional.empty() : Optional.of(Files.readAllBytes(file));
    }

    /** The text without the white space at its end. */
    public Optional<String> readText() throws IOException {
        return read().map(bytes -> new String(bytes, StandardCharsets.UTF_8).stripTrailing());
    }

    /** Replaces the content by this text, followed by a line of spaces. */
    public void writeText(String text) throws IOException {
        byte[] bytes = (text.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8);
        write(bytes.length, size -> {
            byte[] padded = Arrays.copyOf(bytes, size);
            Arrays.fill(padded, bytes.length, size, (byte) ' ');
            padded[size - 1] = '\n';
            return padded;
        });
    }

    /**
     * Replaces the content. It is on disk when this returns.
     *
     * @param length the length without padding
     * @param padded returns the content, padded to the given length
     * @throws NoSpaceException if it does not fit; the old content stays
     */
    public void write(int length, IntFunction<byte[]> padded) throws IOException {
        settle();
        grow(spare, capacity(length));
        long size = size(spare);
        if (size < length || !overwrite(spare, 0, padded.apply(Math.toIntExact(size)))) {
            throw new NoSpaceException(file, length);
        }
        if (Files.exists(file)) {
            rename(file, previous);
        }
        rename(spare, file);
        settle();
        forceNames();
        reserve(length);
    }

    /** Reserves space for any number of writes of up to twice this length. Returns whether all of it was available. */
    public boolean reserve(int length) throws IOException {
        settle();
        long capacity = capacity(length);
        if (size(spare) > OVERSIZE * capacity && disk.usableSpace(directory) > size(spare)) {
            disk.delete(spare);
        }
        if (!grow(spare, capacity)) {
            return false;
        }
        if (size(file) < capacity) {
            return grow(secondSpare, capacity);
        }
        if (Files.exists(secondSpare)) {
            disk.delete(secondSpare);
        }
        return true;
    }

    /** Undoes or completes an exchange, and makes the longest unused file the spare. */
    private void settle() throws IOException {
        if (Files.exists(previous) && Files.notExists(file)) {
            rename(previous, file);
        }
        for (Path unused : List.of(previous, secondSpare)) {
            if (size(unused) > size(spare)) {
                rename(unused, spare);
            }
        }
        if (Files.exists(previous)) {
            disk.delete(previous);
        }
    }

    private long capacity(int length) {
        return Math.max(1, (2L * length + unit - 1) / unit) * unit;
    }

    /** Keeps the part that fits. */
    private boolean grow(Path slot, long capacity) throws IOException {
        long size = Math.max(0, size(slot));
        if (size >= capacity) {
            return true;
        }
        boolean grown = overwrite(slot, size, new byte[Math.toIntExact(capacity - size)]);
        if (grown && size == 0) {
            disk.forceDirectory(directory); // or a power failure takes the new file's space away
        }
        return grown;
    }

    /** Returns false if there is no space. */
    private boolean overwrite(Path slot, long position, byte[] bytes) throws IOException {
        // Until the last exchange is on disk, a power failure can give the spare the file's name again.
        forceNames();
        try {
            disk.overwrite(slot, position, bytes);
            return true;
        } catch (IOException e) {
            if (DiskSpace.explains(e, disk.usableSpace(directory))) {
                return false;
            }
            throw e;
        }
    }

    private void rename(Path from, Path to) throws IOException {
        namesDurable = false;
        disk.rename(from, to);
    }

    private void forceNames() throws IOException {
        if (!namesDurable) {
            disk.forceDirectory(directory);
            namesDurable = true;
        }
    }

    /** Negative for a missing file. */
    private static long size(Path path) throws IOException {
        try {
            return Files.size(path);
        } catch (NoSuchFileException e) {
            return -1;
        }
    }
}
