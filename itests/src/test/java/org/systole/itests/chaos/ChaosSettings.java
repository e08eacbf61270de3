package org.systole.itests.chaos;

import java.util.List;
import java.util.Locale;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.simulator.cluster.Setup;

/**
 * The shape of one cluster.
 *
 * @param directives further lines for {@code ha.cf}
 * @param systemd whether the machines have {@link SystemdUnits}
 * @param containers whether they have podman, with an image
 */
record ChaosSettings(
        int nodes,
        Fencing fencing,
        NetworkLayout network,
        List<String> directives,
        boolean systemd,
        boolean containers) {
    /** @throws IllegalArgumentException if real nodes cannot have this setup */
    static ChaosSettings of(Setup setup) {
        int nodes = setup.members().size();
        if (!setup.isReal() || nodes < 2 || setup.workers().size() != workers(nodes)) {
            throw new IllegalArgumentException(
                    "real nodes need 'setup real FENCING', and 2 to 5 voters, or 3 voters and 4 workers");
        }
        String network = setup.text("network", "mcast");
        return new ChaosSettings(
                nodes,
                Fencing.valueOf(setup.text("real", "").toUpperCase(Locale.ROOT)),
                new NetworkLayout(
                        network.startsWith("mcast"), network.contains("redundant") ? 2 : 1, network.contains("ipv6")),
                setup.has("deadtime-ms") ? List.of("deadtime " + setup.number("deadtime-ms", 0) + "ms") : List.of(),
                true,
                setup.has("containers"));
    }

    ChaosSettings(int nodes, Fencing fencing, Network transport) {
        this(nodes, fencing, new NetworkLayout(transport == Network.MCAST, 1, false), List.of(), false, false);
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
