package org.systole.simulator.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedAgent;
import org.systole.simulator.story.Step;

/** A healthy service is left alone: nothing stops without a reason, and nothing stops only to come back. */
public final class DisturbanceCheck implements Check {
    /** The steps that give the cluster no reason to act, as long as nothing has failed. */
    private static final String HARMLESS =
            "wait|slow|set-clock|.* --dry-run|systole (status|why|diagnose|wait|simulate|verify"
                    + "|resource (refresh|cleanup|update \\S+ colour=\\d+)|fencing|failover check"
                    + "|fence (forget|release)|user|acknowledge|unacknowledge)"
                    + "|crm_resource .*--(refresh|cleanup)|crm_mon";

    private final ObservedFacts facts;
    private boolean hadFailures;

    /** The primitives whose restart was still due when the episode began. */
    private List<String> outdated = List.of();

    /** The agent of each primitive when it was last managed. */
    private final Map<String, String> managedAgents = new HashMap<>();

    public DisturbanceCheck(ObservedFacts facts) {
        this.facts = facts;
    }

    @Override
    public void settled() {
        Episode episode = facts.episode();
        boolean hasFailures =
                hadFailures || episode.steps.stream().anyMatch(step -> step.startsWith("systole resource fail"));
        List<Step> reasons = episode.steps.stream()
                .filter(step -> !step.startsWith(HARMLESS)
                        || (hasFailures && step.text().matches(".*(refresh|cleanup).*")))
                .toList();
        if (episode.beganCalm && reasons.isEmpty()) {
            episode.seen(Observation.Kind.STOPPED, Observation.Kind.DEMOTED, Observation.Kind.MIGRATED)
                    .findFirst()
                    .ifPresent(seen -> facts.world.report(kind("disturbed"), seen + " without a reason"));
        } else if (episode.beganCalm
                && reasons.size() == 1
                && !episode.hasNodeFault()
                && !reasons.get(0).startsWith("systole (drill|reboot|apply|config|batch)|cibadmin")) {
            episode.seen(Observation.Kind.STOPPED)
                    .filter(stop -> isNeedless(stop, reasons.get(0)))
                    .findFirst()
                    .ifPresent(stop -> facts.world.report(
                            kind("needless-restart"),
                            stop.resource() + " was stopped on " + stop.node()
                                    + " and runs there again, without a reason"));
            episode.seen(Observation.Kind.MIGRATED)
                    .filter(this::isAbandoned)
                    .findFirst()
                    .ifPresent(migration ->
                            facts.world.report(kind("abandoned-migration"), migration + ", and was then restarted"));
        }
        if (episode.steps.size() == 1
                && episode.steps.getFirst().startsWith("systole move")
                && !episode.hasNodeFault()) {
            requireNoLoss(episode.steps.getFirst().words().get(2));
        }
        hadFailures = !facts.failures.isEmpty();
        facts.configured().primitives().stream()
                .filter(primitive -> !facts.isHeld(primitive))
                .forEach(primitive -> managedAgents.put(primitive.id(), primitive.agent()));
        outdated = facts.configured().primitives().stream()
                .filter(facts::isHeld)
                .filter(primitive ->
                        isOutdated(primitive) || awaitsRestart(primitive) || facts.isMarkedAsFailed(primitive))
                .map(Resource::id)
                .toList();
    }

    /** A move that cannot proceed, as during a fencing that keeps failing, leaves the service where it is. */
    private void requireNoLoss(String service) {
        Episode episode = facts.episode();
        if (episode.seen(Observation.Kind.FAILED, Observation.Kind.DIED)
                .findAny()
                .isEmpty()) {
            episode.seen(Observation.Kind.STOPPED)
                    .filter(stop -> facts.configured()
                            .resource(stop.resource())
                            .filter(primitive -> primitive.isIn(service) && !facts.lacksTicket(primitive, "stop"))
                            .isPresent())
                    .filter(stop -> facts.places(stop.resource(), false).isEmpty())
                    .findFirst()
                    .ifPresent(stop -> facts.world.report("lost-by-move", stop + " for a move, and runs nowhere"));
        }
    }

    /** Whether it was stopped on its target before {@code migrate_from}, although that could still run it. */
    private boolean isAbandoned(Observation migration) {
        Episode episode = facts.episode();
        return episode.seen(Observation.Kind.FAILED, Observation.Kind.DIED)
                        .findAny()
                        .isEmpty()
                && facts.configured()
                        .resource(migration.resource())
                        .filter(resource -> followsChangedPing(facts.configured(), resource))
                        .isEmpty()
                && episode.seen(Observation.Kind.STARTED)
                        .anyMatch(start -> start.resource().equals(migration.resource()))
                && episode.seen(Observation.Kind.CALLED)
                        .filter(call -> call.at() >= migration.at()
                                && call.node().equals(migration.node())
                                && call.resource().equals(migration.resource())
                                && call.detail().matches("stop|migrate_from"))
                        .limit(1)
                        .anyMatch(call -> call.detail().equals("stop"));
    }

    /** A hold that begins after the request postpones the restart. */
    private boolean awaitsRestart(Resource primitive) {
        return facts.world.setup().machines().stream()
                .map(facts.world::transientAttributes)
                .anyMatch(attributes -> "STOP".equals(attributes.get("#restart-" + primitive.id())));
    }

    private boolean isOutdated(Resource primitive) {
        if (!managedAgents.getOrDefault(primitive.id(), primitive.agent()).equals(primitive.agent())) {
            return true;
        }
        return facts.places(primitive.id(), false).stream()
                .anyMatch(node -> !facts.world
                        .machine(node)
                        .services
                        .get(primitive.id())
                        .parameters
                        .equals(Resource.pairs(primitive.element(), "instance_attributes")));
    }

    private String kind(String kind) {
        return kind + Circumstances.of(facts);
    }

    private boolean isNeedless(Observation stop, Step reason) {
        Episode episode = facts.episode();
        boolean ranBefore = episode.observations.stream()
                .takeWhile(seen -> !seen.equals(stop))
                .noneMatch(seen -> seen.kind() == Observation.Kind.STARTED
                        && seen.resource().equals(stop.resource())
                        && seen.node().equals(stop.node()));
        return ranBefore
                && !outdated.contains(stop.resource())
                && facts.world.machine(stop.node()).runs(stop.resource())
                && episode.inEveryVersion(
                                stop.resource(),
                                (configured, resource) ->
                                        Optional.of("").filter(any -> !hasReason(configured, resource, reason)))
                        .isPresent();
    }

    /** Whether the step names it, or something that it needs has stopped, started or changed its role. */
    private boolean hasReason(Configured configured, Resource resource, Step reason) {
        if (resource.top().descendants().anyMatch(part -> reason.words().contains(part.id()))) {
            return true;
        }
        if (configured.countsCapacity()
                && resource.meta("resource-stickiness", "0").equals("0")) {
            return true; // each plan can move it
        }
        if (configured
                .dependentsOf(resource)
                .anyMatch(need -> !need.isOrder()
                        && need.dependent().primitives().stream().anyMatch(this::hasFailed))) {
            return true; // a colocated resource that looks for a node can displace it
        }
        return followsChangedPing(configured, resource) || hasChangedNeed(configured, resource, new TreeSet<>());
    }

    private boolean followsChangedPing(Configured configured, Resource resource) {
        boolean pingChanged = configured.primitives().stream()
                .anyMatch(ping -> ping.agent().equals(SimulatedAgent.PING) && hasChanged(ping));
        return pingChanged
                && configured.related(resource).stream()
                        .flatMap(related -> configured.constraintsOn(related, "rsc_location"))
                        .anyMatch(location -> location.toString().contains("pingd"));
    }

    /** The stops for a restart begin at the far end of a chain. */
    private boolean hasChangedNeed(Configured configured, Resource resource, Set<String> seen) {
        return seen.add(resource.id())
                && configured
                        .needsOf(resource)
                        .filter(need -> need.kind() != Dependency.Kind.PREFERENCE)
                        .anyMatch(
                                need -> hasChanged(need.primary()) || hasChangedNeed(configured, need.primary(), seen));
    }

    private boolean hasFailed(Resource primitive) {
        return facts.episode()
                .seen(Observation.Kind.FAILED)
                .anyMatch(seen -> seen.resource().equals(primitive.id()));
    }

    /** As in Pacemaker, a group or clone stops and starts as a whole when one of its members migrates. */
    private boolean hasChanged(Resource needed) {
        return needed.primitives().stream()
                .anyMatch(primary -> facts.episode()
                        .seen(
                                Observation.Kind.STOPPED,
                                Observation.Kind.STARTED,
                                Observation.Kind.DIED,
                                Observation.Kind.FAILED,
                                Observation.Kind.PROMOTED,
                                Observation.Kind.DEMOTED,
                                needed.isPrimitive() ? Observation.Kind.STOPPED : Observation.Kind.MIGRATED)
                        .anyMatch(seen -> seen.resource().equals(primary.id())));
    }
}
