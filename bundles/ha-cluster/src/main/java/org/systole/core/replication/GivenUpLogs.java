package org.systole.core.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Stores the {@link GivenUpList} of a node in {@code var/raft.given-up}. A node that finds its own log there has lost
 * in {@link LogConflicts}, and never uses that log again.
 */
final class GivenUpLogs {
    private final Path file;
    private final FileOperations files;
    private volatile GivenUpList list;

    /** Reads the list that is kept beside the directory of a log. */
    GivenUpLogs(Path log, FileOperations files) throws IOException {
        this.file = log.resolveSibling(log.getFileName() + ".given-up");
        this.files = files;
        this.list = new GivenUpList(
                Files.notExists(file)
                        ? List.of()
                        : new String(files.read(file), StandardCharsets.UTF_8)
                                .lines()
                                .map(String::strip)
                                .filter(line -> !line.isEmpty())
                                .toList());
    }

    GivenUpList list() {
        return list;
    }

    /** Returns when the changed list is on disk. */
    synchronized void update(UnaryOperator<GivenUpList> change) throws IOException {
        GivenUpList next = change.apply(list);
        if (!next.equals(list)) {
            files.replace(file, String.join("\n", next.lines()) + "\n");
            list = next;
        }
    }
}
