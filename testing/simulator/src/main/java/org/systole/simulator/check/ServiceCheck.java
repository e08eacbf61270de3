package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.AgentFaults;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedAgent;
import org.systole.simulator.cluster.Violation;

/**
 * In the end, every service runs that can: no stopped primitive could be added to what runs without breaking a rule,
 * and a promotable clone has a primary. That needs no cleanup, and no more nodes than a quorum.
 */
public final class ServiceCheck implements Check {
    private final ObservedFacts facts;

    public ServiceCheck(ObservedFacts facts) {
        this.facts = facts;
    }

    @Override
    public Optional<Violation> unmet() {
        return unmetWithout(Set.of());
    }

    /** Nothing starts on these nodes, or in place of what they may run. */
    Optional<Violation> unmetWithout(Set<NodeId> excluded) {
        if (!facts.isMembershipSettled() || facts.configured().is("shutdown-lock")) {
            return Optional.empty();
        }
        return facts.configured().primitives().stream()
                .filter(primitive -> !facts.isHeld(primitive) && !involves(primitive, excluded))
                .flatMap(primitive -> Stream.of(false, true)
                        .flatMap(promoted -> unusedNode(primitive, promoted, excluded).stream()
                                .map(node -> new Violation(
                                        kind(primitive, promoted),
                                        primitive.id() + (promoted ? " is not promoted" : " does not run")
                                                + ", although it could on " + node))))
                .findFirst();
    }

    private boolean involves(Resource primitive, Set<NodeId> nodes) {
        return nodes.stream()
                .anyMatch(node -> facts.configured().related(primitive).stream()
                        .anyMatch(other -> facts.world.machine(node).runs(other.id())));
    }

    private String kind(Resource primitive, boolean promoted) {
        boolean failed = facts.configured().related(primitive).stream()
                .anyMatch(other -> facts.failures.of(other).findAny().isPresent());
        return (promoted ? "not-promoted" : "stays-down")
                + (failed ? "/after-failure" : facts.configured().countsCapacity() ? "/capacity" : "");
    }

    private Optional<NodeId> unusedNode(Resource primitive, boolean promoted, Set<NodeId> excluded) {
        List<NodeId> places = facts.places(primitive.id(), promoted);
        int wanted = promoted
                ? (primitive.isPromotable() ? 1 : 0)
                : primitive.isCloned() ? Integer.parseInt(primitive.top().meta("clone-max", "1000")) : 1;
        if (places.size() >= wanted
                || facts.configured().related(primitive).stream()
                        .anyMatch(other -> facts.failures
                                .answeredWith(other, "stop|ignore|demote")
                                .findAny()
                                .isPresent())) {
            return Optional.empty();
        }
        return facts.members().stream()
                .filter(node -> !excluded.contains(node))
                .filter(node -> !facts.cannotUnfence(node) && !facts.awaitsFencing(node))
                .filter(node -> !places.contains(node) && new Permission(facts, primitive, node, promoted).isGiven())
                .filter(node -> promoted ? hasPromotionScore(primitive, node) : hasCapacity(primitive, node))
                .filter(node -> !isExcludedByFailure(primitive, node, places.isEmpty())
                        && satisfiesDependencies(primitive, node, promoted))
                .findFirst();
    }

    private boolean hasPromotionScore(Resource primitive, NodeId node) {
        return facts.world.machine(node).runs(primitive.id())
                && (primitive.agent().equals(SimulatedAgent.STATEFUL)
                        || facts.configured().attributes(node).containsKey("master-" + primitive.id()))
                && primitive.top().primitives().size() == 1;
    }

    /** A stopped resource that waits for another one keeps its room, as in Pacemaker, but not from that one. */
    private boolean hasCapacity(Resource primitive, NodeId node) {
        int needed = facts.configured().primitives().stream()
                .filter(other -> other.id().equals(primitive.id())
                        || facts.world.machine(node).runs(other.id())
                        || (isWaiting(other, node) && !isOrderedAfter(other, primitive)))
                .mapToInt(Resource::utilization)
                .sum();
        return !facts.configured().countsCapacity()
                || needed <= facts.configured().capacity(node);
    }

    private boolean isOrderedAfter(Resource dependent, Resource prerequisite) {
        return !dependent.top().id().equals(prerequisite.top().id())
                && facts.configured()
                        .needsOf(dependent)
                        .anyMatch(need -> need.isOrder()
                                && prerequisite.isIn(need.primary().id()));
    }

    private boolean isWaiting(Resource primitive, NodeId node) {
        return (primitive.isCloned() || facts.places(primitive.id(), false).isEmpty())
                && new Permission(facts, primitive, node, false).prohibition().isEmpty();
    }

    /** A failure bans a node, unless retries are on and the service runs nowhere. */
    private boolean isExcludedByFailure(Resource primitive, NodeId node, boolean runsNowhere) {
        List<Resource> family = primitive.top().primitives();
        boolean retried = runsNowhere
                && Resource.isTrue(facts.configured().option("failure-retry", "true"))
                && !primitive.isCloned()
                && family.stream()
                        .allMatch(member -> facts.failures
                                        .answeredWith(member, "fence|standby")
                                        .findAny()
                                        .isEmpty()
                                && facts.failures
                                        .of(member)
                                        .noneMatch(failure -> failure.detail().equals("stop")));
        return family.stream()
                        .anyMatch(member -> facts.world
                                .machine(node)
                                .faults
                                .canFail(member.id(), "start", "promote", "monitor", AgentFaults.CRASH))
                || (!retried
                        && family.stream()
                                .flatMap(facts.failures::of)
                                .anyMatch(failure ->
                                        failure.node().equals(node) && !(runsNowhere && isMereCrash(failure))))
                || facts.configured().primitives().stream()
                        .flatMap(other -> facts.failures.answeredWith(other, "standby"))
                        .anyMatch(failure -> failure.node().equals(node));
    }

    /** Without a {@code migration-threshold}, crashes never keep a service down, even if retries are off. */
    private boolean isMereCrash(Observation failure) {
        return failure.detail().equals("monitor")
                && facts.configured()
                        .resource(failure.resource())
                        .filter(resource ->
                                resource.meta("migration-threshold", "").isEmpty()
                                        && resource.onFail("monitor").stream().allMatch("restart"::equals))
                        .isPresent();
    }

    private boolean satisfiesDependencies(Resource primitive, NodeId node, boolean promoted) {
        return facts.configured()
                        .needsOf(primitive)
                        .filter(need -> promoted || !need.dependentPromoted())
                        .allMatch(need -> {
                            List<NodeId> places = facts.places(need.primary(), need.primaryPromoted());
                            return switch (need.kind()) {
                                case ORDER, START_ORDER ->
                                    !need.isInterleaved() ? !places.isEmpty() : places.contains(node);
                                case TOGETHER -> places.contains(node);
                                case APART -> isAway(need.primary(), node);
                                case PREFERENCE -> true;
                            };
                        })
                && facts.configured()
                        .dependentsOf(primitive)
                        .allMatch(need -> need.kind() != Dependency.Kind.APART || isAway(need.dependent(), node));
    }

    private boolean isAway(Resource other, NodeId node) {
        return !facts.partialPlaces(other, false).contains(node)
                && other.primitives().stream().noneMatch(primitive -> isWaiting(primitive, node));
    }
}
