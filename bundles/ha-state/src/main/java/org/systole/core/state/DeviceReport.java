package org.systole.core.state;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;

/**
 * What a node found when it looked at a fencing device, changing nothing: whether it lets this node in, and which
 * nodes' outlets can be read. A failed start, monitor or fencing attempt is recorded in the same way.
 *
 * @param device the device's resource id
 * @param node who looked
 * @param digest of the device's parameters: a report on others proves nothing
 * @param ok whether it answered as it should
 * @param nodes the nodes whose outlets were read, or that the device lists
 * @param said why not, or what was read
 * @param at cluster time in seconds
 * @param readAsOff the running members whose outlets all read as off; only the status reads it
 */
public record DeviceReport(
        String device,
        NodeId node,
        String digest,
        boolean ok,
        SortedSet<NodeId> nodes,
        String said,
        long at,
        SortedSet<NodeId> readAsOff) {
    /** Begins a driver's step that the status shows as a problem. Such steps end {@link #said}. */
    public static final String WARNING = "warning: ";

    public DeviceReport {
        Objects.requireNonNull(device);
        Objects.requireNonNull(node);
        Objects.requireNonNull(digest);
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        Objects.requireNonNull(said);
        readAsOff = Collections.unmodifiableSortedSet(new TreeSet<>(readAsOff));
    }

    public DeviceReport(
            String device, NodeId node, String digest, boolean ok, SortedSet<NodeId> nodes, String said, long at) {
        this(device, node, digest, ok, nodes, said, at, Collections.emptySortedSet());
    }

    /** Whether the status would conclude the same from both. */
    public boolean agreesWith(DeviceReport other) {
        return ok == other.ok
                && nodes.equals(other.nodes)
                && readAsOff.equals(other.readAsOff)
                && warning().equals(other.warning());
    }

    /** What the driver warns of, although the check has passed. */
    public Optional<String> warning() {
        int start = said.indexOf("; " + WARNING);
        return ok && start >= 0 ? Optional.of(said.substring(start + 2 + WARNING.length())) : Optional.empty();
    }
}
