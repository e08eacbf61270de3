package org.systole.core.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.StoredFiles;

/** The stored version and the nodes' copies of files that must be identical. Every call has a time limit. */
public interface SharedFiles {
    /** What these nodes have now. */
    SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file);

    StoredFiles stored();

    /** The configured resources that read the file, as the agents of this node declare. */
    List<ResourceId> readers(String file);

    /** The content of a version that this node or one of its resources has; only of a file that a resource reads. */
    Optional<byte[]> loaded(NodeId node, String file, String version);

    /** Where a node keeps the version that an operator has replaced last. */
    static String backup(String file) {
        return file + ".previous";
    }

    /** Where a node keeps a local edit that was in the way of a start. */
    static String savedEdit(String file) {
        return file + ".edited";
    }

    /**
     * The response of one node.
     *
     * @param failure why there is no report
     */
    record Reply(Optional<SharedFileReport> report, String failure) {}
}
