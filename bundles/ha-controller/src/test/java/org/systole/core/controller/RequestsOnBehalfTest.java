package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.controller.event.Effect;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

/** The coordinator judges once more, whatever the node that was asked has found. */
class RequestsOnBehalfTest {
    private static final Verb DRAIN = new Verb.Drain(NODE1, "ana crm_node");
    private static final Verb CONFIGURE = new Verb.ChangeConfiguration(
            new CibRequest(
                    CibRequest.Operation.CREATE,
                    "",
                    Optional.of(Element.of("primitive", "id", "a", "class", "ocf")
                            .with("provider", "heartbeat")
                            .with("type", "Dummy")),
                    "ana",
                    "cibadmin",
                    ""),
            "ana cibadmin");

    private final Members members = new Members("<resources/>", "systole:node", LogLevel.WORD + LogLevel.NEWEST);

    private List<Effect> asked(Verb verb, String group) {
        new Requests(members.known).asked(1, new Verb.OnBehalf(verb, Caller.user("ana", List.of(group))));
        return members.known.takeEffects();
    }

    @Test
    void nothingIsProposedForSomebodyWhoMayNot() {
        for (Verb verb : List.of(DRAIN, CONFIGURE, new Verb.CleanUp(new ResourceId("a"), Optional.empty(), "ana"))) {
            assertThat(asked(verb, "users"))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Effect.Reply.class,
                            reply -> assertThat(reply.answer())
                                    .isInstanceOfSatisfying(
                                            Answer.Refused.class,
                                            no -> assertThat(no.code()).isEqualTo(4)));
        }
    }

    @Test
    void whatMayBeDoneIsProposedAsForAnybody() {
        assertThat(asked(DRAIN, Caller.MEMBERS))
                .singleElement()
                .isInstanceOfSatisfying(
                        Effect.Submit.class, s -> assertThat(s.entry()).isInstanceOf(Entry.SetAttribute.class));
        assertThat(asked(CONFIGURE, Caller.MEMBERS))
                .singleElement()
                .isInstanceOfSatisfying(
                        Effect.Submit.class, s -> assertThat(s.entry()).isInstanceOf(Entry.Configure.class));
    }
}
