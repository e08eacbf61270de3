package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Brake;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;

/** A log that one wrong clock drove two days ahead, and what happens when it is set back. */
class TimeSetBackTest {
    private static final long NOW = 5000;
    private static final long AHEAD = NOW + 172_800;

    private final StateBuilder cluster = StateBuilder.cluster("n1", "n2", "n3", "n4", "n5")
            .joined("n1")
            .joined("n2")
            .joined("n3")
            .joined("n4")
            .joined("n5");

    @BeforeEach
    void drivenAhead() {
        fence("n3", NOW - 700);
        cluster.absent("web", "n1", "n2", "n4", "n5").intent("start", "web", "n1");
        IntentId start = cluster.node("n1")
                .resources()
                .get(new ResourceId("web"))
                .pending()
                .orElseThrow()
                .id();
        Entry.Result failed = new Entry.Result(
                new ResourceId("web"), "start", 0, start, false, OperationRecord.Ended.DONE, 1, "", "", 5);
        cluster.apply(new Entry.Results(
                new NodeId("n1"), cluster.node("n1").incarnation().orElseThrow(), List.of(failed), AHEAD - 50));
        fence("n2", AHEAD - 100);
        cluster.apply(new Entry.SetAttribute(new NodeId("n1"), "colour", Optional.of("172800"), AHEAD));
    }

    private void fence(String node, long at) {
        cluster.lostWhileRunning(node, at).fencing(node, "n1", "reboot", at).fenced(node, Outcome.CONFIRMED, at);
        assertThat(cluster.last().accepted()).isTrue();
    }

    private void setBack(long now) {
        cluster.apply(new Entry.Barrier(StateBuilder.TERM, new NodeId("n1"), now, true));
    }

    @Test
    void whatStandsInTheFutureStaysAsOldAsItIs() {
        assertThat(cluster.state().time()).isEqualTo(AHEAD);

        setBack(NOW);

        assertThat(cluster.state().time()).isEqualTo(NOW);
        assertThat(cluster.node("n1").attributes())
                .containsEntry("last-failure-web#start_0", String.valueOf(NOW - 50))
                .containsEntry("colour", "172800");
        assertThat(cluster.node("n1")
                        .resources()
                        .get(new ResourceId("web"))
                        .history()
                        .get("web_last_0")
                        .at())
                .isEqualTo(NOW - 50);
        assertThat(cluster.state().fencing().brake().cuts())
                .containsExactly(new Brake.Cut(new NodeId("n2"), NOW - 100));
        assertThat(cluster.state().fencingHistory()).extracting(Fencing::ended).containsExactly(NOW - 700, NOW - 100);
    }

    @Test
    void theBrakeLetsGoTenMinutesAfterTheFencing() {
        setBack(NOW);
        fence("n4", NOW + 1);

        cluster.lostWhileRunning("n5", NOW + 400);
        assertThat(cluster.last().text()).contains("the circuit breaker has tripped");
        cluster.lostWhileRunning("n5", NOW + 501);
        assertThat(cluster.last().accepted()).isTrue();
    }

    @Test
    void onlyAnEntryThatSaysSoSetsItBack() {
        setBack(NOW);
        setBack(NOW - 10);
        assertThat(cluster.state().time()).isEqualTo(NOW - 10);

        cluster.apply(new Entry.Barrier(StateBuilder.TERM, new NodeId("n1"), NOW - 20));
        assertThat(cluster.state().time()).isEqualTo(NOW - 10);
    }
}
