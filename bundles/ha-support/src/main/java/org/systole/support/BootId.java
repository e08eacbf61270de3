package org.systole.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies one boot. It includes the start time of process 1, because containers share the kernel's boot ID. */
public final class BootId {
    private BootId() {}

    public static String read(Path proc) throws IOException {
        String id = Files.readString(proc.resolve("sys/kernel/random/boot_id")).strip();
        return id + "-" + ProcessId.startTime(proc, "1");
    }
}
