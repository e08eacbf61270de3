package org.systole.core.command;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.systole.api.model.NodeId;

/**
 * What a node measures beside what the log decides.
 *
 * @param lostNetworks by name of the network, the members that it does not connect with this node
 * @param clockAheadSeconds how far this node's clock is ahead of cluster time
 * @param networks the names of all networks
 */
public record Measures(
        SortedMap<String, SortedSet<NodeId>> lostNetworks, long clockAheadSeconds, List<String> networks) {
    /** Of no node. */
    public static final Measures NONE = new Measures(new TreeMap<>(), 0, List.of());

    public Measures {
        lostNetworks = Collections.unmodifiableSortedMap(new TreeMap<>(lostNetworks));
    }
}
