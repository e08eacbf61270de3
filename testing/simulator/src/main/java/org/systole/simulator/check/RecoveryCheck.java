package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import org.systole.simulator.cluster.Observation;

/** A recovery does not wait for probes on other nodes, and a failed stop is not repeated. */
public final class RecoveryCheck implements Check {
    private static final long PROMPT_MILLIS = 5000;

    private final Facts facts;

    public RecoveryCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void observed(Observation seen) {
        if (seen.is(Observation.Kind.CALLED, "stop") && facts.isMember(seen.node())) {
            requireFirstAttempt(seen);
        }
    }

    private void requireFirstAttempt(Observation stop) {
        Episode episode = facts.episode();
        boolean failedBefore = episode.seen(Observation.Kind.FAILED)
                .anyMatch(failure -> failure.detail().equals("stop")
                        && failure.resource().equals(stop.resource())
                        && failure.node().equals(stop.node()));
        boolean forgotten = episode.hasNodeFault()
                || episode.steps.stream()
                        .anyMatch(step -> step.text().matches(".*(cleanup|refresh|crm_failcount|repair).*"));
        if (failedBefore
                && !forgotten
                && facts.configured().resource(stop.resource()).isPresent()) {
            facts.cluster.report("failed-stop-repeated", stop + " again, without a cleanup");
        }
    }

    @Override
    public void settled() {
        Episode episode = facts.episode();
        List<Observation> failures = episode.seen(Observation.Kind.FAILED).toList();
        boolean simple = episode.beganCalm
                && !episode.hasNodeFault()
                && failures.size() == 1
                && facts.configured().option("batch-limit", "0").equals("0")
                && failures.get(0).detail().equals("monitor")
                && episode.configurations.size() == 1
                && episode.steps.stream()
                        .allMatch(step -> step.startsWith(
                                "crash|repair|slow \\S+ \\S+ probe|systole resource (refresh|cleanup)"));
        if (simple) {
            judge(failures.get(0));
        }
    }

    private void judge(Observation failure) {
        Optional<Resource> primitive = facts.configured()
                .resource(failure.resource())
                .filter(resource -> !facts.isHeld(resource)
                        && resource.onFail("monitor").stream().allMatch("restart"::equals));
        List<Observation> calls = facts.episode().seen(Observation.Kind.CALLED).toList();
        // A probe on the same node may have to be awaited.
        boolean mayWait = calls.stream()
                .anyMatch(call ->
                        call.detail().equals("probe") ? call.node().equals(failure.node()) : call.at() < failure.at());
        if (primitive.isPresent()
                && !mayWait
                && calls.stream()
                        .noneMatch(call ->
                                call.detail().matches("stop|demote") && call.at() - failure.at() < PROMPT_MILLIS)) {
            facts.cluster.report("slow-recovery", "nothing was stopped within 5 s after " + failure);
        }
    }
}
