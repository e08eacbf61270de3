package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.cib.CibRequest;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.RenderedCib;

class ConfigurationChangeQueueTest {
    private final Members members = new Members("<resources/>", "systole:node", LogLevel.WORD + LogLevel.NEWEST);
    private final ConfigurationChangeQueue queue = new ConfigurationChangeQueue(members.known, new RenderedCib());
    private Effect.Submit first;

    @BeforeEach
    void queueTwoChanges() {
        CibRequest bump = new CibRequest(CibRequest.Operation.BUMP, "", Optional.empty(), "root", "test", "");
        queue.add(1, new Verb.ChangeConfiguration(bump, "root"), Optional.empty());
        queue.add(2, new Verb.ChangeConfiguration(bump, "root"), Optional.empty());
        List<Effect> effects = members.known.takeEffects();
        assertThat(effects).hasSize(1);
        first = (Effect.Submit) effects.get(0);
    }

    @Test
    void aChangeWithAnUnknownOutcomeIsNotRepeatedAndTheNextOneFollows() {
        members.apply(first.entry());
        members.known.settled(first.ticket(), new Submission(Submission.How.UNKNOWN, "timeout"));
        queue.decide();

        assertThat(members.effects()).hasSize(2).contains(new Effect.Reply(1, new Answer.Unknown("timeout")));
        queue.decide();
        assertThat(members.submitted()).isEmpty();
        assertThat(members.known.state.version().epoch()).isEqualTo(6);
    }

    @Test
    void aFormerCoordinatorTellsWaitingClientsToRetry() {
        members.known.leadership = new Leadership(2, Optional.of(Members.NODE1), false);
        queue.decide();

        assertThat(members.known.takeEffects())
                .containsExactly(NodeController.refuse(2, Requests.NOT_NOW, "node3 is no longer the coordinator"));
    }
}
