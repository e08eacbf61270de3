package org.systole.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Replaces a file by writing a temporary file and renaming it, so that readers see either the old or the new content.
 *
 * <p>The caller names the temporary file, which must be on the same file system and have only one writer at a time. A
 * failed write may leave it behind; the next write replaces it. The owner and mode of the old file are not kept.
 */
public final class AtomicFile {
    /** What has reached the disk when a write returns. */
    public enum Durability {
        /** Nothing. After a power failure the file may be old, new or incomplete. */
        NONE,
        /** The content, through {@code O_DSYNC}. After a power failure the file is old or new. */
        DATA,
        /** The content and metadata, through {@code fsync}. Unlike {@link #DATA}, it fails on an interrupted thread. */
        FILE,
        /** As {@link #FILE}, and also the rename. After a power failure the file is new. */
        FILE_AND_DIRECTORY
    }

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private AtomicFile() {}

    /** Replaces the file. The umask determines its mode. */
    public static void write(Path file, Path temporary, byte[] content, Durability durability) throws IOException {
        switch (durability) {
            case NONE -> Files.write(temporary, content);
            case DATA -> Files.write(temporary, content, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
            case FILE, FILE_AND_DIRECTORY -> writeAndSync(temporary, content, Set.of(CREATE, TRUNCATE_EXISTING, WRITE));
        }
        rename(temporary, file, durability);
    }

    /** Replaces the file with one that only its owner can read and write. The temporary file has that mode too. */
    public static void writeOwnerOnly(Path file, Path temporary, byte[] content, Durability durability)
            throws IOException {
        // A leftover file would keep its mode.
        Files.deleteIfExists(temporary);
        switch (durability) {
            case NONE -> Files.write(Files.createFile(temporary, OWNER_ONLY), content, WRITE);
            case DATA -> Files.write(Files.createFile(temporary, OWNER_ONLY), content, WRITE, DSYNC);
            case FILE, FILE_AND_DIRECTORY -> writeAndSync(temporary, content, Set.of(CREATE_NEW, WRITE), OWNER_ONLY);
        }
        rename(temporary, file, durability);
    }

    /** Writes the content of a new file, and leaves the channel open. */
    public interface Content {
        void writeTo(FileChannel channel) throws IOException;
    }

    /** As {@link #writeOwnerOnly} with {@link Durability#FILE_AND_DIRECTORY}, for content that is not in memory. */
    public static void streamOwnerOnly(Path file, Path temporary, Content content) throws IOException {
        Files.deleteIfExists(temporary);
        try (FileChannel out = FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), OWNER_ONLY)) {
            content.writeTo(out);
            out.force(true);
        }
        rename(temporary, file, Durability.FILE_AND_DIRECTORY);
    }

    private static void writeAndSync(Path file, byte[] content, Set<OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        try (FileChannel out = FileChannel.open(file, options, attributes)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
            out.force(true);
        }
    }

    private static void rename(Path temporary, Path file, Durability durability) throws IOException {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        if (durability == Durability.FILE_AND_DIRECTORY) {
            try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent(), READ)) {
                directory.force(true);
            }
        }
    }
}
