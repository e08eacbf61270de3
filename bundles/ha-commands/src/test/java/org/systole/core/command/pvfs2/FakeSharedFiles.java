package org.systole.core.command.pvfs2;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;

/** Nodes that all lack the file. The consumer gets the path of each installation. */
public record FakeSharedFiles(Consumer<String> installed) implements SharedFiles {
    @Override
    public SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file) {
        SharedFileReport report = new SharedFileReport(true, SharedFileReport.MISSING, new TreeMap<>(), "");
        SortedMap<NodeId, Reply> replies = new TreeMap<>();
        nodes.forEach(node -> replies.put(node, new Reply(Optional.of(report), "")));
        return replies;
    }

    @Override
    public SortedMap<NodeId, Reply> install(Set<NodeId> nodes, String file, byte[] content) {
        installed.accept(file);
        return inspect(nodes, file);
    }

    @Override
    public Optional<byte[]> loaded(NodeId node, String file, String version) {
        return Optional.empty();
    }
}
