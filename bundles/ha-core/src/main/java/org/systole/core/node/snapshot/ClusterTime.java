package org.systole.core.node.snapshot;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Supplier;
import org.systole.core.state.ClusterZone;

/**
 * Cluster time where the cluster is, for commands: what they write down and compare has to be read by every node
 * alike, whatever the clock of the one that they run on. Before there is a cluster, this node's own.
 */
public final class ClusterTime extends Clock {
    private final Supplier<NodeSnapshot> now;

    public ClusterTime(Supplier<NodeSnapshot> now) {
        this.now = now;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochSecond(now.get().time());
    }

    @Override
    public ZoneId getZone() {
        return ClusterZone.of(now.get().state()).orElseGet(ZoneId::systemDefault);
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return Clock.fixed(instant(), zone);
    }
}
