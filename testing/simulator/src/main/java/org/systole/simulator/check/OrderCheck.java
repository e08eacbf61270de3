package org.systole.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;

/** Mandatory orders and capacities hold at the moment at which an agent is called. */
public final class OrderCheck implements Check {
    private final Facts facts;

    /**
     * The primitives that have ended or failed without the cluster's decision, which it may not know yet. A
     * coordinator whose process has started after the given time has never seen their machine.
     */
    private final Map<String, Long> disturbed = new TreeMap<>();

    private final Map<NodeId, Long> processStarts = new TreeMap<>();

    /** The primitives that were cleaned up in this episode, each with the node. */
    private final Set<List<String>> unprobed = new HashSet<>();

    /** The instances that have ended or failed without the cluster's decision, each as primitive and node. */
    private final Set<List<String>> lost = new HashSet<>();

    /** The committed state before the latest intent for each primitive and node. */
    private final Map<List<String>, ClusterState> decidedIn = new HashMap<>();

    /** The dependents that ran on when their prerequisite started, and may still be migrated instead of restarted. */
    private final Set<String> awaitingMigration = new TreeSet<>();

    /** The primitives whose last operation is a failed start, each with the node. */
    private final Map<String, NodeId> failedStarts = new TreeMap<>();

    public OrderCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (entry instanceof Entry.CleanUp cleanUp) {
                cleanUp.node()
                        .map(List::of)
                        .orElse(facts.cluster.nodes())
                        .forEach(node -> unprobed.add(List.of(cleanUp.resource().value(), node.value())));
            } else if (entry instanceof Entry.Intents intents) {
                intents.intents()
                        .forEach(intent -> decidedIn.put(
                                List.of(intent.resource().value(), intent.node().value()), before));
            }
        });
    }

    @Override
    public void observed(Observation seen) {
        if (seen.kind() == Observation.Kind.PROCESS_STARTED) {
            processStarts.put(seen.node(), seen.at());
        } else if (seen.kind() == Observation.Kind.DIED && seen.detail().equals("with its machine")) {
            disturbed.merge(seen.resource(), seen.at(), Math::max);
        } else if (seen.kind() == Observation.Kind.DIED || seen.kind() == Observation.Kind.FAILED) {
            disturbed.put(seen.resource(), Long.MAX_VALUE);
        }
        switch (seen.kind()) {
            case DIED, FAILED -> lost.add(List.of(seen.resource(), seen.node().value()));
            case STARTED, MIGRATED ->
                lost.remove(List.of(seen.resource(), seen.node().value()));
            default -> {}
        }
        switch (seen.kind()) {
            case DIED, STOPPED, MIGRATED -> awaitingMigration.remove(seen.resource());
            default -> {}
        }
        if (seen.is(Observation.Kind.FAILED, "start")) {
            failedStarts.put(seen.resource(), seen.node());
        } else if (seen.kind() == Observation.Kind.CALLED) {
            failedStarts.remove(seen.resource());
        }
        // Without quorum, a node acts only on its own resources.
        if (seen.kind() != Observation.Kind.CALLED || !facts.isMember(seen.node())) {
            return;
        }
        Machine machine = facts.cluster.machine(seen.node());
        boolean promotion = seen.detail().equals("promote") || seen.detail().equals("demote");
        boolean active = promotion ? machine.isPromoted(seen.resource()) : machine.runs(seen.resource());
        if (!active && seen.detail().matches("start|promote")) {
            report(
                    "order/start",
                    seen,
                    (configured, resource) -> missingPrerequisite(configured, resource, seen.node(), promotion));
        } else if (active && seen.detail().matches("stop|demote")) {
            report(
                    "order/stop",
                    seen,
                    (configured, resource) -> activeDependent(configured, resource, seen.node(), promotion));
        }
        if (seen.detail().equals("start") && !active) {
            report(
                    "order/restart",
                    seen,
                    (configured, resource) -> staleDependents(configured, resource, seen.node())
                            .filter(order -> !isMigratable(order.dependent()))
                            .findFirst()
                            .map(order -> "leaves the dependent of the order '" + order + "' running"));
            facts.episode()
                    .inEveryVersion(
                            seen.resource(),
                            (configured, resource) -> staleDependents(configured, resource, seen.node())
                                    .filter(order -> isMigratable(order.dependent()))
                                    .findFirst()
                                    .map(order -> order.dependent()
                                            .primitives()
                                            .getFirst()
                                            .id()))
                    .ifPresent(awaitingMigration::add);
            report("capacity/start", seen, (configured, resource) -> overload(configured, resource, machine));
        }
    }

    private void report(String kind, Observation call, BiFunction<Configured, Resource, Optional<String>> finding) {
        facts.episode()
                .inEveryVersion(call.resource(), finding)
                .ifPresent(text -> facts.cluster.report(
                        kind, call.detail() + " of " + call.resource() + " on " + call.node() + " " + text));
    }

    @Override
    public void settled() {
        unprobed.clear();
        awaitingMigration.forEach(dependent -> facts.cluster.report(
                "order/restart", dependent + " was neither restarted nor migrated after its prerequisite had started"));
        awaitingMigration.clear();
        if (facts.isMembershipSettled()) {
            disturbed
                    .keySet()
                    .removeIf(id -> facts.configured()
                                    .resource(id)
                                    .filter(facts::isHeld)
                                    .isEmpty()
                            && facts.configured().resource(id).stream()
                                    .flatMap(primitive -> facts.failures.answeredWith(primitive, "ignore"))
                                    .findAny()
                                    .isEmpty());
        }
    }

    private boolean isDoubtful(Resource resource) {
        long coordinatorStart = facts.cluster
                .log
                .committed()
                .coordinator()
                .map(processStarts::get)
                .orElse(0L);
        return isOutOfControl(resource)
                || resource.primitives().stream()
                        .anyMatch(primitive -> disturbed.getOrDefault(primitive.id(), -1L) >= coordinatorStart);
    }

    private boolean isOutOfControl(Resource resource) {
        return resource.primitives().stream()
                .anyMatch(primitive -> facts.mayBeUnmanaged(primitive)
                        || facts.failures
                                .answeredWith(primitive, "block")
                                .findAny()
                                .isPresent()
                        || facts.places(primitive.id(), false).stream()
                                .anyMatch(node -> !facts.isMember(node)
                                        || facts.isSet(node, "maintenance")
                                        || facts.cluster.machine(node).faults.undeployed));
    }

    private static boolean isLocal(Configured configured, Dependency order) {
        return order.isInterleaved()
                || configured
                        .dependencies()
                        .contains(new Dependency(
                                Dependency.Kind.TOGETHER,
                                order.dependent(),
                                order.dependentPromoted(),
                                order.primary(),
                                order.primaryPromoted()));
    }

    private Optional<String> missingPrerequisite(
            Configured configured, Resource resource, NodeId node, boolean promotion) {
        return configured
                .needsOf(resource)
                .filter(order -> order.isOrder() && order.dependentPromoted() == promotion)
                // A start order concerns only the beginning of a group.
                .filter(order -> order.kind() == Dependency.Kind.ORDER
                        || order.dependent().primitives().get(0).id().equals(resource.id()))
                .filter(order -> order.kind() == Dependency.Kind.ORDER || !hasChanged(order.primary()))
                .filter(order -> order.primary().primitives().stream().anyMatch(member -> {
                    List<NodeId> places = facts.places(member.id(), order.primaryPromoted());
                    boolean local = isNeededLocally(configured, order, member);
                    if (order.kind() == Dependency.Kind.ORDER && hasFailedToStart(member)) {
                        return true;
                    }
                    if (local ? !places.contains(node) : places.isEmpty()) {
                        return !isDoubtful(order.primary());
                    }
                    return local ? isLeaving(configured, order, member, node) : isEnding(order, member, places, "stop");
                }))
                .findFirst()
                .map(order -> "breaks the order '" + order + "'");
    }

    private boolean hasFailedToStart(Resource member) {
        return failedStarts.containsKey(member.id())
                && !member.isCloned()
                && !member.onFail("start").contains("ignore")
                && facts.places(member.id(), false).stream().allMatch(failedStarts.get(member.id())::equals);
    }

    /** Whether it leaves the node, or one of its own prerequisites migrates from there. */
    private boolean isLeaving(Configured configured, Dependency order, Resource member, NodeId node) {
        return isEnding(order, member, List.of(node), "stop|migrate_to")
                || configured
                        .needsOf(member)
                        .filter(need -> order.kind() == Dependency.Kind.ORDER && isLocal(configured, need))
                        .anyMatch(need -> need.primary().primitives().stream()
                                .anyMatch(first -> isEnding(need, first, List.of(node), "migrate_to")));
    }

    /** Whether the cluster itself is ending the required role in all these places, which no hold excuses. */
    private boolean isEnding(Dependency order, Resource member, List<NodeId> places, String actions) {
        return order.kind() == Dependency.Kind.ORDER
                && places.stream()
                        .allMatch(place -> facts.cluster.calls().stream()
                                .anyMatch(call -> call.node().equals(place)
                                        && call.resource().equals(member.id())
                                        && call.action().matches(order.primaryPromoted() ? "demote" : actions)
                                        && call.end() > facts.cluster.now()));
    }

    /** As in Pacemaker, a colocation with a cloned group is met by an instance whose first member runs. */
    private static boolean isNeededLocally(Configured configured, Dependency order, Resource member) {
        return isLocal(configured, order)
                && (order.isInterleaved()
                        || !order.primary().isCloned()
                        || order.primary().primitives().getFirst().id().equals(member.id()));
    }

    /** Whether it has stopped in this episode, perhaps after the dependent's start was decided. */
    private boolean hasChanged(Resource primary) {
        return facts.episode()
                .seen(Observation.Kind.STOPPED, Observation.Kind.DEMOTED)
                .anyMatch(seen -> primary.primitives().stream()
                        .anyMatch(primitive -> primitive.id().equals(seen.resource())));
    }

    private Optional<String> activeDependent(Configured configured, Resource resource, NodeId node, boolean demotion) {
        return configured
                .dependentsOf(resource)
                .filter(order -> order.kind() == Dependency.Kind.ORDER
                        && order.primaryPromoted() == demotion
                        && !isDoubtful(order.dependent()))
                .filter(order -> {
                    List<NodeId> places = facts.partialPlaces(order.dependent(), order.dependentPromoted());
                    if (isLocal(configured, order) && order.primary().isCloned()) {
                        return places.contains(node);
                    }
                    // A required stop waits only for the probes on its own node; see docs/internals/policy.md.
                    // As in Pacemaker, a clone's instance restarts only the dependents on its own node.
                    places = places.stream()
                            .filter(place -> place.equals(node)
                                    || !(order.primary().isCloned() || isBeingProbed(order.dependent(), place)))
                            .toList();
                    return !places.isEmpty()
                            && !order.isInterleaved()
                            && facts.places(resource.id(), demotion).size() == 1
                            && !(order.primary().isCloned()
                                    && (isOutOfControl(order.primary())
                                            || hasUnresolvedLoss(order.primary(), resource, node)));
                })
                .findFirst()
                .map(order -> "breaks the order '" + order + "'");
    }

    /** Whether it is a primitive that can migrate, a clone of one, or a group of them. */
    private static boolean isMigratable(Resource resource) {
        return (!resource.isCloned() || resource.primitives().size() == 1)
                && resource.primitives().stream()
                        .allMatch(primitive ->
                                primitive.meta("allow-migrate", "false").equals("true"));
    }

    /** What has run on the previous instance of a prerequisite stops before the next one starts. */
    private Stream<Dependency> staleDependents(Configured configured, Resource resource, NodeId node) {
        ClusterState decided = decidedIn.get(List.of(resource.id(), node.value()));
        return configured
                .dependentsOf(resource)
                .filter(order -> order.kind() == Dependency.Kind.ORDER
                        && !order.primaryPromoted()
                        && !order.dependentPromoted()
                        && !order.primary().isCloned()
                        && order.primary().primitives().getLast().id().equals(resource.id())
                        && !isDoubtful(order.dependent()))
                .filter(order -> order.dependent().primitives().stream()
                        .anyMatch(dependent -> facts.places(dependent.id(), false).stream()
                                .anyMatch(place -> place.equals(node)
                                        || (decided != null && isKnownToRun(decided, dependent, place)))));
    }

    private static boolean isKnownToRun(ClusterState state, Resource primitive, NodeId node) {
        ResourceRecord record = state.node(node).resources().get(new ResourceId(primitive.id()));
        return record != null && record.runs();
    }

    /**
     * A required stop cannot wait until the loss of another instance is known. That ends when the cluster has recorded
     * that instance as stopped, or its node as fenced, before it decides the stop.
     */
    private boolean hasUnresolvedLoss(Resource clone, Resource stopping, NodeId node) {
        ClusterState decided =
                decidedIn.getOrDefault(List.of(stopping.id(), node.value()), facts.cluster.log.committed());
        return facts.cluster.nodes().stream()
                .filter(other -> !other.equals(node))
                .anyMatch(other -> clone.primitives().stream()
                        .anyMatch(primitive -> lost.contains(List.of(primitive.id(), other.value()))
                                && !decided.node(other).certainlyInactive(new ResourceId(primitive.id()))));
    }

    private boolean isBeingProbed(Resource resource, NodeId node) {
        return resource.primitives().stream()
                .anyMatch(primitive -> unprobed.contains(List.of(primitive.id(), node.value())));
    }

    private Optional<String> overload(Configured configured, Resource resource, Machine machine) {
        List<Resource> running = configured.primitives().stream()
                .filter(primitive -> machine.runs(primitive.id()))
                .toList();
        int needed = resource.utilization()
                + running.stream()
                        .filter(other -> !isDoubtful(other))
                        .mapToInt(Resource::utilization)
                        .sum();
        return Optional.of("needs " + needed + " of " + configured.capacity(machine.node) + " CPUs, beside "
                        + machine.services.keySet())
                .filter(any -> configured.countsCapacity()
                        && resource.utilization() > 0
                        && needed > configured.capacity(machine.node));
    }
}
