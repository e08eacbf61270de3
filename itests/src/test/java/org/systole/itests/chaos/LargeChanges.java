package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.Future;
import org.systole.itests.chaos.FaultInjector.Repair;
import org.systole.testbed.Programs;

/** Writes random values of 100 kB. They are transient attributes, because the register's clients own the epoch. */
final class LargeChanges {
    private final ChaosCluster cluster;
    private final Random random;

    LargeChanges(ChaosCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
    }

    /** The first change must succeed. The later ones can meet faults that cost the node. */
    Repair start(String node, Duration pause) {
        Programs.Ended first = write(node);
        assertThat(first.exit())
                .as("a large change on %s: %s", node, first.text())
                .isZero();
        Future<?> writing = cluster.tasks().repeatUntilCancelled(pause, () -> write(node));
        return () -> writing.cancel(false);
    }

    private Programs.Ended write(String node) {
        byte[] bytes = new byte[75_000];
        random.nextBytes(bytes);
        return cluster.command(
                node,
                "crm_attribute -N " + node + " -l reboot -n large -v "
                        + Base64.getEncoder().encodeToString(bytes));
    }
}
