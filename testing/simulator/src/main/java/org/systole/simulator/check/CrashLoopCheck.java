package org.systole.simulator.check;

import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Observation;

/** A service that keeps crashing moves to a node that can run it, unless it has a {@code migration-threshold}. */
public final class CrashLoopCheck implements Check {
    /** The manual's five, after which it must not start there again. */
    private static final int CRASHES = 5;

    private final Facts facts;

    public CrashLoopCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void observed(Observation seen) {
        if (seen.kind() == Observation.Kind.STARTED && isCrashLoop(seen) && facts.isMembershipSettled()) {
            facts.configured()
                    .resource(seen.resource())
                    .filter(resource -> resource.meta("migration-threshold", "").isEmpty()
                            && resource.onFail("monitor").stream().allMatch("restart"::equals)
                            && facts.isIndependent(resource)
                            && !facts.isHeld(resource))
                    .flatMap(resource -> facts.members().stream()
                            .filter(node -> !node.equals(seen.node()) && canRun(resource, node))
                            .findFirst())
                    .ifPresent(other ->
                            facts.cluster.report("keeps-crashing", seen + " again, although it could run on " + other));
        }
    }

    /** Any other step might have cleared the failures, or have changed where the service may run. */
    private boolean isCrashLoop(Observation start) {
        Episode episode = facts.episode();
        return episode.steps.size() == 1
                && episode.steps.get(0).startsWith("crash")
                && episode.seen(Observation.Kind.FAILED)
                                .filter(failure -> failure.detail().equals("monitor")
                                        && failure.node().equals(start.node())
                                        && failure.resource().equals(start.resource()))
                                .count()
                        >= CRASHES;
    }

    private boolean canRun(Resource resource, NodeId node) {
        return new Permission(facts, resource, node, false).isGiven()
                && !facts.cluster.devices.cannotUnfence(node)
                && !facts.cluster.machine(node).faults.canFail()
                && facts.failures.all().noneMatch(failure -> failure.node().equals(node));
    }
}
