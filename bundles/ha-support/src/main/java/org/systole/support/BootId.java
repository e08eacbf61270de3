package org.systole.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies one boot. It includes the start time of process 1, because containers share the kernel's boot ID. */
public final class BootId {
    private static final int START_TIME_AFTER_NAME = 19;

    private BootId() {}

    public static String read(Path proc) throws IOException {
        String id = Files.readString(proc.resolve("sys/kernel/random/boot_id")).strip();
        String stat = Files.readString(proc.resolve("1/stat"));
        // The name in parentheses may contain anything, so count from the last parenthesis.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return id + "-" + fields[START_TIME_AFTER_NAME];
    }
}
