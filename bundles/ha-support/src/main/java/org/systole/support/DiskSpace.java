package org.systole.support;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Determines whether a file system is full, and whether that explains a failure.
 *
 * <p>The file system is asked first. It does not report a lack of inodes, and space may have been freed since the
 * failure, so the error number counts too. Java gives that only as text, in the language of the process. The text of
 * ENOSPC is therefore taken from a write to {@code /dev/full}.
 */
public final class DiskSpace {
    /** File systems refuse writes before their last block is used. */
    private static final long MARGIN_BYTES = 1 << 20;

    private DiskSpace() {}

    /** The free bytes for a path, which need not exist. A file system that reports no size counts as unlimited. */
    public static long usableBytes(Path path) {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing.toFile().getTotalSpace() == 0
                ? Long.MAX_VALUE
                : existing.toFile().getUsableSpace();
    }

    /** Whether the file system has no free blocks. This writes nothing. */
    public static boolean lacksBlocks(Path path) {
        return usableBytes(path) < MARGIN_BYTES;
    }

    /** Whether the directory has no room for even an empty file. This creates and removes one. */
    public static boolean lacksInodes(Path directory) {
        Path probe = directory.resolve(".space-probe");
        try {
            Files.deleteIfExists(probe);
            Files.deleteIfExists(Files.createFile(probe));
            return false;
        } catch (IOException e) {
            return reportsNoSpace(e.getMessage());
        }
    }

    /** Whether the directory lacks blocks or inodes. */
    public static boolean isFull(Path directory) {
        return lacksBlocks(directory) || lacksInodes(directory);
    }

    /** Whether a lack of space explains the failure of a small write below this path. */
    public static boolean explains(IOException failure, Path path) {
        return explains(failure, usableBytes(path));
    }

    /** Whether a lack of space explains a failure, given the bytes that were free right after it. */
    public static boolean explains(IOException failure, long usableBytes) {
        return failure instanceof NoSpaceException
                || usableBytes < MARGIN_BYTES
                || reportsNoSpace(failure.getMessage());
    }

    /** Whether a message, which may be null, contains the error ENOSPC or EDQUOT. */
    public static boolean reportsNoSpace(String message) {
        // A user's quota shows nowhere else, and no device provokes that error.
        return message != null && (message.contains(noSpaceText()) || message.contains("uota exceeded"));
    }

    private static String noSpaceText() {
        String english = "No space left on device";
        Path device = Path.of("/dev/full");
        if (!Files.exists(device)) {
            return english;
        }
        try (OutputStream full = new FileOutputStream(device.toFile())) {
            return failureOfWrite(full, english);
        } catch (IOException e) {
            return english;
        }
    }

    private static String failureOfWrite(OutputStream full, String otherwise) {
        try {
            full.write(0);
            return otherwise;
        } catch (IOException e) {
            return e.getMessage() == null ? otherwise : e.getMessage();
        }
    }
}
