package org.systole.core.node.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

class AgentAttributesTest {
    private static final NodeId NODE = new NodeId("node1");

    private static final NodeId OTHER = new NodeId("node2");
    private static final ClusterState SEEDED = Applier.apply(
                    ClusterState.empty(),
                    new Position(1, 1),
                    new Entry.Seed(
                            "1", Element.of("cib", "epoch", "1"), List.of(NODE, OTHER, new NodeId("node3")), 100))
            .state();

    private record Asked(Verb.SetTransientAttribute verb, CompletableFuture<Answer> answer) {}

    private final List<Asked> asked = new CopyOnWriteArrayList<>();
    private volatile boolean quorate = true;
    private volatile ClusterState state = SEEDED;
    private volatile View view = new View(0, new TreeMap<>());
    private final AgentAttributes attributes = new AgentAttributes(
            this::now,
            (verb, limit) -> {
                Asked one = new Asked((Verb.SetTransientAttribute) verb, new CompletableFuture<>());
                asked.add(one);
                return one.answer();
            },
            NodeTimer.SYSTEM);

    private NodeSnapshot now() {
        return new NodeSnapshot(
                NODE,
                state,
                view,
                Leadership.NONE,
                quorate,
                Optional.empty(),
                List.of(),
                0,
                state.layout().votes(view.members().keySet()));
    }

    private CompletableFuture<Answer> take(String value, Duration delay) {
        return attributes.take(
                new Verb.TakeAttribute(NODE, "score", Optional.ofNullable(value), "agent", Optional.ofNullable(delay)));
    }

    private Optional<String> seen() {
        return Optional.ofNullable(attributes.seen().get(NODE).get("score"));
    }

    @Test
    void anAgentWaitsForAClusterThatAnswers() {
        CompletableFuture<Answer> answer = take("5", null);

        assertThat(answer).isNotDone();
        assertThat(seen()).contains("5");
        asked.get(0).answer().complete(new Answer.Done("written"));
        assertThat(answer.join()).isEqualTo(new Answer.Done("written"));
    }

    @Test
    void withoutAMajorityItIsTakenInAndWrittenLater() {
        quorate = false;

        assertThat(take("5", null)).isCompletedWithValueMatching(Answer.Done.class::isInstance);
        asked.get(0).answer().complete(new Answer.Refused(LeaderRequests.NOT_NOW, "nobody leads"));
        await().until(() -> asked.size() == 2);
        asked.get(1).answer().complete(new Answer.Unknown("the leader died"));
        await().until(() -> asked.size() == 3);
        assertThat(asked.get(2).verb().value()).contains("5");
        assertThat(seen()).contains("5");
    }

    /** Two on their way at once could be written in the wrong order. */
    @Test
    void theNewestValueIsWrittenLast() {
        take("5", null);
        take("6", null);
        CompletableFuture<Answer> last = take(null, null);
        assertThat(asked).hasSize(1);
        assertThat(seen()).isEmpty();

        asked.get(0).answer().complete(new Answer.Done("5"));
        assertThat(last).isNotDone();
        assertThat(asked).hasSize(2);
        assertThat(asked.get(1).verb().value()).isEmpty();
        asked.get(1).answer().complete(new Answer.Done("removed"));
        assertThat(last).isDone();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aDelayedValueIsSupersededWithinItsDelay() {
        take("0", Duration.ofSeconds(5));
        take("0", null);
        take("1", null);
        assertThat(asked).extracting(one -> one.verb().value().orElseThrow()).containsExactly("0", "1");

        asked.get(0).answer().complete(new Answer.Done("superseded"));
        asked.get(1).answer().complete(new Answer.Done("unchanged"));

        assertThat(asked).hasSize(2);
    }

    @Test
    void theNewestValueIsRepeatedIfADelayedOneWasWrittenAfterIt() {
        take("0", Duration.ofSeconds(5));
        take("1", null);

        asked.get(1).answer().complete(new Answer.Done("unchanged"));
        asked.get(0).answer().complete(new Answer.Done("written"));

        assertThat(asked).extracting(one -> one.verb().value().orElseThrow()).containsExactly("0", "1", "1");
    }

    /** Else the one that was promoted meanwhile could be demoted when this node is back. */
    @Test
    void whatANodeOutsideTheMajoritySaysOfOthersDoesNotCount() {
        Answer answer = attributes
                .take(new Verb.TakeAttribute(OTHER, "score", Optional.of("-INFINITY"), "agent", Optional.empty()))
                .join();

        assertThat(((Answer.Done) answer).warnings()).singleElement().asString().contains("for node2 is ignored");
        assertThat(asked).isEmpty();
        assertThat(attributes.seen().get(OTHER)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "survivor of a pair, 12, 1, 1, true",
        "auto-tie-breaker, 1234, 123, 12, true",
        "last-man-standing, 12345, 123, 12, true",
        "election, 123, 123, 12, false"
    })
    void aNodeInAMajorityOfTheVotersSpeaksOfOthers(
            String name, String members, String voters, String present, boolean hasLeader) {
        state = ClusterState.empty();
        for (Entry entry : List.of(
                new Entry.Seed("1", Element.of("cib", "epoch", "1"), nodes(members), 100),
                new Entry.Voters(1, new TreeSet<>(nodes(voters)), 100))) {
            state = Applier.apply(state, new Position(1, 1), entry).state();
        }
        TreeMap<NodeId, Incarnation> reachable = new TreeMap<>();
        nodes(present).forEach(node -> reachable.put(node, new Incarnation("uuid", "boot", 1)));
        view = new View(1, reachable);
        quorate = hasLeader;

        attributes.take(new Verb.TakeAttribute(OTHER, "score", Optional.of("5"), "agent", Optional.empty()));

        assertThat(asked).extracting(one -> one.verb().node()).containsExactly(OTHER);
    }

    private static List<NodeId> nodes(String digits) {
        return digits.chars()
                .mapToObj(digit -> new NodeId("node" + (char) digit))
                .toList();
    }

    @Test
    void aDelayIsRememberedAndWaitedForByNobody() {
        assertThat(take("5", Duration.ofSeconds(5))).isDone();
        asked.get(0).answer().complete(new Answer.Done("written"));

        assertThat(take("6", null)).isDone();
        assertThat(asked.get(1).verb().delayMillis()).isEqualTo(5000);
    }

    private CompletableFuture<Answer> increment() {
        return attributes.take(new Verb.TakeAttribute(
                NODE, "score", Optional.of("1"), "agent", Optional.empty(), Optional.of(new Increment(1))));
    }

    @Test
    void anIncrementWithAnUnknownOutcomeIsReportedAndNotRetried() {
        quorate = false;
        CompletableFuture<Answer> answer = increment();
        assertThat(answer).isNotDone();

        asked.get(0).answer().complete(new Answer.Unknown("the leader died"));

        assertThat(answer).isCompletedWithValue(new Answer.Unknown("the leader died"));
        assertThat(asked.get(0).verb().increment()).contains(new Increment(1));
        assertThat(seen()).as("nothing is left to write").isEmpty();
    }

    @Test
    void anIncrementBecomesPartOfAValueThatIsNotWrittenYet() {
        take("5", Duration.ofSeconds(5));
        increment();
        increment();
        asked.get(0).answer().complete(new Answer.Done("5"));

        assertThat(asked.getLast().verb().value()).contains("7");
        assertThat(asked).allMatch(one -> one.verb().increment().isEmpty());
    }
}
