package org.systole.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.DiskSpace;
import org.systole.support.OverflowDirectory;

/**
 * Chooses where a process keeps its copies of the bundles: in {@code var/cache}, or in the {@link OverflowDirectory} if
 * the disk may not have room for them. Each start writes them again.
 */
final class CacheDirectory {
    private static final Logger log = LoggerFactory.getLogger(CacheDirectory.class);
    private static final String CACHE = "var/cache";

    /** About twice what the distribution's bundles need. */
    private static final long NEEDED_BYTES = 48L << 20;

    private CacheDirectory() {}

    /** The caller must hold the lock of the base directory. */
    static Path choose(Path base) {
        Path onDisk = base.resolve(CACHE);
        boolean fits = Files.isDirectory(onDisk)
                && DiskSpace.usableBytes(onDisk) >= NEEDED_BYTES
                && !DiskSpace.lacksInodes(onDisk);
        return choose(onDisk, OverflowDirectory.of(base).resolve(CACHE), fits);
    }

    static Path choose(Path onDisk, Path overflow, boolean fits) {
        if (fits) {
            remove(overflow);
            return onDisk;
        }
        try {
            Files.createDirectories(overflow);
            Files.setPosixFilePermissions(overflow, PosixFilePermissions.fromString("rwx------"));
            log.info("The disk of {} is nearly full, so the bundle cache is in {}.", onDisk, overflow);
            return overflow;
        } catch (IOException e) {
            log.warn(
                    "SY-1025 The disk of {} is nearly full, and {} cannot replace it: {}",
                    onDisk,
                    overflow,
                    e.toString());
            return onDisk;
        }
    }

    /** Frees the memory that a cache in the overflow directory takes. */
    static void release(Path base) {
        remove(OverflowDirectory.of(base).resolve(CACHE));
    }

    private static void remove(Path directory) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            log.debug("Cannot remove {}", directory, e);
        }
    }
}
