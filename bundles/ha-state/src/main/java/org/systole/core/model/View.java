package org.systole.core.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;

/**
 * Nodes reachable now.
 *
 * @param number grows with every view this node installs
 * @param members name and incarnation of each, the local node included; a member whose incarnation has not been
 *     heard yet is not in here
 */
public record View(long number, SortedMap<NodeId, Incarnation> members) {
    public View {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }
}
