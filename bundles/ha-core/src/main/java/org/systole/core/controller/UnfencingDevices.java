package org.systole.core.controller;

import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.fencing.FencingDevices;
import org.systole.core.fencing.FencingDevices.Device;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.SwitchedOn;

/** The devices that take something away from a node and have to give it back, by what their drivers say. */
final class UnfencingDevices {
    private final Knowledge known;
    private SortedMap<NodeId, NodeRecord> offering;
    private List<String> types;
    private Element parsed;
    private FencingDevices devices;

    UnfencingDevices(Knowledge known) {
        this.known = known;
    }

    /** All that cover the node. */
    List<Device> of(NodeRecord node) {
        if (offering != known.state.nodes()) {
            offering = known.state.nodes();
            types = offering.values().stream()
                    .flatMap(n -> n.offered(NodeRecord.UNFENCES).stream())
                    .toList();
        }
        if (types.isEmpty() || !known.state.fencingEnabled()) {
            return List.of();
        }
        if (parsed != known.state.configuration()) {
            parsed = known.state.configuration();
            devices = FencingDevices.of(parsed);
        }
        return devices.covering(node.node(), known.state.fencing().reports()).stream()
                .filter(d -> types.contains(d.type()))
                .toList();
    }

    /** Those of them that have not switched the node on in this boot, or were changed since. */
    List<Device> lacking(NodeRecord node) {
        if (!node.attributes().containsKey(NodeRecord.UNFENCED)) {
            return of(node);
        }
        return remembers(node)
                ? of(node).stream()
                        .filter(d -> !SwitchedOn.by(known.state, node, d.id()))
                        .toList()
                : List.of();
    }

    /** Whether it is written down which devices switched the node on; earlier versions do not do that. */
    boolean remembers(NodeRecord node) {
        return known.state.level() >= LogLevel.SWITCHED_ON_BY
                && node.attributes().containsKey(SwitchedOn.DEVICES);
    }
}
