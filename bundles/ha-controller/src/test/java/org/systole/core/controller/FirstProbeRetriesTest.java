package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class FirstProbeRetriesTest {
    private final CoordinatedCluster cluster =
            new CoordinatedCluster(CoordinatedCluster.options("stonith-enabled=false") + "<resources/>").settle();

    private void createWithFailingProbes(int failures) {
        cluster.failOnce.addAll(Collections.nCopies(failures, "monitor web on node2"));
        cluster.replace("<resources>" + CoordinatedCluster.service("web") + "</resources>");
    }

    @Test
    void aTemporaryFailureNeedsNoOperator() {
        createWithFailingProbes(1);
        assertThat(cluster.running()).isEmpty();

        assertThat(cluster.runFor(6).running()).hasSize(1);
    }

    @Test
    void aLastingFailureIsProbedOnceAMinuteAndNeverStopped() {
        createWithFailingProbes(100);
        int probes = cluster.runFor(100).probes();

        assertThat(cluster.runFor(180).probes()).isEqualTo(probes + 3);
        assertThat(cluster.operations).isEmpty();
    }
}
