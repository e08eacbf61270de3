package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.core.request.Verb;
import org.systole.core.state.LogLevel;

class RequestTextCheckTest {
    @Test
    void starsInsideAValueWaitUntilEveryNodeRestoresThem() {
        int earlier = LogLevel.MASKED_PARTS - 1;
        assertThat(RequestTextCheck.refusal(change("options", "ro,password=***"), earlier))
                .isPresent();
        assertThat(RequestTextCheck.refusal(change("options", "ro,password=***"), LogLevel.MASKED_PARTS))
                .isEmpty();
        assertThat(RequestTextCheck.refusal(change("password", "***"), earlier)).isEmpty();
    }

    @Test
    void aRestartWaitsUntilEveryNodeKnowsTheRequest() {
        Verb restart = new Verb.Restart(new ResourceId("web"), Optional.empty(), "test");

        assertThat(RequestTextCheck.refusal(restart, LogLevel.OLDEST_PEER)
                        .orElseThrow()
                        .toString())
                .contains("finish the upgrade", "systole resource disable web --wait");
        assertThat(RequestTextCheck.refusal(restart, LogLevel.REQUESTED_RESTARTS))
                .isEmpty();
    }

    private static Verb change(String name, String value) {
        Element pair = Element.of("nvpair", "id", "p", "name", name, "value", value);
        return new Verb.ChangeConfiguration(
                new CibRequest(Operation.MODIFY, "", Optional.of(pair), "ana", "test", ""), "test", false);
    }
}
