package org.systole.core.state.machine;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;

/**
 * A node's request to discard what is recorded of its resources, after it has operated them without quorum. The effect
 * on the resources is that of a new incarnation, but the node stays in the view and keeps its vote.
 *
 * @param index the Raft log index that the node had applied; it makes a repeated or delayed request harmless
 */
public record Reprobe(NodeId node, Incarnation incarnation, long index) {
    private static final String REQUEST = "#reprobe";

    /** The log index at which the latest request took effect.  */
    private static final String APPLIED = "#reprobed";

    public Entry entry(long at) {
        return new Entry.SetAttribute(node, REQUEST, Optional.of(index + " " + incarnation), at);
    }

    public boolean isApplied(ClusterState state) {
        return isAfter(state.node(node), index);
    }

    /** Whether the node's records were discarded after this index, so that what was planned from them is void. */
    static boolean isAfter(NodeRecord node, long index) {
        return index < number(node.attributes().getOrDefault(APPLIED, ""));
    }

    public static boolean isRequest(Entry.SetAttribute entry) {
        return entry.name().equals(REQUEST);
    }

    static ClusterState apply(ClusterState state, Entry.SetAttribute entry, long entryIndex) {
        NodeRecord record = state.node(entry.node());
        String value = entry.value().orElse("");
        long index = number(value.split(" ", 2)[0]);
        return record.incarnation()
                .filter(incarnation -> record.mayFence(incarnation) && value.equals(index + " " + incarnation))
                .filter(incarnation -> !new Reprobe(entry.node(), incarnation, index).isApplied(state))
                .map(incarnation -> state.withNode(record.withResources(Membership.perhapsStillActive(state, record))
                        .withAttribute(APPLIED, Optional.of(Long.toString(entryIndex)))))
                .orElse(state);
    }

    private static long number(String text) {
        return !text.isEmpty() && text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }
}
