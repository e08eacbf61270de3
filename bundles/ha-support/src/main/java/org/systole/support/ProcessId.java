package org.systole.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies a process within one boot as {@code PID-STARTTIME}, because the kernel reuses the number alone. */
public final class ProcessId {
    private static final int START_TIME_AFTER_NAME = 19;

    private ProcessId() {}

    /**
     * Whether that process exists and has not exited.
     *
     * @throws IOException if that cannot be determined
     */
    public static boolean isRunning(Path proc, String id) throws IOException {
        String[] parts = id.split("-", -1);
        if (!id.matches("\\d{1,9}-\\d{1,18}") || Files.notExists(proc.resolve(parts[0]))) {
            return false;
        }
        String[] fields = stat(proc, parts[0]);
        return !fields[0].equals("Z") && fields[START_TIME_AFTER_NAME].equals(parts[1]);
    }

    /** In clock ticks since the kernel has started. */
    static String startTime(Path proc, String pid) throws IOException {
        return stat(proc, pid)[START_TIME_AFTER_NAME];
    }

    private static String[] stat(Path proc, String pid) throws IOException {
        String stat = Files.readString(proc.resolve(pid).resolve("stat"), StandardCharsets.ISO_8859_1);
        // The name in parentheses may contain anything, so count from the last parenthesis.
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }
}
