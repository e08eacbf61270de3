package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.machine.Applier;
import org.systole.core.worker.WorkerLeases.Holder;

class WorkerLeasesTest {
    private static final Holder ONE = new Holder(new NodeId("w1"), new Incarnation("u1", "b", 1));
    private static final Holder OTHER = new Holder(new NodeId("w2"), new Incarnation("u2", "b", 1));
    private static final Holder REBOOTED = new Holder(ONE.node(), new Incarnation("u1", "next", 2));
    private final WorkerLeases leases = new WorkerLeases();
    private ClusterState state = ClusterState.empty();
    private long index;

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

    private void commit(Entry... entries) {
        for (Entry entry : entries) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
    }

    private void joinAndReboot() {
        commit(
                new Entry.Seed("id", Element.of("cib"), List.of(ONE.node(), OTHER.node()), 1),
                new Entry.Barrier(1, OTHER.node(), 1),
                new Entry.Joined(1, OTHER.node(), OTHER.incarnation(), 1),
                new Entry.Joined(1, ONE.node(), ONE.incarnation(), 1));
        List.of(ONE, OTHER, REBOOTED).forEach(leases::renew);
        assertThat(leases.endObsolete(state)).isFalse();
    }

    @Test
    void aRebootEndsThePreviousLeaseBeforeALongDeadtime() {
        joinAndReboot();
        leases.tick(29_000, 120_000, 3);
        leases.renew(REBOOTED);
        assertThat(leases.endObsolete(state)).isFalse();

        leases.tick(1000, 120_000, 3);
        assertThat(leases.endObsolete(state)).isTrue();
        assertThat(leases.holders()).containsExactly(OTHER, REBOOTED);
    }

    @Test
    void aNewBootThatHasFallenSilentEndsNoLease() {
        joinAndReboot();
        leases.tick(60_000, 120_000, 3);
        assertThat(leases.endObsolete(state)).isFalse();
    }

    @Test
    void aBootThatWasWaitingDuringAFencingNeedsAnotherHeartbeat() {
        joinAndReboot();
        NodeId node = ONE.node();
        Optional<Incarnation> lost = Optional.of(ONE.incarnation());
        commit(
                new Entry.Lost(1, node, lost, "is absent", 1),
                new Entry.FenceIntent(
                        1,
                        new FencingOrder(
                                node,
                                lost,
                                "off",
                                List.of("pdu"),
                                OTHER.node(),
                                OTHER.incarnation(),
                                1000,
                                "lost",
                                "root",
                                1)));
        commit(new Entry.FenceResult(
                node, state.fencings().get(node).id(), OTHER.node(), Fencing.Outcome.CONFIRMED, "", 1));
        assertThat(leases.endObsolete(state)).isTrue();
        assertThat(leases.holders()).containsExactly(ONE, OTHER);

        leases.renew(REBOOTED);
        assertThat(leases.endObsolete(state)).isFalse();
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
