package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;

/**
 * S13: of N nodes, at most N - majority (one in any case) are down by fencing at a time, and at most twice as many
 * fencings are confirmed within ten minutes, unless an operator lets fencing go on or all nodes are to end. Counted by
 * the entries alone. Only running members that the cluster declares lost count.
 */
final class BrakeWatch {
    private static final long SECONDS = 600;

    private final World world;
    private final int nodes;
    private final SortedMap<NodeId, Long> down = new TreeMap<>();
    private final List<Long> confirmed = new ArrayList<>();
    /** Nodes that are being fenced while all others are to end. */
    private final SortedSet<NodeId> last = new TreeSet<>();

    BrakeWatch(World world) {
        this.world = world;
        this.nodes = world.machines().size();
    }

    /** @param before the state in which the entry was accepted */
    void committed(Entry entry, ClusterState before) {
        if (entry instanceof Entry.FenceIntent e
                && before.nodes().values().stream().noneMatch(n -> n.online() && !n.draining())) {
            last.add(e.order().target());
            last.addAll(before.fencings().keySet());
        }
        if (entry instanceof Entry.ReleaseBrake) {
            down.clear();
            confirmed.clear();
        } else if (entry instanceof Entry.Joined e) {
            down.remove(e.node());
            last.remove(e.node());
        } else if (entry instanceof Entry.Lost e
                && e.running()
                && before.nodes().values().stream().anyMatch(n -> n.online() && !n.draining())) {
            down.keySet().retainAll(before.nodes().keySet());
            count(e.node(), e.at(), before);
        }
    }

    private void count(NodeId target, long now, ClusterState before) {
        down.put(target, now);
        confirmed.add(now);
        down.values().removeIf(at -> at <= now - SECONDS);
        confirmed.removeIf(at -> at <= now - SECONDS);
        int limit = before.options().autoTieBreaker() ? nodes / 2 : Math.max(1, nodes - (nodes / 2 + 1));
        limit = before.roll().workers().isEmpty() ? limit : 1 + before.options().workerFencingLimit();
        if (!last.contains(target) && (down.size() > limit || confirmed.size() > 2 * limit)) {
            world.violation("S13 " + target + " is fenced although " + down + " are down by fencing and "
                    + confirmed.size() + " fencings were confirmed of late");
        }
    }
}
