package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.agent.ResourceAgent.Request;

/** The space on one of a server's disks, in bytes, and the reserve at which the server is paused. */
record SpaceLeft(String place, long free, long total, long reserve) {
    /** A meta attribute, because a changed parameter would restart the server. */
    private static final String RESERVE = "pvfs2-reserve-mib";

    private static final long MIB = 1 << 20;
    private static final long MAX_DEFAULT_RESERVE = 4096 * MIB;

    /** No disk is assumed to fill faster than 10 GB/s. */
    private static final long MAX_BYTES_PER_MILLISECOND = 10_000_000;

    private static final long MIN_WAIT_MILLIS = 20;
    private static final long MAX_WAIT_MILLIS = 10_000;

    /** The disk of a directory. Its methods block on that disk. */
    record Disk(String place, FileStore store) {
        static List<Disk> of(ServerConfig server) throws IOException {
            List<Disk> disks = new ArrayList<>();
            for (String place : List.of(server.data(), server.metadata())) {
                FileStore store = Files.getFileStore(Path.of(place));
                if (disks.stream().noneMatch(disk -> disk.store().equals(store))) {
                    disks.add(new Disk(place, store));
                }
            }
            return disks;
        }

        SpaceLeft measure(OptionalLong reserve) throws IOException {
            long total = store.getTotalSpace();
            return new SpaceLeft(place, store.getUsableSpace(), total, reserve.orElse(defaultReserve(total)));
        }
    }

    static long defaultReserve(long total) {
        return Math.min(MAX_DEFAULT_RESERVE, total / 10);
    }

    static OptionalLong configuredReserve(Request request) {
        String value = request.meta().getOrDefault(RESERVE.replace('-', '_'), "");
        return value.matches("[0-9]{1,10}") ? OptionalLong.of(Long.parseLong(value) * MIB) : OptionalLong.empty();
    }

    boolean isAtReserve() {
        return free < reserve;
    }

    /** Then writes may have failed. */
    boolean isFull() {
        return isAtReserve() && free < MIB;
    }

    /** For so long, even the fastest writer leaves three quarters of the reserve. */
    Duration safeFor() {
        long millis = (free - reserve * 3 / 4) / MAX_BYTES_PER_MILLISECOND;
        return Duration.ofMillis(reserve == 0 ? MAX_WAIT_MILLIS : Math.clamp(millis, MIN_WAIT_MILLIS, MAX_WAIT_MILLIS));
    }

    /** The release keeps half of what is left, so a writer that has not been stopped only pauses the server again. */
    String pauseReason(String resource) {
        return "the server is paused, because it would acknowledge writes to a full disk: " + this + ", less than the"
                + " reserve of " + reserve / MIB + " MiB; enlarge the disk, or stop the writers, run systole resource"
                + " meta " + resource + " " + RESERVE + "=" + free / 2 / MIB + ", and delete files";
    }

    /** @param percent so much of the disk should be free above the reserve */
    Optional<String> warning(String resource, int percent) {
        if (reserve > 0 && reserve / MIB < defaultReserve(total) / MIB) {
            return Optional.of("the reserve is lowered to " + reserve / MIB + " MiB, and " + this + "; when more than "
                    + defaultReserve(total) / MIB + " MiB are free, restore it: systole resource meta " + resource + " "
                    + RESERVE + "=");
        }
        return free - reserve < total / 100 * percent
                ? Optional.of(this + ", less than " + percent + " percent (storage_free)"
                        + (reserve == 0
                                ? "; a full server acknowledges files that it cannot read back"
                                : " above the reserve of " + reserve / MIB + " MiB, at which the server is paused")
                        + ": free some space or enlarge the file system")
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "storage space " + place + " has " + free / MIB + " MiB of " + total / MIB + " MiB left";
    }
}
