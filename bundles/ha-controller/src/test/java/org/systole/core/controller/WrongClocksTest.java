package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;

/** One of three nodes once had its clock two days ahead, and the log has been there since. */
class WrongClocksTest {
    private static final long RIGHT = 1_000_000;
    private static final long AHEAD = RIGHT + 172_800;

    private final Members members = new Members("<crm_config/><resources/>", "ocf:x:Y");
    private final Coordinator coordinator = members.coordinator();

    private void offer(String... words) {
        for (NodeId node : Members.NODES) {
            members.apply(new Entry.Agents(node, Members.life(node), Members.published(words), AHEAD));
        }
    }

    /** A step of the coordinator at this second; all clocks are right. */
    private List<Entry> step(long second) {
        members.known.nowMillis = second * 1000;
        members.known.wallSeconds = RIGHT + second;
        for (NodeId node : List.of(Members.NODE1, Members.NODE2)) {
            members.known.clock.read(node, (RIGHT + second) * 1000, second * 1000);
        }
        members.known.followClocks();
        coordinator.decide();
        return members.submitted();
    }

    @Test
    void theLogIsSetBack() {
        offer("ocf:x:Y");
        assertThat(step(1)).contains(new Entry.Barrier(1, Members.SELF, RIGHT + 1, true));
        assertThat(members.known.state.time()).isEqualTo(RIGHT + 1);
        assertThat(step(2)).noneMatch(Entry.Barrier.class::isInstance);
        assertThat(members.known.at()).isEqualTo(RIGHT + 2);
    }

    @Test
    void aNodeThatStartsWithAWrongClockDoesNotMoveTheLog() {
        members.known.state = org.systole.core.state.ClusterState.empty();
        members.known.wallSeconds = AHEAD;
        members.known.followClocks();

        Members log = new Members("<crm_config/><resources/>", "ocf:x:Y");
        log.apply(new Entry.SetAttribute(Members.NODE1, "colour", Optional.of("red"), RIGHT));
        members.known.state = log.known.state;

        assertThat(members.known.at()).isEqualTo(RIGHT);
    }
}
