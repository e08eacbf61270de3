package org.systole.core.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.systole.core.replication.storage.FileOperations;
import org.systole.support.ReservedFile;

/**
 * Stores the {@link GivenUpList} of a node in {@code var/raft.given-up}. A node that finds its own log there has lost
 * in {@link LogConflicts}, and never uses that log again.
 */
final class GivenUpLogs {
    private static final int RESERVED_BYTES = 4096;

    private final ReservedFile file;
    private volatile GivenUpList list;

    /** Reads the list that is kept beside the directory of a log, and reserves space for a takeover on a full disk. */
    GivenUpLogs(Path log, FileOperations files) throws IOException {
        Files.createDirectories(log.toAbsolutePath().getParent());
        this.file = new ReservedFile(log.resolveSibling(log.getFileName() + ".given-up"), RESERVED_BYTES, files);
        String text = file.readText().orElse("");
        this.list = new GivenUpList(
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList());
        file.reserve(text.length());
    }

    GivenUpList list() {
        return list;
    }

    /** Returns when the changed list is on disk. */
    synchronized void update(UnaryOperator<GivenUpList> change) throws IOException {
        GivenUpList next = change.apply(list);
        if (!next.equals(list)) {
            file.writeText(String.join("\n", next.lines()));
            list = next;
        }
    }
}
