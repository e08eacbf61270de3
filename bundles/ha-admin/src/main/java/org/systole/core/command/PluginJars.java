package org.systole.core.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.plugin.PluginJar;

/** Gets the jar of a plug-in onto the nodes' disks, which must precede the request to install it. */
public interface PluginJars {
    /**
     * A jar that can be installed.
     *
     * @param name its symbolic name
     */
    record Inspected(String name, PluginJar jar) {}

    /**
     * Which nodes have a jar on disk.
     *
     * @param failures why others do not, one sentence each
     */
    record Stored(List<NodeId> holders, List<String> failures) {
        public Stored {
            holders = List.copyOf(holders);
            failures = List.copyOf(failures);
        }
    }

    /**
     * Checks a jar without running its code.
     *
     * @param keep whether to store it on this node, for {@link #distribute}
     * @throws IOException if it cannot be installed; the message follows the file's name: "is not a jar file"
     */
    Inspected inspect(byte[] content, boolean keep) throws IOException;

    /** Wraps a {@code .cfg} file in a jar. Fails like {@link #inspect}. */
    byte[] packageSettings(String fileName, byte[] content) throws IOException;

    /** Asks all nodes to fetch a jar that some node has. Returns when a majority has it, or all have answered. */
    Stored distribute(PluginJar jar) throws InterruptedException;

    /**
     * Asks a node for the inside of one of its plug-ins, with the secrets masked.
     *
     * @return an element whose attribute {@code active} says whether the node runs it; each child is a row of {@code
     *     systole plugin inspect}
     * @throws IOException if the node does not respond; the message says why
     */
    Element describe(NodeId node, String name) throws IOException, InterruptedException;

    /** Publishes the files of {@code deploy/cluster} that were not installed, each with the reason. */
    void reportRejected(SortedMap<Path, String> files);
}
