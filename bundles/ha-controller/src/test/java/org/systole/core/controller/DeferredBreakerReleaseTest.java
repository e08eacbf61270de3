package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;

import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

class DeferredBreakerReleaseTest {
    private static OneOfTwo releaseWithoutQuorum(String reason) {
        return new OneOfTwo(NODE1).losePeer().tell(new Event.Asked(1, new Verb.ReleaseBrake(reason, "root")));
    }

    private static String reasonWithQuorum(OneOfTwo node) {
        return node.see(true)
                .elect()
                .after(2)
                .state
                .fencing()
                .brake()
                .released()
                .reason();
    }

    @Test
    void isAcceptedAtOnceAndCommittedWithQuorum() {
        OneOfTwo node = releaseWithoutQuorum("cable replaced");

        assertThat(node.answers).singleElement().isInstanceOf(Answer.Done.class);
        assertThat(reasonWithQuorum(node)).isEqualTo("cable replaced");
    }

    @Test
    void expiresWithTheFencingsThatItWasMeantFor() {
        assertThat(reasonWithQuorum(releaseWithoutQuorum("cable replaced").after(601)))
                .isEmpty();
    }

    @Test
    void needsAReason() {
        assertThat(releaseWithoutQuorum(" ").answers).singleElement().isInstanceOf(Answer.Refused.class);
    }
}
