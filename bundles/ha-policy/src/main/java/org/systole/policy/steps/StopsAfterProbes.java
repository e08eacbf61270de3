package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.policy.Action;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Prerequisites;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Keeps a healthy resource running while a resource on which it or its placement depends, directly or indirectly, is
 * being probed. After a cleanup, that resource counts as stopped until its probes have found it. This only adds waits.
 *
 * <p>A required stop must not wait, but it follows the stops of whole clones, also of instances that restart only
 * because the probed resource seems to start. The steps are then planned again without such restarts. If the probes
 * find it stopped, the next plan has them.
 */
final class StopsAfterProbes {
    private final Instances instances;
    private final Draft draft;
    private final Map<ResourceActions, Steps> byWork;

    StopsAfterProbes(Instances instances, Draft draft, Map<ResourceActions, Steps> byWork) {
        this.instances = instances;
        this.draft = draft;
        this.byWork = byWork;
    }

    /** Adds the waits. Returns the instances to assume running if a restart cannot wait; usually there are none. */
    Set<ResourceId> add(Configuration configuration, Probes probes) {
        Map<ResourceId, Set<Integer>> probesByTop = new LinkedHashMap<>();
        for (ResourceActions work : byWork.keySet()) {
            if (!work.active() && !probes.of(work.instance).isEmpty()) {
                probesByTop
                        .computeIfAbsent(work.instance.top(), top -> new LinkedHashSet<>())
                        .addAll(probes.of(work.instance));
            }
        }
        if (probesByTop.isEmpty()) {
            return Set.of();
        }
        Set<Integer> waiting =
                waitingFor(probesByTop.values().stream().flatMap(Set::stream).toList());
        Set<Integer> urgent = urgent(configuration, waiting);
        Prerequisites prerequisites = new Prerequisites(configuration, instances);
        byWork.forEach((work, steps) -> {
            List<Integer> stops = interruptions(steps).stream()
                    .filter(stop -> !urgent.contains(stop))
                    .toList();
            if (!stops.isEmpty()) {
                prerequisites.of(work.instance.top()).stream()
                        .flatMap(top -> probesByTop.getOrDefault(top, Set.of()).stream())
                        .forEach(probe -> stops.forEach(stop -> draft.orderOptional(probe, stop)));
            }
        });
        boolean restartsAtOnce = byWork.entrySet().stream()
                .filter(entry -> entry.getKey().atHome() && !entry.getKey().mustDemote)
                .flatMap(entry -> interruptions(entry.getValue()).stream())
                .anyMatch(urgent::contains);
        return restartsAtOnce ? beingProbed(probes, waiting) : Set.of();
    }

    /**
     * The instances that may turn out to run already, and that cannot start under this plan, because they wait for
     * their probes. The promotion of one is certain if another instance is demoted.
     */
    private Set<ResourceId> beingProbed(Probes probes, Set<Integer> waiting) {
        Set<ResourceId> demoted = new LinkedHashSet<>();
        byWork.keySet().stream().filter(work -> work.demote).forEach(work -> demoted.add(work.instance.top()));
        Set<ResourceId> probed = new LinkedHashSet<>();
        byWork.forEach((work, steps) -> {
            if (mayRunAlready(work, probes)
                    && !(work.promote && demoted.contains(work.instance.top()))
                    && !steps.starts.isEmpty()
                    && waiting.containsAll(steps.starts)) {
                probed.add(work.instance.id());
            }
        });
        return probed;
    }

    /** An instance of an anonymous clone can be sent to a node on which the probe then finds another one. */
    private boolean mayRunAlready(ResourceActions work, Probes probes) {
        if (probes.of(work.instance).stream().allMatch(draft::blocked)) {
            return false;
        }
        return !work.active()
                || (instances.unit(work.instance.top()).orElse(null) instanceof RuntimeResource.Clone clone
                        && clone.copies().size() > 1
                        && work.instance.primitive().anonymous()
                        && work.assignment.assigned()
                        && !instances.probed(
                                work.instance, work.assignment.node().id()));
    }

    private List<Integer> interruptions(Steps steps) {
        return Stream.of(steps.demotes, steps.stops, steps.moves)
                .flatMap(List::stream)
                .filter(step -> !draft.underWay(step) && draft.action(step) instanceof Action.ResourceAction)
                .toList();
    }

    private Set<Integer> waitingFor(List<Integer> probes) {
        Map<Integer, List<Integer>> followers = new LinkedHashMap<>();
        for (int step = 0; step < draft.size(); step++) {
            for (int first : draft.awaited(step)) {
                followers.computeIfAbsent(first, key -> new ArrayList<>()).add(step);
            }
        }
        return Prerequisites.closure(probes, step -> followers.getOrDefault(step, List.of()));
    }

    /**
     * The steps that no probe may delay: required stops and demotions, starts of stopped resources that are not
     * {@code waiting} for probes anyway, and all that comes before them.
     */
    private Set<Integer> urgent(Configuration configuration, Set<Integer> waiting) {
        List<Integer> goals = new ArrayList<>();
        required(configuration).forEach(work -> goals.addAll(interruptions(byWork.get(work))));
        byWork.forEach((work, steps) -> {
            if (!work.active()) {
                steps.starts.stream()
                        .filter(start -> !waiting.contains(start) && !draft.blocked(start))
                        .forEach(goals::add);
            }
        });
        return Prerequisites.closure(goals, draft::awaited);
    }

    /** What stops or is demoted whatever the probes find, and what must run on the same node as that. */
    private Set<ResourceActions> required(Configuration configuration) {
        Map<ResourceId, ResourceActions> leaving = new LinkedHashMap<>();
        byWork.keySet().stream()
                .filter(work -> work.active() && (work.wants(Act.STOP) || work.wants(Act.DEMOTE)))
                .forEach(work -> leaving.put(work.instance.id(), work));
        Map<ResourceActions, List<ResourceActions>> colocated = new LinkedHashMap<>();
        List<ResourceActions> required = new ArrayList<>(leaving.values().stream()
                .filter(work -> work.mustStop || (work.mustDemote && work.wants(Act.DEMOTE)))
                .toList());
        for (Colocation colocation : configuration.colocations()) {
            if (!colocation.mandatory()) {
                continue;
            }
            List<ResourceActions> dependents = among(leaving, colocation.dependent());
            dependents.stream().filter(work -> lacksPrimary(work, colocation)).forEach(required::add);
            for (ResourceActions primary : among(leaving, colocation.primary())) {
                if (vacates(primary, colocation.primaryPromoted())) {
                    dependents.stream()
                            .filter(dependent -> !Collections.disjoint(dependent.places, primary.places))
                            .forEach(colocated.computeIfAbsent(primary, key -> new ArrayList<>())::add);
                }
            }
        }
        return Prerequisites.closure(required, work -> colocated.getOrDefault(work, List.of()));
    }

    /** Whether the primary is already known not to run, or not to be promoted, on the node of its dependent. */
    private boolean lacksPrimary(ResourceActions dependent, Colocation colocation) {
        NodeId node = dependent.places.get(0).id();
        Predicate<Role> missing = role -> colocation.primaryPromoted() ? role != Role.PROMOTED : role == Role.STOPPED;
        return colocation.nodeAttribute().equals("#uname")
                && instances.unit(colocation.primary()).stream()
                        .flatMap(RuntimeResource::instances)
                        .allMatch(primary -> primary.inside() == null
                                && instances.probed(primary, node)
                                && missing.test(primary.role(node)));
    }

    /** Whether it gives up its node, or its promotion there. A restart in place does neither. */
    private static boolean vacates(ResourceActions work, boolean promotion) {
        return !work.atHome() || (promotion && work.wants(Act.DEMOTE) && work.assignment.role() != Role.PROMOTED);
    }

    private List<ResourceActions> among(Map<ResourceId, ResourceActions> works, ResourceId resource) {
        return instances.unit(resource).stream()
                .flatMap(RuntimeResource::instances)
                .map(instance -> works.get(instance.id()))
                .filter(Objects::nonNull)
                .toList();
    }
}
