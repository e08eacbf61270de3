package org.systole.agent.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/**
 * Skips scans for scripts while their directories are unchanged, because a scan reads the attributes of hundreds of
 * files. Used by one thread.
 */
final class ScanFilter {
    /** A file that was just created may not have its content or its mode yet. */
    static final int SCANS_AFTER_CHANGE = 3;

    /** A new mode, or a new target of a link, does not change the directory. */
    static final int MAX_SKIPPED = 14;

    private List<String> previous = List.of();
    private int remaining;
    private int skipped;

    /** Call it before the first scan, so that the directories as they are now do not count as a change. */
    void start(List<Path> directories) {
        previous = versions(directories);
    }

    /** Returns whether to scan now. */
    boolean shouldScan(List<Path> directories) {
        List<String> current = versions(directories);
        if (!current.equals(previous)) {
            previous = current;
            remaining = SCANS_AFTER_CHANGE;
        }
        if (remaining == 0 && skipped < MAX_SKIPPED) {
            skipped++;
            return false;
        }
        remaining = Math.max(0, remaining - 1);
        skipped = 0;
        return true;
    }

    private static List<String> versions(List<Path> directories) {
        return directories.stream().map(ScanFilter::version).toList();
    }

    private static String version(Path directory) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(directory, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime().toMillis();
        } catch (IOException e) {
            return "missing";
        }
    }
}
