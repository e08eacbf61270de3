package org.systole.core.controller.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.SwitchedOn;

/**
 * Some devices, such as those that take a node's access to storage away, have to give it back when the node joins, and
 * again when they are added or changed. Until they have, nothing starts there.
 */
public final class Unfencing {
    private final Knowledge known;

    public Unfencing(Knowledge known) {
        this.known = known;
    }

    /** Has nodes switched on that need it. */
    public void decide() {
        if (!known.fencingMethods().usesUnfencing()
                && known.state.fencing().demands().values().stream().allMatch(Demand::cuts)) {
            return;
        }
        for (NodeRecord node : known.state.nodes().values()) {
            Optional<Demand> demand = known.state.fencing().demand(node.node());
            if (needs(node) && demand.isEmpty() && !mayStillUseStorage(known.state, node)) {
                known.submitOnce(
                        this,
                        node.node(),
                        new Entry.FenceRequest(
                                node.node(), FencingOrder.ON, Demand.cluster(known.self()), reason(node), known.at()));
            } else if (node.online() && isSettled(node, demand)) {
                List<String> all = known.fencingMethods().unfencingDevices(node).stream()
                        .map(Device::id)
                        .toList();
                Optional<String> words = Optional.of(SwitchedOn.words(known.state, all));
                known.submitOnce(
                        this, node.node(), new Entry.SetAttribute(node.node(), SwitchedOn.DEVICES, words, known.at()));
            }
        }
    }

    /**
     * A node that was fenced or confirmed down before it ever joined has no recorded boot, so it may come without
     * having rebooted. A node is therefore unfenced only when it certainly runs nothing that another node has.
     */
    static boolean mayStillUseStorage(ClusterState state, NodeRecord node) {
        return state.nodes().values().stream()
                .filter(other -> !other.node().equals(node.node()))
                .flatMap(other -> other.resources().entrySet().stream())
                .filter(held -> !held.getValue().certainlyInactive())
                .map(Map.Entry::getKey)
                .anyMatch(id ->
                        state.facts().exclusive(id) && state.mayBeActive(id).test(node));
    }

    private static String reason(NodeRecord node) {
        return node.attributes().containsKey(NodeRecord.UNFENCED)
                ? "its fence devices were changed and must unfence it again"
                : "it joined, and its fence devices must unfence it";
    }

    /**
     * Whether the devices as they are now are to be written down without being asked: an earlier version had them
     * switch the node on, or those that were to do it are gone.
     */
    private boolean isSettled(NodeRecord node, Optional<Demand> demand) {
        if (known.state.fencings().containsKey(node.node())) {
            return false;
        }
        boolean vain = demand.filter(d -> !d.cuts() && d.byCluster()).isPresent();
        boolean before = demand.isEmpty()
                && node.attributes().containsKey(NodeRecord.UNFENCED)
                && !known.fencingMethods().recordsUnfencing(node)
                && !known.fencingMethods().unfencingDevices(node).isEmpty();
        return before || vain && known.fencingMethods().dueUnfencing(node).isEmpty();
    }

    public void addStartWaits(WaitList waits) {
        List<NodeId> nodes = known.state.nodes().values().stream()
                .filter(this::needs)
                .map(NodeRecord::node)
                .toList();
        if (!nodes.isEmpty()) {
            waits.add(
                    Wait.Kind.UNFENCING,
                    nodes,
                    "nothing starts on " + WaitList.NODES + " before its unfencing",
                    "If this lasts, run: systole fence history",
                    intent -> intent.destination().filter(nodes::contains).isPresent());
        }
    }

    private boolean needs(NodeRecord node) {
        return node.online() && !known.fencingMethods().dueUnfencing(node).isEmpty();
    }
}
