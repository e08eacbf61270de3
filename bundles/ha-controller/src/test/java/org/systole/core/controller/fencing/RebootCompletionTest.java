package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;

import org.junit.jupiter.api.Test;
import org.systole.core.controller.OneOfTwo;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.state.Fencing;

class RebootCompletionTest {
    private final OneOfTwo node = new OneOfTwo(NODE2, OneOfTwo.ON).losePeer().endStep(How.ACCEPTED);

    private Fencing confirmAndShutDown() {
        Fencing attempt = node.endStep(How.ACCEPTED).state.fencings().get(NODE1);
        node.tell(new Event.FencingEnded(attempt, Fencing.Outcome.CONFIRMED, ""))
                .tell(new Event.DrainSelf())
                .after(30);
        assertThat(node.exited).isFalse();
        return attempt;
    }

    @Test
    void theTakeoversConfirmationCountsAsTheFencing() {
        assertThat(node.endStep(How.ACCEPTED).fences)
                .extracting(Effect.Fence::alreadyOff)
                .containsExactly(true);
    }

    @Test
    void theConfirmationDoesNotCountInAnotherView() {
        node.seeRebootedPeer().see(false);
        node.voteAlone().after(1);

        assertThat(node.fences).extracting(Effect.Fence::alreadyOff).containsExactly(false);
    }

    @Test
    void aNodeExitsWhenItHasSwitchedItsPeerOn() {
        assertThat(node.tell(new Event.FencingFinished(confirmAndShutDown().id())).exited)
                .isTrue();
    }

    @Test
    void aDeviceThatHangsDoesNotPreventTheExit() {
        confirmAndShutDown();
        assertThat(node.after(90).exited).isTrue();
    }
}
