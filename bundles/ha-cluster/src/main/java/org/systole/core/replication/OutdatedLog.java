package org.systole.core.replication;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces the log of one of two nodes after its peer has continued without it on an operator's confirmation. */
final class OutdatedLog {
    private static final Logger log = LoggerFactory.getLogger(OutdatedLog.class);

    private OutdatedLog() {}

    /** An entry of {@link GivenUpLogs} that says that the log's node is still a member. Version 0.1.0 ignores it. */
    static String replaceable(String logId) {
        return "replace-" + logId;
    }

    /** The empty log that replaces it can join the cluster, but never found one. */
    static void setAside(Path directory, String logId, FileOperations files) throws IOException {
        Newcomer.at(directory).create(files);
        Path aside = directory.resolveSibling(directory.getFileName() + ".outdated-" + logId);
        try {
            files.rename(directory, aside);
        } catch (IOException e) {
            throw new IOException(
                    "the other node has continued without this node's Raft log, which cannot be renamed: "
                            + e.getMessage() + ". Move the contents of " + directory
                            + " away, and start the node again",
                    e);
        }
        files.forceDirectory(directory.getParent());
        log.warn(
                "SY-1222 The other node has continued without this node's Raft log, so the log was moved to {}."
                        + " This node fetches all data from the other node",
                aside);
    }
}
