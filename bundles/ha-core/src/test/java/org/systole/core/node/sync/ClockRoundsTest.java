package org.systole.core.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.node.AskingNodes;
import org.systole.core.node.rpc.Dispatch;

/** The clock of each node is as many hours ahead as its number says. */
class ClockRoundsTest {
    private static final long HOUR = 3_600_000;

    private final List<ClockRounds> all = new CopyOnWriteArrayList<>();
    private final Map<List<NodeId>, Long> ahead = new ConcurrentHashMap<>();
    private AskingNodes nodes;
    private volatile long setBy;

    /** @param first what the first node makes of a question */
    private void start(int count, UnaryOperator<byte[]> first) {
        nodes = new AskingNodes(count);
        for (NodeId self : nodes.names()) {
            int number = nodes.names().indexOf(self);
            ClockRounds rounds = new ClockRounds(
                    self,
                    new Dispatch(self, null, nodes.messenger(self)),
                    () -> ClockRounds.monotonicMillis() + number * HOUR + (number == 1 ? setBy : 0),
                    event -> heard(self, (Event.ClockRead) event));
            nodes.answer(
                    self,
                    (from, question) -> CompletableFuture.completedFuture(
                            rounds.answer(from, number == 0 ? first.apply(question) : question)));
            all.add(rounds);
        }
        all.forEach(rounds -> rounds.start(nodes));
    }

    private void heard(NodeId self, Event.ClockRead read) {
        ahead.put(List.of(self, read.node()), read.wallMillis() - read.readMillis());
    }

    private void awaitAllKnowAll() {
        int count = nodes.names().size();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            all.forEach(ClockRounds::round);
            return ahead.size() == count * (count - 1);
        });
        ahead.forEach((pair, millis) -> assertThat(millis)
                .as("%s", pair)
                .isCloseTo(nodes.names().indexOf(pair.get(1)) * HOUR, within(60_000L)));
    }

    @AfterEach
    void end() {
        all.forEach(ClockRounds::close);
    }

    @Test
    void inASmallViewEachAsksEach() {
        start(5, question -> question);
        awaitAllKnowAll();
        assertThat(nodes.pairs()).hasSize(5 * 4);
    }

    @Test
    void aSmallViewSkipsRoundsButLearnsOfASetClockAtOnce() {
        AtomicInteger questions = new AtomicInteger();
        start(2, question -> {
            questions.addAndGet(question.length == 0 ? 1 : 0);
            return question;
        });
        await().atMost(Duration.ofSeconds(60)).until(() -> ahead.size() == 2);
        for (int round = 0; round < 30; round++) {
            all.get(1).round();
        }

        setBy = HOUR;
        all.get(1).checkOwnClock();

        await().atMost(Duration.ofSeconds(60)).until(() -> ahead.getOrDefault(nodes.names(), 0L) > 1.5 * HOUR);
        assertThat(questions).hasValueBetween(10, 15);
    }

    @Test
    void inALargeViewAllLearnEveryClockFromTheFirst() {
        start(12, question -> question);
        awaitAllKnowAll();
        assertThat(nodes.pairs()).allMatch(pair -> pair.contains(nodes.names().get(0)));
    }

    @Test
    void theyAskForThemselvesWhereTheFirstIsOfAVersionThatTellsOnlyItsOwn() {
        start(12, question -> new byte[0]);
        awaitAllKnowAll();
    }

    @Test
    void andWhereItKnowsNoSuchQuestion() {
        start(12, question -> question);
        nodes.answer(
                nodes.names().get(0), (from, question) -> CompletableFuture.failedFuture(new IOException("unknown")));
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            all.forEach(ClockRounds::round);
            return nodes.pairs().size() == 12 * 11;
        });
    }
}
