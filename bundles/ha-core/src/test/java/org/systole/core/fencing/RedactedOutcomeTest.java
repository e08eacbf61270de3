package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Step;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;

class RedactedOutcomeTest {
    @Test
    void changesOnlyTheTexts() {
        assertThat(outcomes("hunter2").stream()
                        .map(outcome -> RedactedOutcome.of(outcome, Map.of("passwd", "hunter2"))))
                .containsExactlyElementsOf(outcomes("***"));
    }

    private static List<Outcome> outcomes(String password) {
        List<Step> steps = List.of(new Step("sent " + password, Duration.ofSeconds(1)));
        TreeMap<String, PowerState> observed = new TreeMap<>(Map.of("1", PowerState.OFF));
        return List.of(
                new Outcome.Confirmed(observed, steps, new TreeMap<>(Map.of("1", "node1")), false),
                new Outcome.Failed(password + " is wrong", steps, observed),
                new Outcome.Unknown(password + " got no response", steps, observed));
    }
}
