package org.systole.core.node.sync;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.DiskSpace;

/**
 * The names of the nodes where pcs looks for them: in the form of {@code corosync.conf}, in a file that {@code systole
 * clients} puts in the place of that one. Written at each start of the node, as only that takes up other nodes.
 */
public final class NodeNames {
    /** The report of crmsh 5 collects no log at all unless this file names one. */
    private static final String LOGGING =
            "logging {\n    to_logfile: yes\n    logfile: /var/log/pacemaker/cluster.log\n}\n";

    static final String FILE = "corosync.conf";

    private static final Logger log = LoggerFactory.getLogger(NodeNames.class);

    private NodeNames() {}

    /** Only pcs needs the file, so a full disk does not keep the node from starting. */
    public static void writeAtStart(Path base, List<NodeId> nodes) throws IOException {
        if (nodes.isEmpty()) {
            return; // a worker learns them from the voters
        }
        try {
            write(base, nodes);
        } catch (IOException e) {
            if (!DiskSpace.explains(e, base)) {
                throw e;
            }
            log.warn(
                    "SY-1241 {} cannot be updated, because the disk is full; pcs may not know all nodes",
                    base.resolve(FILE));
        }
    }

    public static void write(Path base, List<NodeId> nodes) throws IOException {
        StringBuilder text = new StringBuilder("# Written by systole node from ha.cf, for pcs to know the nodes.\n"
                + "totem {\n    version: 2\n    cluster_name: systole\n}\nnodelist {\n");
        for (int i = 0; i < nodes.size(); i++) {
            text.append("    node {\n        ring0_addr: ")
                    .append(nodes.get(i))
                    .append("\n        name: ")
                    .append(nodes.get(i))
                    .append("\n        nodeid: ")
                    .append(i + 1)
                    .append("\n    }\n");
        }
        byte[] content = text.append("}\n").append(LOGGING).toString().getBytes(StandardCharsets.UTF_8);
        Path file = base.resolve(FILE);
        if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            AtomicFile.write(file, base.resolve("." + FILE + ".new"), content, Durability.NONE);
        }
    }
}
