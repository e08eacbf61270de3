package org.systole.core.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The IDs of the logs that the cluster went on without after {@code systole give-up}, one on each line of {@code
 * var/raft.given-up}. Together those logs could be a majority of the old cluster, so a survivor shows the list to every
 * node that it meets, and a node that finds its own log there records that and never uses the log again.
 */
final class GivenUpLogs {
    private final Path file;
    private final FileOperations files;
    private volatile List<String> ids;

    /** Reads the list that is kept beside the directory of a log. */
    GivenUpLogs(Path log, FileOperations files) throws IOException {
        this.file = log.resolveSibling(log.getFileName() + ".given-up");
        this.files = files;
        this.ids = Files.exists(file)
                ? new String(files.read(file), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList()
                : List.of();
    }

    List<String> ids() {
        return ids;
    }

    /** Returns when the longer list is on disk. */
    synchronized void add(Collection<String> more) throws IOException {
        SortedSet<String> all = new TreeSet<>(ids);
        if (!all.addAll(more)) {
            return;
        }
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        files.delete(temporary);
        try (FileOperations.Output out = files.open(temporary, true)) {
            out.write(StandardCharsets.UTF_8.encode(String.join("\n", all) + "\n"), 0);
            out.force();
        }
        files.rename(temporary, file);
        files.forceDirectory(file.getParent());
        ids = List.copyOf(all);
    }
}
