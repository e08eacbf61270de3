package org.systole.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Lets a periodic check skip reading files whose content, owner and mode are unchanged. For one thread. */
public final class FileChanges {
    /** Timestamps are coarse, so a second change within this time may leave them as they are. */
    static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(2);

    private final List<Path> files;
    private final LongSupplier nanoTime;
    private List<Map<String, Object>> stamps = List.of();
    private long stampedAt;
    private boolean settled;

    /** The files need not exist. */
    public FileChanges(List<Path> files) {
        this(files, System::nanoTime);
    }

    FileChanges(List<Path> files, LongSupplier nanoTime) {
        this.files = List.copyOf(files);
        this.nanoTime = nanoTime;
    }

    /** Whether the caller must read the files now. It is true at first, and in case of doubt. */
    public boolean mayHaveChanged() {
        List<Map<String, Object>> current = new ArrayList<>();
        try {
            for (Path file : files) {
                current.add(stamp(file));
            }
        } catch (IOException | UnsupportedOperationException e) {
            stamps = List.of();
            return true;
        }
        if (!current.equals(stamps)) {
            stamps = current;
            stampedAt = nanoTime.getAsLong();
            settled = false;
        }
        boolean wasSettled = settled;
        settled = nanoTime.getAsLong() - stampedAt >= TIMESTAMP_RESOLUTION.toNanos();
        return !wasSettled;
    }

    /** Unlike the modification time, the change time cannot be preserved by a copy, and it follows the mode. */
    private static Map<String, Object> stamp(Path file) throws IOException {
        try {
            return Files.readAttributes(file, "unix:ctime,ino,dev");
        } catch (NoSuchFileException e) {
            return Map.of();
        }
    }
}
