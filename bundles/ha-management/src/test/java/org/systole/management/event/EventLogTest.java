package org.systole.management.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.core.console.ClusterView;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.EventJournal;
import org.systole.core.model.EventType;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;

class EventLogTest {
    private static final EventJournal EMPTY = FakeConsole.JOURNAL;
    private static final Problem STALLED = ProblemCode.NODE_STALLED.of("node2", "stalled for 3 s");

    private final EventLog log = new EventLog(view(EMPTY));

    private static EventJournal plus(EventJournal journal, int count) {
        return journal.with(Collections.nCopies(count, new EventJournal.Event(1, EventType.NODE_LOST, "n", "", "x")));
    }

    private static ClusterView view(EventJournal journal, Problem... problems) {
        return FakeConsole.with(
                FakeConsole.view(List.of(), List.of()), journal, new ClusterHealth(List.of(problems), List.of()));
    }

    private static Stream<String> types(List<Event> events) {
        return events.stream().map(event -> event.type().replaceFirst("org.systole.(cluster.)?", ""));
    }

    @Test
    void theNumberOfALocalEventResumesOnANodeThatHasJustStarted() {
        log.advance(view(plus(EMPTY, 1), STALLED));
        long cursor = log.last();
        List<Event> news = log.advance(view(plus(EMPTY, 3), STALLED));

        assertThat(cursor % EventLog.STEP).isEqualTo(2);
        assertThat(new EventLog(view(plus(EMPTY, 3))).since(cursor)).hasSize(2).isEqualTo(news);
        assertThat(log.since(cursor)).isEqualTo(news);
    }

    @Test
    void aProblemIsRaisedOnceWhileItsTextChanges() {
        long cursor = log.last();
        log.advance(view(EMPTY, STALLED));
        log.advance(view(EMPTY, ProblemCode.NODE_STALLED.of("node2", "stalled for 4 s")));
        log.advance(view(EMPTY));

        assertThat(types(log.since(cursor)))
                .containsExactly("problem.raised", "health.changed", "problem.cleared", "health.changed");
    }

    @Test
    void quorumIsALocalEvent() {
        assertThat(types(log.advance(FakeConsole.view(List.of(), List.of(), List.of(), false, "0.1.0"))))
                .startsWith("quorum.lost");
        assertThat(types(log.advance(view(EMPTY)))).startsWith("quorum.regained");
    }

    @Test
    void aGapBeginsWithTheFirstEventThatIsNotKept() {
        long cursor = log.last();
        assertThat(types(log.advance(view(plus(EMPTY, 1000))))).hasSize(1000).containsOnly("node.lost");
        log.advance(view(plus(EMPTY, 1001)));

        List<Event> events = log.since(cursor);
        assertThat(types(events)).hasSize(1001).startsWith("events.missed", "node.lost");
        assertThat(log.since(events.getFirst().id())).isEqualTo(events.subList(1, 1001));
        assertThat(log.since(0)).hasSize(1000);
    }

    @Test
    void listenersHearOfAGapToo() {
        assertThat(types(log.advance(view(plus(EMPTY, 1001))))).startsWith("events.missed");
    }

    @Test
    void aNumberOfAnotherClusterOrOfAnEarlierReleaseIsAGap() {
        log.advance(view(plus(EMPTY, 2)));
        for (long seconds : new long[] {1_799_999_940, 1_800_000_060}) {
            long other = new EventLog(view(plus(EventJournal.beginningAt(seconds * 1000, true), 2))).last();
            assertThat(types(log.since(other))).containsExactly("events.missed", "node.lost", "node.lost");
        }
        assertThat(types(log.since(68))).startsWith("events.missed");
    }

    @Test
    void aNodeThatLagsHasNothingYet() {
        assertThat(log.since(new EventLog(view(plus(EMPTY, 5))).last())).isEmpty();
    }

    @Test
    void besideAnEarlierReleaseANodeCountsForItself() {
        EventJournal own = EventJournal.beginningAt(5000, false);
        EventLog mixed = new EventLog(view(plus(own, 7)));

        assertThat(mixed.advance(view(plus(own, 9)))).extracting(Event::id).containsExactly(1L, 2L);
        assertThat(types(mixed.since(68))).startsWith("events.missed");
        assertThat(mixed.advance(view(plus(EMPTY, 1)))).isEqualTo(log.advance(view(plus(EMPTY, 1))));
    }

    @Test
    void localEventsNeverTakeTheNumberOfAClusterEvent() {
        long cursor = log.last();
        for (int i = 0; i < EventLog.STEP / 3; i++) {
            assertThat(log.advance(view(EMPTY, STALLED))).hasSize(2);
            log.advance(view(EMPTY));
        }

        assertThat(log.last()).isEqualTo(cursor + EventLog.STEP - 1);
        assertThat(types(log.since(cursor)))
                .hasSize(EventLog.MAX_LOCAL_EVENTS + 1)
                .startsWith("events.missed");
    }
}
