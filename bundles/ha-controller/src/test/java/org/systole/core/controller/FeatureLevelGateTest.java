package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.core.request.Verb;
import org.systole.core.request.VerbSamples;
import org.systole.core.state.LogLevel;

class FeatureLevelGateTest {
    @ParameterizedTest
    @MethodSource("org.systole.core.request.VerbSamples#all")
    void theNewestLevelAllowsEveryRequest(Verb verb) {
        assertThat(verb.accept(new FeatureLevelGate(LogLevel.NEWEST))).isEmpty();
    }

    @Test
    void theCoordinatorRefusesWhatAnEarlierVersionCannotApply() {
        assertRefused(Verb.ChangeTicket.class, LogLevel.TICKETS, "tickets");
        assertRefused(Verb.KeepSecret.class, LogLevel.SECRETS, "secrets");
        assertRefused(Verb.KeepUser.class, LogLevel.USERS, "users");
    }

    private static void assertRefused(Class<? extends Verb> type, int required, String feature) {
        assertThat(effects(VerbSamples.of(type), required - 1))
                .containsExactly(NodeController.refuse(
                        1,
                        Requests.NOT_NOW,
                        "a node runs an earlier version that does not support " + feature
                                + "; update all nodes first"));
        assertThat(effects(VerbSamples.of(type), required)).singleElement().isInstanceOf(Effect.Submit.class);
    }

    private static List<Effect> effects(Verb verb, int level) {
        Members members = new Members("<resources/>", "systole:node", LogLevel.WORD + level);
        new Requests(members.known).asked(1, verb);
        return members.known.takeEffects();
    }
}
