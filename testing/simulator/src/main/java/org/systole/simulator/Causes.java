package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;

/**
 * S14: what gives the others a reason to fence a node. It was lost to them, a stop truly failed on it, or an operator
 * asked. A reason is used up when the node is taken in again in a later life.
 */
final class Causes {
    private final SortedMap<NodeId, SortedMap<Long, String>> known = new TreeMap<>();
    private final List<NodeId> takeoverTargets = new ArrayList<>();
    private final Agenda agenda;

    Causes(Agenda agenda) {
        this.agenda = agenda;
    }

    void add(NodeId node, String why) {
        known.computeIfAbsent(node, n -> new TreeMap<>()).put(agenda.now(), why);
    }

    /** A takeover's order is not in the log. Like one that is, it keeps the target's causes until it has ended. */
    void takeoverOrdered(NodeId target) {
        takeoverTargets.add(target);
    }

    void takeoverEnded(NodeId target) {
        takeoverTargets.remove(target);
    }

    boolean none(NodeId node) {
        return known.getOrDefault(node, new TreeMap<>()).isEmpty();
    }

    /** Forgets what is older than this process, once the cluster has taken it in and wants nothing of it. */
    void check(SimulatedNode process, ClusterState committed) {
        SortedMap<Long, String> old =
                known.getOrDefault(process.node, new TreeMap<>()).headMap(process.began);
        boolean settled = !old.isEmpty()
                && committed.node(process.node).isLiving(process.incarnation())
                && committed.fencing().demand(process.node).isEmpty()
                && !committed.fencings().containsKey(process.node)
                && !takeoverTargets.contains(process.node);
        if (settled) {
            old.clear();
        }
    }
}
