package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.transport.protocol.RelayLink.Limits;

class RelayTableTest {
    private RelayTable table;
    private long now;

    private static List<NodeId> nodes(int... numbers) {
        return IntStream.of(numbers).mapToObj(n -> new NodeId("n" + n)).toList();
    }

    private static NodeId node(int number) {
        return nodes(number).get(0);
    }

    private void start(int self, int size, int... members) {
        table = new RelayTable(node(self), nodes(upTo(size)), new Limits(250, 1125, 10_000));
        table.members(new LinkedHashSet<>(nodes(members)), now);
    }

    private static int[] upTo(int size) {
        return IntStream.rangeClosed(1, size).toArray();
    }

    private void runHearing(long millis, int... heard) {
        for (long end = now + millis; now < end; ) {
            now += 250;
            nodes(heard).forEach(node -> table.heardDirectly(node, now));
            table.tick(now);
        }
    }

    @Test
    void neighboursAreAskedOnlyWhileAMemberIsMissing() {
        start(1, 3, 1, 2, 3);
        runHearing(5000, 2, 3);
        runHearing(1000, 2);
        assertThat(table.helpers(now)).isEmpty();

        runHearing(250, 2);
        assertThat(table.missing()).containsExactly(node(3));
        assertThat(table.helpers(now)).isEqualTo(nodes(2));

        runHearing(250, 2, 3);
        assertThat(table.helpers(now)).isEmpty();
    }

    @Test
    void onlyAMinorityAsksForNodesOutsideItsView() {
        start(1, 3, 1, 2);
        runHearing(5000, 2);
        assertThat(table.missing()).isEmpty();

        table.members(new LinkedHashSet<>(nodes(1)), now);
        runHearing(250, 2);
        assertThat(table.missing()).containsExactly(node(3));
    }

    @Test
    void aNodeThatWasPausedMissesNobody() {
        start(1, 3, 1, 2, 3);
        runHearing(5000, 2, 3);
        now += 2000;

        runHearing(500, 2);

        assertThat(table.missing()).isEmpty();
    }

    @Test
    void inALargeViewAMemberWithoutKeepalivesIsMissingOnlyIfItDoesNotAnswer() {
        start(9, 10, upTo(10));
        runHearing(5000, 1, 2, 3);
        assertThat(table.missing()).isEmpty();

        for (int retransmission = 0; retransmission < 6; retransmission++) {
            table.sent(node(10), now);
            runHearing(500, 1, 2, 3);
        }

        assertThat(table.missing()).containsExactly(node(10));
    }

    @Test
    void fewNeighboursAreAskedAtATimeButAllInTurnAndTheRelayAlways() {
        start(1, 12, upTo(12));
        int[] neighbours = IntStream.rangeClosed(2, 11).toArray();
        runHearing(2000, neighbours);
        table.offered(nodes(7, 12), now);
        LinkedHashSet<NodeId> asked = new LinkedHashSet<>();

        for (int tick = 0; tick < 3; tick++) {
            List<NodeId> helpers = table.helpers(now);
            assertThat(helpers).hasSize(4).contains(node(7));
            asked.addAll(helpers);
        }

        assertThat(asked).hasSameElementsAs(nodes(neighbours));
    }

    @Test
    void onlyPathsThatWorkAndAvoidTheRequesterAreOffered() {
        start(2, 5, upTo(5));
        runHearing(2000, 1, 3);
        table.offered(nodes(3, 4), now);
        table.offered(nodes(1, 5), now);
        assertThat(table.offers(node(1), nodes(3, 4, 5), now)).containsExactly(nodes(2, 3));

        table.heardRelayed(node(4), now);
        table.heardRelayed(node(5), now);

        assertThat(table.offers(node(1), nodes(3, 4, 5), now)).containsExactly(nodes(2, 3), nodes(2, 3, 4));
    }

    @Test
    void aPathThroughThisNodeOrToAnUnknownOneIsNotTaken() {
        start(1, 4, upTo(4));

        assertThat(table.offered(nodes(2, 1, 3), now)).isFalse();
        assertThat(table.offered(nodes(2, 9), now)).isFalse();
        assertThat(table.routes()).isEmpty();
    }

    /** Runs as {@link Relay} does, and returns when a member is first missed. */
    private long missedAt(long lastHeard, boolean skipping) {
        now = 0;
        start(1, 3, 1, 2, 3);
        runHearing(5000, 2, 3);
        table.heardDirectly(node(3), lastHeard);
        while (table.missing().isEmpty()) {
            now += skipping && table.isCalm() ? 500 : 250;
            table.heardDirectly(node(2), now);
            table.tick(now);
        }
        return now;
    }

    @Test
    void leavingOutTicksWhileAllIsCalmDelaysNothing() {
        for (long lastHeard = 5000; lastHeard < 5250; lastHeard += 5) {
            assertThat(missedAt(lastHeard, true)).isEqualTo(missedAt(lastHeard, false));
        }
        assertThat(table.isCalm()).isFalse();
        runHearing(250, 2, 3);
        assertThat(table.isCalm()).isTrue();
    }
}
