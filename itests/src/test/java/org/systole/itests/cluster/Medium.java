package org.systole.itests.cluster;

import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;

/** The networks on which the tests of network faults run. {@code benchmarks/networks} selects them by name. */
enum Medium {
    MCAST(true, 1),
    UCAST(false, 1),
    TWO_MCAST(true, 2),
    TWO_UCAST(false, 2);

    private final boolean multicast;
    private final int networks;

    Medium(boolean multicast, int networks) {
        this.multicast = multicast;
        this.networks = networks;
    }

    int networks() {
        return networks;
    }

    /** An empty cluster. With two networks, its nodes count as physical, which enables fast failure detection. */
    ClusterSpec spec(int nodes) {
        ClusterSpec spec = ClusterSpec.empty(nodes).withNetwork(new NetworkLayout(multicast, networks, false));
        return networks == 1 ? spec : spec.withSettings("physical");
    }
}
