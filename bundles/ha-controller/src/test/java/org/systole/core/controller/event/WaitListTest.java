package org.systole.core.controller.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.Coordinator;
import org.systole.core.controller.Members;
import org.systole.core.model.Problem;
import org.systole.core.model.Wait;
import org.systole.core.model.Wait.Action;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Life;
import org.systole.core.state.operation.Intent;

class WaitListTest {
    private final Members members = new Members("");
    private final WaitList waits = new WaitList(members.known);

    private static Intent intent(String operation) {
        return new Intent(operation, new ResourceId("web"), SELF, Members.life(SELF), 1000, 0, "", 100);
    }

    @Test
    void aWaitPostponesOnlyItsActionAndItsNodes() {
        waits.add(Kind.PEER_SHUT_DOWN, NODE1, "reason", "remedy");

        assertThat(waits.postpones(Action.LOSS, NODE1)).isTrue();
        assertThat(waits.postpones(Action.LOSS, NODE2)).isFalse();
        assertThat(waits.postpones(Action.FENCING, NODE1)).isFalse();
        assertThat(waits.postpones(intent("start"))).isFalse();
    }

    @Test
    void stopsAndProbesNeverWait() {
        waits.add(Kind.PEER_UNKNOWN, NODE1, "reason", "remedy");

        assertThat(List.of("start", "promote", "stop", "demote", "monitor"))
                .filteredOn(operation -> waits.postpones(intent(operation)))
                .containsExactly("start", "promote");
    }

    @Test
    void waitsForOneReasonAreMergedAndEndAtTheirDeadline() {
        members.known.at();
        waits.addUntil(0, Kind.STARTUP, List.of(SELF), "over");
        waits.addUntil(2500, Kind.STARTUP, List.of(NODE1), "for " + WaitList.NODES);
        waits.addUntil(2500, Kind.STARTUP, List.of(NODE2), "for " + WaitList.NODES);

        assertThat(waits.all())
                .containsExactly(new Wait(
                        Kind.STARTUP,
                        List.of("node1", "node2"),
                        "for node[1-2]",
                        Optional.of(Instant.ofEpochSecond(103)),
                        ""));
    }

    @Test
    void aWaitNeedsADeadlineOrARemedy() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Wait(Kind.STARTUP, List.of(), "reason", Optional.empty(), ""));
    }

    @Test
    void aWaitThatNeedsAnOperatorIsAProblem() {
        waits.add(Kind.MAINTENANCE, NODE1, "absent", "");
        waits.add(Kind.NO_ATTEMPT, NODE2, "no device", "");
        waits.add(Kind.REJOINING, SELF, "returned", "remedy");

        assertThat(waits.all().stream().flatMap(wait -> wait.problem().stream()))
                .extracting(Problem::id)
                .containsExactly("node-offline:node1", "fencing-blocked");
    }

    @Test
    void theCoordinatorListsTheStartupTimeoutUntilItDeclaresTheLoss() {
        Coordinator coordinator = members.coordinator();
        members.see(List.of(NODE1, SELF));
        coordinator.decide();
        members.known.nowMillis += 19_999;
        coordinator.decide();
        members.effects();

        assertThat(members.known.state.node(NODE2).life()).isEqualTo(Life.ONLINE);
        assertThat(coordinator.waits())
                .extracting(Wait::reason)
                .containsExactly("the loss of node2 is not declared yet: the startup timeout (initdead) is not over");

        members.known.nowMillis++;
        coordinator.decide();
        members.effects();

        assertThat(members.known.state.node(NODE2).online()).isFalse();
        assertThat(coordinator.waits()).isEmpty();
    }
}
