package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.AgentCall;
import org.systole.simulator.cluster.Observation;

/** A recovery does not wait for probes on other nodes, and a failed stop is not repeated. */
public final class RecoveryCheck implements Check {
    private static final long IDLE_MILLIS = 900;
    private static final long REACTION_MILLIS = 200;

    private final Facts facts;

    /** The last failed monitor, until its resource is stopped or the situation changes. */
    private Observation unanswered;

    private int version;

    public RecoveryCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void observed(Observation seen) {
        if (seen.is(Observation.Kind.CALLED, "stop") && facts.isMember(seen.node())) {
            requireFirstAttempt(seen);
            cause(seen).ifPresent(failure -> requirePromptRecovery(failure, seen));
        }
        if (seen.is(Observation.Kind.FAILED, "monitor") && facts.isMembershipSettled()) {
            unanswered = seen;
            version = facts.episode().configurations.size();
        } else if (unanswered != null && supersedes(seen)) {
            unanswered = null;
        }
    }

    /** After a cleanup, the failure counts only once its probe has found it again. */
    private boolean supersedes(Observation seen) {
        return seen.resource().isEmpty()
                || seen.kind() == Observation.Kind.FAILED
                || (seen.kind() == Observation.Kind.CALLED
                        && seen.resource().equals(unanswered.resource())
                        && seen.node().equals(unanswered.node()));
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

    /** The stop has begun just as a probe has ended, and nothing else was in progress. */
    private void requirePromptRecovery(Observation failure, Observation stop) {
        List<AgentCall> recent = facts.cluster.calls.stream()
                .filter(call -> call.begin() < stop.at() && call.end() > stop.at() - IDLE_MILLIS)
                .toList();
        if (stop.at() - failure.at() > IDLE_MILLIS
                && recent.stream().allMatch(call -> !call.node().equals(failure.node()) && isDispensable(call, stop))) {
            recent.stream()
                    .filter(probe -> probe.begin() < stop.at() - IDLE_MILLIS
                            && probe.end() <= stop.at()
                            && probe.end() > stop.at() - REACTION_MILLIS)
                    .findFirst()
                    .ifPresent(probe -> facts.cluster.report(
                            "slow-recovery", "after " + failure + ", " + stop + " only after " + probe));
        }
    }

    /** A probe is needed if it can find a dependent on the same node, or a resource whose place is unknown. */
    private boolean isDispensable(AgentCall call, Observation stop) {
        List<NodeId> places = facts.places(call.resource(), false);
        return call.action().equals("probe")
                && !call.node().equals(stop.node())
                && !places.contains(call.node())
                && facts.configured()
                        .resource(call.resource())
                        .filter(probed -> probed.isCloned() || !places.isEmpty())
                        .isPresent();
    }

    /** A failed monitor that requires this stop, and has not been answered by a stop of its own resource yet. */
    private Optional<Observation> cause(Observation stop) {
        return Optional.ofNullable(unanswered)
                .filter(failure -> facts.episode().configurations.size() == version
                        && facts.configured().option("batch-limit", "0").equals("0"))
                .filter(failure -> facts.configured()
                        .resource(failure.resource())
                        .filter(failed -> !facts.isHeld(failed)
                                && failed.onFail("monitor").stream().allMatch("restart"::equals))
                        .isPresent())
                .filter(failure -> facts.configured()
                        .resource(stop.resource())
                        .filter(stopped -> isAfter(stopped, failure.resource()))
                        .isPresent());
    }

    private boolean isAfter(Resource resource, String failed) {
        return resource.id().equals(failed)
                || facts.configured()
                        .needsOf(resource)
                        .filter(need -> need.kind() == Dependency.Kind.ORDER && !need.primaryPromoted())
                        .anyMatch(need -> need.primary().primitives().stream()
                                .anyMatch(primary -> primary.id().equals(failed)));
    }

    @Override
    public void settled() {
        unanswered = null;
    }
}
