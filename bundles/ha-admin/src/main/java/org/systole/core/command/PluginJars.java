package org.systole.core.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;

/** Gets the jars of a set onto the nodes' disks, which must precede the request to install it. */
public interface PluginJars {
    /**
     * The files of one set on their way into this node. None of their code runs. The message of an exception names the
     * file, and says why the set cannot be installed.
     */
    interface Upload extends AutoCloseable {
        /**
         * Reads a jar, a {@code .cfg} file or a zip archive of them.
         *
         * @param size if it is known beforehand
         * @return the entries of an archive that were ignored
         */
        List<String> add(String fileName, InputStream content, OptionalLong size) throws IOException;

        /** The files that were added; there must be at least one. */
        PluginSet set();

        /**
         * Checks that this node could resolve everything that a set of added or stored jars affects.
         *
         * @return the names of the other plug-ins that would be started again; may be empty
         */
        String dryRun(PluginSet set) throws IOException, InterruptedException;

        /** Stores the files on this node, for {@link #distribute}. */
        void keep() throws IOException;

        /** Deletes what was not kept. */
        @Override
        void close();
    }

    /**
     * Which nodes have all jars of a set on disk.
     *
     * @param failures why others do not, one sentence each
     */
    record Stored(List<NodeId> holders, List<String> failures) {
        public Stored {
            holders = List.copyOf(holders);
            failures = List.copyOf(failures);
        }
    }

    Upload upload();

    /** Asks all nodes to fetch jars that some node has. Returns when a majority has them, or all have answered. */
    Stored distribute(List<PluginJar> jars) throws InterruptedException;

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
