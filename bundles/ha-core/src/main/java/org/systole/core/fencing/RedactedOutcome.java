package org.systole.core.fencing;

import java.util.List;
import java.util.Map;
import org.systole.api.agent.ResourceAgent.Step;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.support.Redaction;

/** Masks the secrets in a driver's texts, which can quote its device, and reach the fencing history. */
final class RedactedOutcome {
    private RedactedOutcome() {}

    static Outcome of(Outcome outcome, Map<String, String> parameters) {
        Redaction redaction = Redaction.ofParameters(parameters);
        List<Step> steps = outcome.steps().stream()
                .map(step -> new Step(redaction.text(step.what()), step.took()))
                .toList();
        if (outcome instanceof Outcome.Confirmed confirmed) {
            return new Outcome.Confirmed(confirmed.observed(), steps, confirmed.names(), confirmed.verified());
        }
        return outcome instanceof Outcome.Failed failed
                ? new Outcome.Failed(redaction.text(failed.reason()), steps, outcome.observed())
                : new Outcome.Unknown(redaction.text(((Outcome.Unknown) outcome).reason()), steps, outcome.observed());
    }
}
