package org.systole.core.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Wait;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

class StatusExchangeTest {
    private static final List<NodeId> NAMES =
            Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private final List<Event> events = new ArrayList<>();
    private final List<Node> nodes = NAMES.stream().map(Node::new).toList();
    private final Node leader = nodes.get(0);
    private final Node second = nodes.get(1);
    private final Node third = nodes.get(2);
    private ClusterState state = ClusterState.empty();
    private Node elected = leader;
    private long term = 1;
    private long nanos;

    private final class Node {
        private final NodeId name;
        private final List<String> problems = new ArrayList<>();
        private final StatusExchange exchange;
        private Incarnation incarnation = LIFE;
        private boolean connected = true;
        private boolean inView = true;
        private List<Wait> waits = List.of();
        private NodeSnapshot frozen;
        private long applied = 9;
        private CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);

        Node(NodeId name) {
            this.name = name;
            this.exchange = new StatusExchange(
                    this::snapshot,
                    () -> applied,
                    () -> ProblemCode.DISK.each(name, problems),
                    this::ask,
                    events::add,
                    () -> nanos);
        }

        private CompletableFuture<byte[]> ask(NodeId to, byte[] report) {
            return connected
                    ? nodes.get(NAMES.indexOf(to))
                            .exchange
                            .answer(name, report)
                            .thenCombine(delivery, (answer, _) -> answer)
                    : new CompletableFuture<>();
        }

        private NodeSnapshot snapshot() {
            if (frozen != null) {
                return frozen;
            }
            SortedMap<NodeId, Incarnation> members = new TreeMap<>();
            nodes.stream()
                    .filter(member -> member.inView)
                    .forEach(member -> members.put(member.name, member.incarnation));
            Leadership leadership = new Leadership(term, Optional.of(elected.name), name.equals(elected.name));
            return new NodeSnapshot(
                    name,
                    state,
                    new View(1, members),
                    leadership,
                    true,
                    Optional.empty(),
                    List.of(),
                    100,
                    state.layout().votes(members.keySet()),
                    state,
                    false,
                    true,
                    waits,
                    Optional.empty());
        }

        List<String> shown() {
            return Problem.causes(exchange.problems(snapshot()));
        }
    }

    private void form() {
        List<Entry> entries = new ArrayList<>(List.of(
                new Entry.Barrier(1, leader.name, 100),
                new Entry.Seed("id", Element.of("cib").and(Element.of("configuration")), NAMES, 100)));
        for (NodeId name : NAMES) {
            String level = LogLevel.WORD + LogLevel.NEWEST;
            entries.add(new Entry.Joined(1, name, LIFE, 100));
            entries.add(new Entry.Agents(name, LIFE, new TreeSet<>(List.of(level)), 100));
        }
        entries.forEach(
                entry -> state = Applier.apply(state, new Position(1, 1), entry).state());
    }

    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            nanos += StatusExchange.INTERVAL.toNanos();
            nodes.forEach(node -> node.exchange.round());
        }
    }

    private void elect(Node node) {
        elected = node;
        term++;
    }

    @AfterEach
    void close() {
        nodes.forEach(node -> node.exchange.close());
    }

    @Test
    void aProblemIsShownOnceOnEveryNodeWhileItLasts() {
        form();
        second.problems.add("bad <bundle>");
        third.problems.add("bad <bundle>");
        leader.problems.add("disk full");

        rounds(2);

        assertThat(leader.shown())
                .containsExactly("disk full", "reported by n2: bad <bundle>", "reported by n3: bad <bundle>");
        assertThat(second.shown())
                .containsExactly("bad <bundle>", "reported by n1: disk full", "reported by n3: bad <bundle>");
        nodes.forEach(node -> node.problems.clear());
        rounds(2);
        assertThat(nodes).allMatch(node -> node.shown().isEmpty());
        assertThat(events).isEmpty();
    }

    @Test
    void everyNodeShowsTheWaitsOfTheCurrentCoordinator() {
        form();
        List<Wait> waits = List.of(new Wait(Wait.Kind.UNFENCING, List.of("n3"), "reason", Optional.empty(), "remedy"));
        leader.waits = waits;
        rounds(1);

        assertThat(nodes).allMatch(node -> node.exchange.waits(node.snapshot()).equals(waits));

        elect(second);

        assertThat(third.exchange.waits(third.snapshot())).isEmpty();
    }

    @Test
    void aMemberThatHasLeftTheViewIsAProblemBeforeItIsDeclaredLost() {
        form();
        rounds(2);

        third.inView = false;

        assertThat(leader.shown()).singleElement().asString().contains("no recent status report of n3");
        assertThat(second.shown()).singleElement().asString().contains("no recent status report of n3");
    }

    @Test
    void bothEndsNoticeMissingReports() {
        form();
        second.connected = false;

        rounds(MemberProgress.MAX_ROUNDS);

        assertThat(events).containsExactly(new Event.MembersBehind(new TreeSet<>(List.of(second.name))));
        assertThat(second.shown()).singleElement().asString().contains("the coordinator n1 does not respond to n2");
        second.connected = true;
        rounds(2);
        assertThat(events).endsWith(new Event.MembersBehind(new TreeSet<>()));
        assertThat(second.shown()).isEmpty();
    }

    @Test
    void aBlockedControllerOfTheLeaderIsShownOnTheMembers() {
        form();
        leader.frozen = leader.snapshot();

        rounds(MemberProgress.MAX_ROUNDS + 1);

        assertThat(second.shown()).singleElement().asString().startsWith("reported by n1: the controller has been");
    }

    @Test
    void aRestartedNodeDoesNotTrustItsStateBeforeItHasJoined() {
        form();
        second.incarnation = new Incarnation("uuid", "next boot", 2);

        assertThat(second.shown()).singleElement().asString().startsWith("n2 has not joined the cluster yet");
        state = Applier.apply(state, new Position(1, 1), new Entry.Joined(1, second.name, second.incarnation, 100))
                .state();
        rounds(2);
        assertThat(second.shown()).isEmpty();
    }

    @Test
    void noNodeIsHealthyBeforeEveryMemberHasReported() {
        form();
        assertThat(leader.shown()).singleElement().asString().startsWith("n1 has no recent status report of n2, n3");
        third.connected = false;

        rounds(2);

        assertThat(nodes).allSatisfy(node -> assertThat(node.shown()).hasSize(1));
        assertThat(second.shown().get(0)).startsWith("n2 has no recent status report of n3");
        third.connected = true;
        rounds(2);
        assertThat(nodes).allMatch(node -> node.shown().isEmpty());
    }

    @Test
    void retriesFetchMissingReportsBetweenRounds() {
        form();
        second.connected = false;
        for (int attempt = 0; attempt < 2 * MemberProgress.MAX_ROUNDS; attempt++) {
            second.exchange.retry();
        }
        assertThat(doubtsOf(second)).isEmpty();
        assertThat(second.shown()).singleElement().asString().contains("no recent status report of n1, n3");

        second.connected = true;
        third.exchange.retry();
        second.exchange.retry();
        third.exchange.retry();

        assertThat(nodes).allMatch(node -> node.shown().isEmpty());
    }

    @Test
    void anElectionNeitherHidesAProblemNorCausesOne() {
        form();
        third.problems.add("disk full");
        rounds(2);

        elect(second);

        for (int round = 0; round < 3; round++) {
            assertThat(leader.shown()).containsExactly("reported by n3: disk full");
            assertThat(second.shown()).containsExactly("reported by n3: disk full");
            rounds(1);
        }
    }

    @Test
    void aNodeThatWasPausedDoesNotTrustItsOldReports() {
        form();
        rounds(2);

        nanos += RecentReports.MAX_AGE.toNanos();

        assertThat(second.shown()).singleElement().asString().contains("no recent status report of n1, n3");
    }

    @Test
    void repeatedElectionsDoNotHideASilentMember() {
        form();
        rounds(2);
        third.connected = false;

        for (int round = 0; round < MemberProgress.MAX_ROUNDS; round++) {
            elect(nodes.get(round % 2));
            rounds(1);
        }

        assertThat(nodes).allSatisfy(node -> assertThat(node.shown()).hasSize(1));
    }

    @Test
    void anAnswerThatWaitedDuringAPauseIsNoFreshEvidence() {
        form();
        rounds(2);
        second.delivery = new CompletableFuture<>();
        rounds(1);

        nanos += RecentReports.MAX_AGE.toNanos();
        second.delivery.complete(null);

        assertThat(second.shown()).singleElement().asString().contains("no recent status report of n1, n3");
    }

    @Test
    void aMemberThatAdvancesButStaysFarBehindIsAProblemOnEveryNode() {
        form();
        leader.applied = 1000;
        second.applied = 1000;

        for (int round = 0; round < MemberProgress.MAX_ROUNDS + 2; round++) {
            third.applied++;
            rounds(1);
        }

        assertThat(nodes)
                .allSatisfy(node ->
                        assertThat(node.shown()).singleElement().asString().contains("n3 is more than 10 s behind"));
        assertThat(events).as("a slow member is not lost").isEmpty();
        third.applied = 1000;
        rounds(2);
        assertThat(nodes).allMatch(node -> node.shown().isEmpty());
    }

    @Test
    void repeatedElectionsDoNotHideAMemberThatDoesNotFollowTheLog() {
        form();
        leader.applied = 1000;
        second.applied = 1000;

        for (int round = 0; round < MemberProgress.MAX_ROUNDS + 3; round++) {
            elect(nodes.get(round % 2));
            rounds(1);
        }

        assertThat(nodes)
                .allSatisfy(node ->
                        assertThat(node.shown()).singleElement().asString().contains("n3 is more than 10 s behind"));
    }

    @Test
    void aReportOfAnEarlierIncarnationIsNoEvidence() {
        form();
        rounds(2);

        third.connected = false;
        third.incarnation = new Incarnation("uuid", "boot", 2);

        for (int round = 0; round < 2; round++) {
            assertThat(List.of(leader, second))
                    .allSatisfy(node -> assertThat(node.shown())
                            .singleElement()
                            .asString()
                            .contains("no recent status report of n3"));
            rounds(1);
        }
    }

    private List<Event> doubtsOf(Node node) {
        events.clear();
        node.exchange.checkContact();
        return List.copyOf(events);
    }

    private static Event outOfTouch(Node... members) {
        return new Event.OutOfTouch(
                new TreeSet<>(Stream.of(members).map(node -> node.name).toList()));
    }

    @Test
    void aMemberWithoutAnAnswerDoubtsItsMembershipAtOnce() {
        form();
        rounds(3);
        assertThat(nodes).allMatch(node -> doubtsOf(node).isEmpty());

        second.connected = false;
        rounds(1);

        assertThat(doubtsOf(second)).containsExactly(outOfTouch(leader, third));
        assertThat(doubtsOf(third)).isEmpty();
    }

    @Test
    void aLostMemberGetsNoAnswer() {
        form();
        second.frozen = second.snapshot();
        Entry lost = new Entry.Lost(1, second.name, Optional.of(LIFE), "does not keep up", 100, true);
        state = Applier.apply(state, new Position(1, 1), lost).state();

        rounds(1);

        assertThat(doubtsOf(second)).containsExactly(outOfTouch(leader, third));
    }

    @Test
    void theSilenceOfAMemberWithoutAVoteDoesNotEndTheAnswers() {
        form();
        Entry voters = new Entry.Voters(1, new TreeSet<>(List.of(leader.name, second.name)), 100);
        state = Applier.apply(state, new Position(1, 1), voters).state();
        third.connected = false;

        rounds(3);

        assertThat(doubtsOf(second)).isEmpty();
    }

    @Test
    void aLeaderToWhichNobodyReportsDoubtsItsMembership() {
        form();
        rounds(1);
        second.connected = false;
        third.connected = false;

        rounds(1);
        assertThat(doubtsOf(leader)).isEmpty();
        rounds(1);

        assertThat(doubtsOf(leader)).containsExactly(outOfTouch(second, third));
    }

    @Test
    void aRebootedMemberIsAProblemOnEveryNodeUntilItsJoinIsRecorded() {
        form();
        third.incarnation = new Incarnation("uuid", "next boot", 2);
        rounds(2);
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.shown())
                        .singleElement()
                        .asString()
                        .startsWith("n3 has not joined the cluster yet"));
        state = Applier.apply(state, new Position(1, 1), new Entry.Joined(1, third.name, third.incarnation, 100))
                .state();
        assertThat(nodes).allMatch(node -> node.shown().isEmpty());
    }
}
