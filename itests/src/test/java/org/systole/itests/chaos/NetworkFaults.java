package org.systole.itests.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.itests.cluster.LinkCuts;
import org.systole.testbed.Bed;

/** The network faults that are in effect together. Thread-safe. */
final class NetworkFaults {
    /** More than a heartbeat, less than the slices into which a node cuts messages for a network with a small MTU. */
    private static final int LARGEST_PACKET = 600;

    private static final int LOSS_PERCENT = 15;

    private final LinkCuts cuts;
    private final int nodes;
    private final boolean redundant;
    private final List<Fault> active = new ArrayList<>();
    private boolean flappingLinkUp;

    NetworkFaults(ChaosCluster cluster) {
        Bed bed = cluster.bed();
        this.redundant = cluster.settings().network().networks() > 1;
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

    synchronized void losePackets(boolean losing) {
        cuts.losing(LOSS_PERCENT, (from, to) -> losing);
    }

    synchronized void flap() {
        flappingLinkUp = !flappingLinkUp;
        apply();
    }

    private void apply() {
        cuts.only((from, to) -> active.stream()
                .filter(fault -> fault.kind() != FaultKind.FLAPPING_LINK || !flappingLinkUp)
                .anyMatch(fault -> fault.cuts(from, to, nodes)));
        cuts.largerThan(
                LARGEST_PACKET,
                (from, to) -> active.stream()
                        .anyMatch(fault -> fault.kind() == FaultKind.LARGE_PACKET_LOSS && fault.node() == to));
        Optional<Fault> degraded = active.stream()
                .filter(fault -> fault.kind() == FaultKind.DEGRADED_NETWORK)
                .findFirst();
        int node = degraded.map(Fault::node).orElse(0);
        cuts.matching(
                redundant ? LinkCuts.onNetwork(degraded.map(Fault::peer).orElse(0) % 2) : "meta length > 1400",
                (from, to) -> from == node || to == node);
    }
}
