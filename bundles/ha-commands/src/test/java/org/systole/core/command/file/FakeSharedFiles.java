package org.systole.core.command.file;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.StoredFiles;

/** Nodes that all lack the file. */
public record FakeSharedFiles() implements SharedFiles {
    @Override
    public SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file) {
        SharedFileReport report = new SharedFileReport(true, SharedFileReport.MISSING, new TreeMap<>(), "");
        SortedMap<NodeId, Reply> replies = new TreeMap<>();
        nodes.forEach(node -> replies.put(node, new Reply(Optional.of(report), "")));
        return replies;
    }

    @Override
    public StoredFiles stored() {
        return StoredFiles.NONE.after(FileUpdate.of("/stored.conf", 0, new byte[] {'x'}, readers("")), 100, "ana");
    }

    @Override
    public List<ResourceId> readers(String file) {
        return List.of(new ResourceId("server0_daemon"));
    }

    @Override
    public Optional<byte[]> loaded(NodeId node, String file, String version) {
        return Optional.empty();
    }
}
