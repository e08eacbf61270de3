package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;

/** Whom the first part of a network that finds a majority gives up, and when. */
class HealedNetworkTest {
    private final Members members = new Members("<crm_config/><nodes/><resources/><constraints/>");
    private final Coordinator coordinator = members.coordinator();

    @BeforeEach
    void longTogether() {
        at(60_000, List.of(NODE1, NODE2, SELF));
    }

    /** Who is given up then. */
    private List<NodeId> at(long millis, List<NodeId> view) {
        members.known.nowMillis = millis;
        members.see(view);
        coordinator.decide();
        return members.submitted().stream()
                .filter(Entry.Lost.class::isInstance)
                .map(e -> ((Entry.Lost) e).node())
                .toList();
    }

    @Test
    void aNodeThatIsLostFromAMajorityIsGivenUpAtOnce() {
        assertThat(at(70_000, List.of(NODE2, SELF))).containsExactly(NODE1);
    }

    @Test
    void afterASplitTheOthersHaveTimeToComeBack() {
        assertThat(at(70_000, List.of(SELF))).isEmpty();
        assertThat(at(90_000, List.of(NODE2, SELF))).isEmpty();
        assertThat(at(91_000, List.of(NODE1, NODE2, SELF))).isEmpty();
    }

    @Test
    void whoDoesNotComeBackIsGivenUp() {
        at(70_000, List.of(SELF));
        assertThat(at(90_000, List.of(NODE2, SELF))).isEmpty();
        assertThat(at(93_100, List.of(NODE2, SELF))).containsExactly(NODE1);
    }
}
