package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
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
        assertThat(leases.tick(2900, 3000, 3)).isFalse();
        leases.renew(OTHER);
        assertThat(leases.tick(100, 3000, 3)).isTrue();
        assertThat(leases.holders()).containsExactly(OTHER);
    }

    @Test
    void workersThatFellSilentTogetherExpireTogether() {
        leases.renew(ONE);
        leases.tick(400, 3000, 3);
        leases.renew(OTHER);
        assertThat(leases.tick(2600, 3000, 3)).isFalse();
        assertThat(leases.tick(400, 3000, 3)).isTrue();
        assertThat(leases.holders()).isEmpty();
    }

    private List<Holder> twentySilent() {
        List<Holder> all = IntStream.range(0, 20)
                .mapToObj(number -> new Holder(new NodeId("w" + number), ONE.incarnation()))
                .toList();
        all.forEach(leases::renew);
        assertThat(leases.tick(10_000, 3000, 3)).isFalse();
        return all;
    }

    @Test
    void manySilentWorkersExpireLater() {
        twentySilent();
        assertThat(leases.tick(20_000, 3000, 3)).isTrue();
    }

    @Test
    void whenManyReturnTheRestGetAnotherDeadtime() {
        twentySilent().subList(1, 20).forEach(leases::renew);
        assertThat(leases.tick(100, 3000, 3)).isFalse();
        assertThat(leases.tick(2000, 3000, 3)).isFalse();
        assertThat(leases.holders()).hasSize(20);
    }
}
