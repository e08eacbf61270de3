package org.systole.core.fencing.config;

import java.util.Iterator;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** Gives the devices of a state, and indexes them again only when the result may differ. For one thread. */
public final class FencingDeviceCache {
    private ClusterState last;
    private FencingDevices devices;

    @SuppressWarnings("ReferenceEquality") // States share what has not changed.
    public FencingDevices of(ClusterState state) {
        if (state != last) {
            if (last == null || state.fenceDevices() != devices.view() || !hasSameAttributes(state, last)) {
                devices = FencingDevices.of(state);
            }
            last = state;
        }
        return devices;
    }

    private static boolean hasSameAttributes(ClusterState state, ClusterState before) {
        Iterator<NodeRecord> earlier = before.nodes().values().iterator();
        return state.nodes().size() == before.nodes().size()
                && state.nodes().values().stream().allMatch(node -> {
                    NodeRecord was = earlier.next();
                    return was.node().equals(node.node()) && was.attributes().equals(node.attributes());
                });
    }
}
