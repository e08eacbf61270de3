package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks a node that joins a cluster: {@code var/raft.joins}, beside its log. Being empty, that log could otherwise help
 * to found a second cluster. The mark goes when the log holds something.
 */
public final class Newcomer {
    private final Path mark;

    private Newcomer(Path log) {
        this.mark = log.resolveSibling(log.getFileName() + ".joins");
    }

    /** @param log the directory of the log */
    public static Newcomer at(Path log) {
        return new Newcomer(log.toAbsolutePath());
    }

    /** The file that marks the node with this directory. */
    public static Path mark(Path base) {
        return at(base.resolve("var").resolve("raft")).mark;
    }

    public void create(FileOperations files) throws IOException {
        if (!isMarked()) {
            files.open(mark, true).close();
        }
        files.forceDirectory(mark.getParent());
    }

    boolean isMarked() {
        return !Files.notExists(mark); // a mark that cannot be checked may be there
    }

    void hasLog() throws IOException {
        Files.deleteIfExists(mark);
    }
}
