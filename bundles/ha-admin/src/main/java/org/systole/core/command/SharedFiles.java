package org.systole.core.command;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.SharedFileReport;

/** Compares and replaces the nodes' copies of a file that must be identical. Every call has a time limit. */
public interface SharedFiles {
    /** What these nodes have now. */
    SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file);

    /** Replaces the file on these nodes. Each keeps a different version as {@link #backup}. */
    SortedMap<NodeId, Reply> install(Set<NodeId> nodes, String file, byte[] content);

    /** The content of a version that this node or one of its resources has; only of a file that a resource reads. */
    Optional<byte[]> loaded(NodeId node, String file, String version);

    static String backup(String file) {
        return file + ".previous";
    }

    /**
     * The response of one node.
     *
     * @param failure why there is no report
     */
    record Reply(Optional<SharedFileReport> report, String failure) {}
}
