package org.systole.core.controller.local;

import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/** The resources that ran on this node when their state was last known. A cleanup erases that from the Raft log. */
final class LastRunning {
    private final SortedSet<ResourceId> resources = new TreeSet<>();
    private NodeRecord previous;

    void update(NodeRecord node) {
        for (ResourceId id : previous == null ? node.resources().keySet() : node.changedSince(previous)) {
            ResourceRecord record = node.resources().get(id);
            if (record != null && record.runs()) {
                resources.add(id);
            } else if (record != null && record.certainlyInactive()) {
                resources.remove(id);
            }
        }
        previous = node;
    }

    boolean contains(ResourceId resource) {
        return resources.contains(resource);
    }

    boolean isEmpty() {
        return resources.isEmpty();
    }
}
