package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.core.request.Verb;

class RequestRouterTest {
    @ParameterizedTest
    @MethodSource("org.systole.core.request.VerbSamples#all")
    void onlyAgentAttributesAreHandledLocally(Verb verb) {
        String route = verb.accept(new RequestRouter<>(request -> "local", request -> "coordinator"));

        assertThat(route).isEqualTo(verb instanceof Verb.TakeAttribute ? "local" : "coordinator");
    }
}
