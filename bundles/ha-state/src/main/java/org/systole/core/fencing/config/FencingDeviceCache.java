package org.systole.core.fencing.config;

import org.systole.core.state.ClusterState;

/** Gives the devices of a state, and reads the configuration again only when the result may differ. For one thread. */
public final class FencingDeviceCache {
    private ClusterState last;
    private FencingDevices devices;

    @SuppressWarnings("ReferenceEquality") // States share what has not changed.
    public FencingDevices of(ClusterState state) {
        if (state != last) {
            boolean current = last != null
                    && state.configuration() == last.configuration()
                    && (state.time() == last.time() || !devices.view().dependsOnTime());
            if (!current) {
                devices = FencingDevices.of(state);
            } else if (!FencingDevices.nodes(state).equals(FencingDevices.nodes(last))) {
                devices = FencingDevices.of(devices.view(), state);
            }
            last = state;
        }
        return devices;
    }
}
