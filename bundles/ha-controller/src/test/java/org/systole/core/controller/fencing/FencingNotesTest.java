package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.SELF;

import org.junit.jupiter.api.Test;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.event.Event;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;

class FencingNotesTest {
    private final CoordinatedCluster cluster =
            new CoordinatedCluster("<nodes/><resources>" + CoordinatedCluster.DEVICE + "</resources>").settle();
    private final FencingNotes notes = new FencingNotes(cluster.members.known);

    private Fencing reboot() {
        cluster.members.apply(new Entry.FenceRequest(NODE1, "reboot", "root", "a test", 100));
        return cluster.settle().state().fencings().get(NODE1);
    }

    private Fencing recorded() {
        notes.decide();
        cluster.members.effects();
        return cluster.state().fencingHistory().get(0);
    }

    @Test
    void aSecondOffAndAFailedOnAreAddedOnceTheAttemptHasEnded() {
        Fencing attempt = reboot();
        notes.ended(new Event.FencingEnded(attempt, Outcome.CONFIRMED, "off"));
        notes.takeoverSwitchedOff(NODE1);
        notes.decide();
        assertThat(cluster.members.submitted()).isEmpty();

        cluster.members.apply(new Entry.FenceResult(NODE1, attempt.id(), SELF, Outcome.CONFIRMED, "off", 100));
        notes.ended(new Event.FencingEnded(attempt, Outcome.PENDING, "on failed"));
        notes.ended(new Event.FencingEnded(attempt, Outcome.PENDING, "on failed"));

        assertThat(recorded().said()).isEqualTo("off; switched off again by the two-node takeover; on failed");
    }

    @Test
    void aLateResultIsAddedWithoutChangingTheOutcome() {
        Fencing attempt = reboot();
        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));
        notes.ended(new Event.FencingEnded(attempt, Outcome.CONFIRMED, "off"));

        assertThat(recorded().said()).endsWith("; late result confirmed: off");
        assertThat(recorded().outcome()).isEqualTo(Outcome.OVERTAKEN);
    }
}
