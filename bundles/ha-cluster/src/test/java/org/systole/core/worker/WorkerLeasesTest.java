package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.worker.WorkerLeases.Holder;

class WorkerLeasesTest {
    private static final Holder ONE = new Holder(new NodeId("w1"), new Incarnation("u1", "b", 1));
    private static final Holder OTHER = new Holder(new NodeId("w2"), new Incarnation("u2", "b", 1));
    private final WorkerLeases leases = new WorkerLeases();

    @Test
    void aLeaseExpiresAfterDeadtime() {
        leases.renew(ONE);
        assertThat(leases.tick(2900, 3000)).isFalse();
        leases.renew(OTHER);
        assertThat(leases.tick(100, 3000)).isTrue();
        assertThat(leases.holders()).containsExactly(OTHER);
    }

    @Test
    void workersThatFellSilentTogetherExpireTogether() {
        leases.renew(ONE);
        leases.tick(400, 3000);
        leases.renew(OTHER);
        assertThat(leases.tick(2600, 3000)).isFalse();
        assertThat(leases.tick(400, 3000)).isTrue();
        assertThat(leases.holders()).isEmpty();
    }
}
