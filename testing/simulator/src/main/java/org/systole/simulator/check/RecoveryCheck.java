package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.AgentCall;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/**
 * A recovery does not wait for probes on other nodes, a failed stop is not repeated, and a hold does not end
 * {@code on-fail=stop}.
 */
public final class RecoveryCheck implements Check {
    private static final long IDLE_MILLIS = 900;
    private static final long REACTION_MILLIS = 200;

    private final Facts facts;

    /** The failed monitors and failure reports of this episode. */
    private final List<Observation> failures = new ArrayList<>();

    /** When the configuration or a node last changed, either of which can delay a recovery. */
    private long lastChange;

    /** The primitives that {@code on-fail=stop} kept down before the present holds and agent faults. */
    private final Set<String> keptDown = new HashSet<>();

    public RecoveryCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration()) || !facts.isMembershipSettled()) {
                lastChange = facts.cluster.agenda.now();
            }
        });
    }

    @Override
    public void beforeStep(Step step) {
        if (!step.startsWith("wait|fail|systole maintenance|systole resource (un)?manage")) {
            keptDown.clear();
        }
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (result.succeeded()
                && step.startsWith("systole resource fail \\S+ \\S+")
                && !step.words().contains("--dry-run")) {
            failures.add(new Observation(
                    facts.cluster.agenda.now(),
                    Observation.Kind.FAILED,
                    new NodeId(step.words().get(4)),
                    step.words().get(3),
                    "monitor"));
        }
    }

    @Override
    public void observed(Observation seen) {
        if (seen.is(Observation.Kind.CALLED, "stop") && facts.isMember(seen.node())) {
            requireFirstAttempt(seen);
            cause(seen).ifPresent(failure -> requirePromptRecovery(failure, seen));
        }
        if (seen.is(Observation.Kind.CALLED, "start") && keptDown.contains(seen.resource())) {
            facts.cluster.report("lasting-failure-ended", seen + " without a cleanup");
        }
        if (seen.is(Observation.Kind.FAILED, "monitor")) {
            failures.add(seen);
        } else if (seen.resource().isEmpty()) {
            failures.clear();
            keptDown.clear();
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

    /** The stop has begun just as a probe has ended, and nothing else was in progress. */
    private void requirePromptRecovery(Observation failure, Observation stop) {
        List<AgentCall> recent = facts.cluster.calls.stream()
                .filter(call -> call.begin() < stop.at() && call.end() > stop.at() - IDLE_MILLIS)
                .toList();
        if (stop.at() - failure.at() > IDLE_MILLIS
                && recent.stream().allMatch(call -> isDispensable(call, failure, stop))) {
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
    private boolean isDispensable(AgentCall call, Observation failure, Observation stop) {
        List<NodeId> places = facts.places(call.resource(), false);
        return call.action().equals("probe")
                && !call.node().equals(stop.node())
                && !call.node().equals(failure.node())
                && !places.contains(call.node())
                && facts.configured()
                        .resource(call.resource())
                        .filter(probed -> probed.isCloned()
                                || !places.isEmpty()
                                || facts.episode()
                                        .seen(Observation.Kind.STOPPED)
                                        .anyMatch(stopped -> stopped.resource().equals(probed.id())
                                                && stopped.at() >= Math.max(failure.at(), lastChange)))
                        .isPresent();
    }

    /** A failed monitor that requires this stop, and has not been answered by a stop of its own resource yet. */
    private Optional<Observation> cause(Observation stop) {
        return failures.stream()
                .filter(failure -> !isAnswered(failure))
                .filter(failure -> stop.at() - lastChange > IDLE_MILLIS
                        && facts.isMembershipSettled()
                        && facts.configured().option("batch-limit", "0").equals("0"))
                .filter(failure -> facts.configured()
                        .resource(failure.resource())
                        .filter(failed -> !facts.isHeld(failed)
                                && failed.onFail("monitor").stream().allMatch("restart"::equals))
                        .isPresent())
                .filter(failure -> facts.configured()
                        .resource(stop.resource())
                        .filter(stopped -> isAfter(stopped, failure.resource()))
                        .isPresent())
                .findFirst();
    }

    /** After a cleanup, the failure counts only once its probe has found it again. */
    private boolean isAnswered(Observation failure) {
        return facts.cluster.calls.stream()
                .anyMatch(call -> call.end() >= failure.at()
                        && call.node().equals(failure.node())
                        && call.resource().equals(failure.resource()));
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
        failures.clear();
        if (facts.isMembershipSettled()
                && !facts.configured().is("maintenance-mode")
                && facts.configured().primitives().stream().noneMatch(facts::mayBeUnmanaged)
                && facts.cluster.nodes().stream().noneMatch(node -> facts.isSet(node, "maintenance"))) {
            facts.configured().primitives().stream()
                    .filter(primitive -> primitive.meta("failure-timeout", "").isEmpty()
                            && facts.places(primitive.id(), false).isEmpty()
                            && facts.episode()
                                    .seen(Observation.Kind.FAILED)
                                    .anyMatch(seen -> facts.failures
                                            .answeredWith(primitive, "stop")
                                            .anyMatch(seen::equals)))
                    .map(Resource::id)
                    .forEach(keptDown::add);
        }
    }
}
