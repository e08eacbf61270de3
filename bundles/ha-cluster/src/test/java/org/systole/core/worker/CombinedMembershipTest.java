package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.BackupState;

/** The time at which a worker was last heard, from which its outage is counted. Its {@code deadtime} is 3 s. */
class CombinedMembershipTest implements Membership {
    private static final NodeId SELF = new NodeId("self");
    private static final NodeId OTHER = new NodeId("other");
    private static final NodeId WORKER = new NodeId("worker");
    private static final Incarnation FIRST = new Incarnation("uuid", "boot", 1);
    private static final Incarnation REBOOTED = new Incarnation("uuid", "another-boot", 3);

    private ClusterState state = Applier.apply(
                    ClusterState.empty(),
                    new Position(1, 1),
                    new Entry.Seed(
                            "cluster",
                            Element.of("cib").and(Element.of(BackupState.ELEMENT, "workers", WORKER.value())),
                            List.of(SELF, OTHER),
                            1))
            .state();
    private long seconds = 100;
    private final CombinedMembership membership =
            new CombinedMembership(SELF, this, () -> state, () -> TimeUnit.SECONDS.toNanos(seconds));

    private void hear(Incarnation incarnation) {
        membership.workerHeard(WORKER, incarnation);
        report(SELF, incarnation);
    }

    private void report(NodeId voter, Incarnation incarnation) {
        membership.heardBy(voter, new TreeMap<>(Map.of(WORKER, incarnation)));
    }

    private void assertLastHeardAt(long expected) {
        assertThat(membership.lastHeard(WORKER, FIRST)).hasValue(TimeUnit.SECONDS.toNanos(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRebootThatOnlyAnotherVoterHeardCountsFromALeaseEarlier(boolean heardEarlier) {
        report(OTHER, FIRST);
        if (heardEarlier) {
            hear(FIRST);
            seconds = 103;
            membership.heardBy(SELF, new TreeMap<>());
        }
        seconds = 120;
        report(OTHER, REBOOTED);

        assertLastHeardAt(117);
    }

    @Test
    void theOwnMeasurementCountsIfTheLeasesEndedLateAndTogether() {
        report(OTHER, FIRST);
        hear(FIRST);
        seconds = 133;
        membership.heardBy(SELF, new TreeMap<>());
        seconds = 134;
        membership.heardBy(OTHER, new TreeMap<>());

        assertLastHeardAt(100);
    }

    @Test
    void theTimeOutlastsARestartAndAReboot() {
        hear(FIRST);
        seconds = 102;
        hear(new Incarnation("uuid", "boot", 2));
        seconds = 110;
        hear(REBOOTED);

        assertLastHeardAt(100);
    }

    @Test
    void aCopyLeavesTheViewWhenItsEntryIsReplayed() {
        state = Applier.apply(state, new Position(1, 2), new Entry.Barrier(1, SELF, 1))
                .state();
        state = Applier.apply(state, new Position(1, 3), new Entry.Joined(1, WORKER, FIRST, 1))
                .state();
        RebootClaims earlier = new RebootClaims(() -> 0);
        for (Incarnation sender : List.of(REBOOTED, FIRST)) {
            earlier.heard(sender, state.node(WORKER), Optional.of(FIRST), Duration.ofSeconds(3));
        }
        report(OTHER, REBOOTED);
        assertThat(membership.view().members()).containsKey(WORKER);

        state = Applier.apply(
                        state, new Position(1, 4), earlier.missingEntries(state).get(0))
                .state();
        membership.dropCopies();

        assertThat(membership.view().members()).doesNotContainKey(WORKER);
    }

    @Override
    public View view() {
        return new View(1, new TreeMap<>(Map.of(SELF, FIRST, OTHER, FIRST)));
    }

    @Override
    public void listen(Consumer<View> listener) {
        listener.accept(view());
    }
}
