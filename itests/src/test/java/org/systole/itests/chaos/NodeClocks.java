package org.systole.itests.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Shifts the time of day of single nodes with libfaketime. */
public final class NodeClocks {
    private static final String OFFSET = "/var/tmp/clock-offset";

    /** Only the time of day jumps. Without the last setting, libfaketime makes the JVM's timed waits spin. */
    public static final Map<String, String> ENVIRONMENT = Map.of(
            "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
            "FAKETIME_TIMESTAMP_FILE", OFFSET,
            "FAKETIME_CACHE_DURATION", "1",
            "FAKETIME_DONT_FAKE_MONOTONIC", "1",
            "NO_FAKE_STAT", "1",
            "FAKETIME_FORCE_MONOTONIC_FIX", "0");

    private NodeClocks() {}

    /** Otherwise libfaketime shares a semaphore, and a child that is killed while it holds it blocks all later ones. */
    public static void disableSharedMemory(long pid1) {
        Programs.require(List.of(("nsenter -t " + pid1 + " -m mount -n -t tmpfs -o ro none /dev/shm").split(" ")));
    }

    public static void setOffset(Bed bed, String node, long seconds) throws IOException {
        Path next = Files.writeString(bed.inside(node, OFFSET + ".new"), "%+d\n".formatted(seconds));
        Files.move(next, bed.inside(node, OFFSET), StandardCopyOption.ATOMIC_MOVE);
    }
}
