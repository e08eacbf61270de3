package org.systole.itests.chaos;

import java.util.Locale;
import org.systole.itests.fixture.NetworkLayout;

/** The shape of one cluster. */
record ChaosSettings(int nodes, Fencing fencing, NetworkLayout network) {
    ChaosSettings(int nodes, Fencing fencing, Network transport) {
        this(nodes, fencing, new NetworkLayout(transport == Network.MCAST, 1, false));
    }

    /** The only kind of fencing that the cluster has. */
    enum Fencing {
        POWER,
        WATCHDOG,
        SBD
    }

    enum Network {
        MCAST,
        UCAST
    }

    @Override
    public String toString() {
        return (nodes + "-" + fencing + "-" + network).toLowerCase(Locale.ROOT);
    }

    /** Of seven nodes, the first four are workers in two pairs. */
    static int workers(int nodes) {
        return nodes == 7 ? 4 : 0;
    }
}
