package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.console.ClusterView;

class ElectionStatusTest {
    @Test
    void aMajorityWithoutQuorumIsElecting() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        assertThat(Views.of(cluster.snapshot(), 0).electing()).isFalse();

        ClusterView view = Views.of(cluster.withoutQuorum().snapshot(), 0);

        assertThat(view.electing()).isTrue();
        assertThat(view.health().problems()).anyMatch(problem -> problem.cause().contains("election is in progress"));
    }
}
