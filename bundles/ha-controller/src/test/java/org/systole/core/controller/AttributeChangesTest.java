package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.change.Increment;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class AttributeChangesTest {
    private final Members members = members(LogLevel.NEWEST);
    private final List<Effect.Reply> replies = new ArrayList<>();
    private AttributeChanges changes = new AttributeChanges(members.known);
    private long tickets;

    private static Members members(int level) {
        return new Members("<resources/>", "systole:node", LogLevel.WORD + level);
    }

    private void ask(NodeId node, String value, long delay) {
        changes.asked(
                ++tickets, new Verb.SetTransientAttribute(node, "pingd", Optional.ofNullable(value), "agent", delay));
    }

    /** What is written now; it is committed only by {@link #commit}. */
    private List<Effect.Submit> written(Members in) {
        changes.decide();
        List<Effect> effects = in.known.takeEffects();
        effects.stream()
                .filter(Effect.Reply.class::isInstance)
                .map(Effect.Reply.class::cast)
                .forEach(replies::add);
        return effects.stream()
                .filter(Effect.Submit.class::isInstance)
                .map(Effect.Submit.class::cast)
                .toList();
    }

    private void commit(List<Effect.Submit> submitted) {
        submitted.forEach(s -> {
            members.apply(s.entry());
            members.known.settled(s.ticket(), new Submission(Submission.How.ACCEPTED, ""));
        });
        assertThat(written(members)).isEmpty();
    }

    private String value(NodeId node) {
        return members.known.state.node(node).attributes().get("pingd");
    }

    @Test
    void whatANodeHasAlreadyCostsNoEntry() {
        ask(NODE1, "100", 0);
        commit(written(members));
        ask(NODE1, "100", 0);
        ask(NODE2, null, 0);

        assertThat(written(members)).isEmpty();
        assertThat(replies).hasSize(3).allMatch(r -> r.answer() instanceof Answer.Done);
        assertThat(value(NODE1)).isEqualTo("100");
    }

    /** The state still has what an entry on its way is about to change. */
    @Test
    void whatIsBeingChangedIsWrittenAgain() {
        ask(NODE1, "100", 0);
        List<Effect.Submit> first = written(members);
        ask(NODE1, null, 0);
        List<Effect.Submit> second = written(members);
        commit(first);
        commit(second);

        assertThat(value(NODE1)).isNull();
    }

    @Test
    void changesOfAllNodesWithinTheDelayAreOneEntry() {
        ask(NODE1, "0", 5000);
        members.known.nowMillis += 4000;
        ask(NODE2, "50", 5000);
        ask(SELF, "0", 5000);
        ask(SELF, "100", 5000);
        assertThat(written(members)).isEmpty();

        members.known.nowMillis += 1000;
        List<Effect.Submit> all = written(members);
        assertThat(all).singleElement().satisfies(s -> assertThat(s.entry()).isInstanceOf(Entry.SetAttributes.class));
        commit(all);
        assertThat(List.of(value(NODE1), value(NODE2), value(SELF))).containsExactly("0", "50", "100");
        assertThat(replies).hasSize(4).allMatch(r -> r.answer() instanceof Answer.Done);
    }

    @Test
    void aValueThatComesBackWithinTheDelayWasNeverAway() {
        ask(NODE1, "100", 0);
        commit(written(members));
        ask(NODE1, "0", 5000);
        ask(NODE1, "100", 5000);
        members.known.nowMillis += 5000;

        assertThat(written(members)).isEmpty();
        assertThat(replies).hasSize(3);
    }

    @Test
    void whoCoordinatesNoLongerSaysSo() {
        ask(NODE1, "0", 5000);
        members.known.leadership = new Leadership(2, Optional.of(NODE1), false);

        assertThat(written(members)).isEmpty();
        assertThat(replies)
                .singleElement()
                .satisfies(r -> assertThat(r.answer())
                        .isInstanceOfSatisfying(
                                Answer.Refused.class,
                                no -> assertThat(no.code()).isEqualTo(Requests.NOT_NOW)));
    }

    /** Each client has read 0 and expects the amount. */
    private void increment(int amount) {
        Optional<String> expected = Optional.of(String.valueOf(amount));
        changes.asked(
                ++tickets,
                new Verb.SetTransientAttribute(
                        NODE1, "pingd", expected, "agent", 0, Optional.of(new Increment(amount))));
    }

    @Test
    void incrementsInFlightTogetherAllCount() {
        increment(1);
        increment(1);
        increment(5);
        commit(written(members));

        assertThat(value(NODE1)).isEqualTo("7");
    }

    @Test
    void anIncrementBuildsOnADelayedValue() {
        ask(NODE1, "100", 5000);
        increment(1);
        commit(written(members));
        members.known.nowMillis += 5000;

        assertThat(written(members)).isEmpty();
        assertThat(value(NODE1)).isEqualTo("101");
        assertThat(replies).hasSize(2);
    }

    /** An earlier version ignores the increment in the entry, and all nodes must reach the same state. */
    @Test
    void besideAnEarlierVersionAnIncrementWritesTheExpectedValue() {
        Members mixed = members(3);
        changes = new AttributeChanges(mixed.known);
        increment(1);
        increment(1);
        mixed.effects();

        assertThat(mixed.known.state.node(NODE1).attributes()).containsEntry("pingd", "1");
    }
}
