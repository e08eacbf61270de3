package org.systole.core.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reports a nearly full base directory while the Raft log can still use the space that it has reserved. */
final class DiskSpaceCheck {
    /** Room for several segments, a snapshot, and the files that a restart writes. */
    private static final long MINIMUM_MIB = 64;

    private DiskSpaceCheck() {}

    /** The text has no current figure, because each change would count as a new problem. */
    static Optional<String> problem(Path directory, long usableBytes) {
        return usableBytes >= MINIMUM_MIB << 20
                ? Optional.empty()
                : Optional.of("less than " + MINIMUM_MIB + " MiB are free for " + directory
                        + "; free some space, because a node with a full disk leaves the cluster");
    }

    static Optional<String> problem(Path directory) {
        long usable = directory.toFile().getUsableSpace();
        return Files.isDirectory(directory) ? problem(directory, usable) : Optional.empty();
    }
}
