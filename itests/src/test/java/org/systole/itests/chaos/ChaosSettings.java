package org.systole.itests.chaos;

import java.util.Locale;

/** The shape of one cluster. */
record ChaosSettings(int nodes, Fencing fencing, Network network) {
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
}
