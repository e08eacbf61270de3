package org.systole.policy.steps.actions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BlockReasonTest {
    private static BlockReason needs(String who, Event.What what) {
        return BlockReason.unrunnable(new Event(who, what));
    }

    @Test
    void isWordedAsTheTransitionSummaryDoes() {
        assertThat(needs("db", Event.What.START)).hasToString("unrunnable db start");
        assertThat(BlockReason.required(Event.done("storage", Act.START))).hasToString("required storage running");
        assertThat(BlockReason.required(Event.named("one-or-more:any"))).hasToString("required one-or-more:any");
        assertThat(BlockReason.unmigratable(Event.of("db", Act.STOP))).hasToString("unmigrateable db stop");
        assertThat(BlockReason.colocation("db")).hasToString("colocation with db");
        assertThat(BlockReason.NONE.toString()).isEmpty();
    }

    @Test
    void noWordsAreNoCause() {
        assertThat(BlockReason.itself("").none()).isTrue();
        assertThat(BlockReason.itself("being multiply active").none()).isFalse();
    }

    @Test
    void aStopOrAnAnswerThatIsMissingIsNoLackOfWhatIsNeeded() {
        assertThat(needs("db", Event.What.START).lack()).isTrue();
        assertThat(needs("storage", Event.What.RUNNING).lack()).isTrue();
        assertThat(BlockReason.colocation("db").lack()).isTrue();
        assertThat(needs("db", Event.What.STOP).lack()).isFalse();
        assertThat(needs("db:0", Event.What.MONITOR).lack()).isFalse();
        assertThat(BlockReason.required(Event.of("db", Act.START)).lack()).isFalse();
    }

    @Test
    void whatAResourceIsCalledDecidesNothing() {
        assertThat(needs("the stop", Event.What.START).lack()).isTrue();
        assertThat(needs("no quorum", Event.What.STOP).is(BlockReason.Kind.QUORUM))
                .isFalse();
        assertThat(BlockReason.itself("colocation with db").lack()).isFalse();
    }
}
