package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

class ProblemAlertsTest {
    private static final NodeId NODE = new NodeId("n1");
    private final List<ClusterEvent> events = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>(List.of(ProblemCode.NODE_STANDBY.of(NODE, "standby")));
    private final ProblemAlerts alerts = new ProblemAlerts(
            this::snapshot,
            () -> ClusterHealth.of(problems, problem -> false),
            (event, configuration) -> events.add(event));
    private boolean leads = true;

    private NodeSnapshot snapshot() {
        Incarnation incarnation = new Incarnation("uuid", "boot", 1);
        Element cib = Element.of("cib")
                .and(Element.of("configuration").and(Element.of("alerts").and(Element.of("alert", "id", "a"))));
        ClusterState state = ClusterState.empty();
        for (Entry entry : List.of(
                new Entry.Seed("id", cib, List.of(NODE), 1),
                new Entry.Joined(0, NODE, incarnation, 1),
                new Entry.Agents(NODE, incarnation, new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST)), 1))) {
            state = Applier.apply(state, new Position(0, 1), entry).state();
        }
        return new NodeSnapshot(
                NODE,
                state,
                new View(1, new TreeMap<>()),
                new Leadership(1, Optional.of(NODE), leads),
                true,
                Optional.empty(),
                List.of(),
                1,
                new Votes(1, 1));
    }

    private List<String> after(int checks) {
        IntStream.range(0, checks).forEach(check -> alerts.check());
        return events.stream()
                .map(event -> event.kind().key() + " " + event.details().get("code") + " " + event.node())
                .toList();
    }

    @Test
    void aLastingProblemIsRaisedOnceAndCleared() {
        assertThat(after(9)).containsExactly("problem.raised node-standby n1");
        problems.clear();
        assertThat(after(9)).hasSize(2).endsWith("problem.cleared node-standby n1");
    }

    @Test
    void checksFollowEachOtherOnlyUntilTheProblemIsRaised() {
        assertThat(List.of(alerts.check(), alerts.check(), alerts.check())).containsExactly(true, true, false);
    }

    @Test
    void aShortProblemIsNot() {
        assertThat(after(2)).isEmpty();
        problems.clear();
        assertThat(after(9)).isEmpty();
    }

    @Test
    void aNewCoordinatorClearsWhatTheLastOneRaised() {
        leads = false;
        assertThat(after(3)).isEmpty();
        leads = true;
        assertThat(after(3)).isEmpty();
        problems.clear();
        assertThat(after(3)).containsExactly("problem.cleared node-standby n1");
    }
}
