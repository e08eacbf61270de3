package org.systole.core.command.pacemaker;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;

/**
 * A node as Corosync's tools show it.
 *
 * @param id its id in the CIB if that is a number, and otherwise its index
 * @param index its place in {@code nodelist}, from which {@code fence_scsi} derives the reservation key. It depends
 *     only on the name: if a key changed, the agent would not find it on the disk and would report the node as off.
 */
record CorosyncNode(NodeId name, long id, long index) {
    private static final long INDEXES = 1_000_000_000;

    static List<CorosyncNode> all(Snapshot snapshot) {
        return snapshot.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .filter(node -> !node.attribute("type", "").equals("remote"))
                .map(node -> of(new NodeId(node.attribute("uname", node.id())), node.id()))
                .toList();
    }

    static CorosyncNode named(Snapshot snapshot, NodeId name) {
        return all(snapshot).stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseGet(() -> of(name, ""));
    }

    private static CorosyncNode of(NodeId name, String id) {
        CRC32 checksum = new CRC32();
        checksum.update(name.value().getBytes(StandardCharsets.UTF_8));
        long index = checksum.getValue() % INDEXES;
        return new CorosyncNode(name, id.matches("\\d{1,10}") ? Long.parseLong(id) : index, index);
    }
}
