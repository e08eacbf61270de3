package org.systole.itests.chaos;

import java.util.ArrayList;
import java.util.List;
import org.systole.itests.cluster.LinkCuts;
import org.systole.testbed.Bed;

/** The network faults that are in effect together. Thread-safe. */
final class NetworkFaults {
    /** More than a heartbeat, less than the slices into which a node cuts messages for a network with a small MTU. */
    private static final int LARGEST_PACKET = 600;

    private final LinkCuts cuts;
    private final int nodes;
    private final List<Fault> active = new ArrayList<>();
    private boolean flappingLinkUp;

    NetworkFaults(Bed bed) {
        this.cuts = new LinkCuts(bed);
        this.nodes = bed.nodes().size();
    }

    synchronized void add(Fault fault) {
        active.add(fault);
        apply();
    }

    synchronized void remove(Fault fault) {
        active.remove(fault);
        apply();
    }

    synchronized void flap() {
        flappingLinkUp = !flappingLinkUp;
        apply();
    }

    private void apply() {
        cuts.only((from, to) -> active.stream()
                .filter(fault -> fault.kind() != FaultKind.FLAPPING_LINK || !flappingLinkUp)
                .anyMatch(fault -> fault.cuts(from, to, nodes)));
        cuts.largerThan(LARGEST_PACKET, (from, to) -> active.stream()
                .anyMatch(fault -> fault.kind() == FaultKind.LARGE_PACKET_LOSS && fault.node() == to));
    }
}
