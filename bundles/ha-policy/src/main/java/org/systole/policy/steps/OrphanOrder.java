package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.cib.view.RemovedResources;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.Prerequisites;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.Event;
import org.systole.policy.steps.actions.Ordering;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Keeps the place of a deleted resource in the order of stops: its former dependents stop first, and start again after
 * it. Only the status of a Systole cluster records them.
 */
final class OrphanOrder {
    private final ClusterSnapshot snapshot;
    private final List<Orphan> orphans = new ArrayList<>();

    private record Orphan(
            ResourceActions work,
            List<ResourceActions> dependents,
            List<ResourceActions> promotedDependents,
            List<ResourceActions> prerequisites) {}

    OrphanOrder(ClusterSnapshot snapshot, Collection<ResourceActions> works) {
        this.snapshot = snapshot;
        RemovedResources removed = snapshot.removed();
        if (removed.byId().isEmpty()) {
            return;
        }
        SortedMap<String, List<ResourceActions>> byId = new TreeMap<>();
        works.forEach(
                work -> byId.computeIfAbsent(RemovedResources.primitiveId(work.toString()), id -> new ArrayList<>())
                        .add(work));
        for (ResourceActions work : works) {
            removed.of(work.toString())
                    .filter(any -> work.instance.orphan() && work.managed())
                    .ifPresent(was -> orphans.add(new Orphan(
                            work,
                            find(was.dependents(), byId),
                            find(was.promotedDependents(), byId),
                            find(was.prerequisites(), byId))));
        }
    }

    private static List<ResourceActions> find(SortedSet<String> ids, Map<String, List<ResourceActions>> byId) {
        return ids.stream()
                .flatMap(id -> byId.getOrDefault(id, List.of()).stream())
                .toList();
    }

    /** Has the dependents stopped, or else blocks the stop of the orphan. Returns whether there are any orphans. */
    boolean requireStops(boolean quorate) {
        boolean blockedAny = true;
        while (blockedAny) {
            blockedAny = false;
            for (Orphan orphan : orphans) {
                blockedAny |= blockIfInUse(orphan, quorate);
            }
        }
        orphans.stream().filter(orphan -> isStopDue(orphan.work())).forEach(orphan -> {
            BlockReason reason = BlockReason.required(Event.of(orphan.work(), Act.STOP));
            orphan.promotedDependents().forEach(dependent -> dependent.askDemote(reason));
            for (ResourceActions dependent : orphan.dependents()) {
                if (dependent.requireStop(reason)) {
                    String id = orphan.work().toString();
                    dependent.note("ORDER", id, dependent + " stops before " + id + ", which was deleted");
                }
            }
        });
        return !orphans.isEmpty();
    }

    private static boolean isStopDue(ResourceActions orphan) {
        return orphan.unstoppable.none()
                && orphan.places.stream().anyMatch(place -> !place.unclean() && !isStopping(orphan, place));
    }

    private static boolean isStopping(ResourceActions work, NodeStatus place) {
        return work.busyOn(place) != null
                && work.busyOn(place).pending().operation().equals("stop");
    }

    /** Without quorum, a dependent that may keep running could not start again. */
    private static boolean blockIfInUse(Orphan orphan, boolean quorate) {
        for (ResourceActions dependent : orphan.dependents()) {
            boolean canStop =
                    dependent.managed() && dependent.unstoppable.none() && (quorate || dependent.wants(Act.STOP));
            boolean runs = dependent.places.stream().anyMatch(place -> !place.unclean());
            if (runs && !canStop && isStopDue(orphan.work())) {
                orphan.work().unstoppable = BlockReason.unrunnable(Event.of(dependent, Act.STOP));
                return true;
            }
        }
        return false;
    }

    /** Orders the steps. Nothing waits for a stop that is blocked. */
    void order(Draft draft, Map<ResourceActions, Steps> byWork) {
        for (Orphan orphan : orphans) {
            List<Integer> own = down(byWork.get(orphan.work()));
            for (ResourceActions prerequisite : orphan.prerequisites()) {
                own.forEach(first -> down(byWork.get(prerequisite)).forEach(then -> draft.orderOptional(first, then)));
            }
            if (orphan.work().unstoppable.none()) {
                orphan.dependents().stream()
                        .map(byWork::get)
                        .forEach(steps -> enclose(draft, steps.stops, own, steps.starts));
                orphan.promotedDependents().stream()
                        .map(byWork::get)
                        .forEach(steps -> enclose(draft, steps.demotes, own, steps.promotes));
            }
        }
    }

    /**
     * Lets an orphan stop before the probes of a resource that may be its new name, which would otherwise take the old
     * instance for its own. A node may also hold such a probe until the stop, so the stop must not wait for it. It
     * and the stops before it wait only for the probes of their dependents on their node, as in
     * {@link DependentProbes}.
     */
    void stopBeforeProbes(
            Draft draft,
            Map<ResourceActions, Steps> byWork,
            Probes probes,
            DependentProbes dependentProbes,
            List<Ordering> orders) {
        List<Orphan> stopping = orphans.stream()
                .filter(orphan -> orphan.work().unstoppable.none())
                .toList();
        if (stopping.isEmpty()) {
            return;
        }
        Set<Integer> awaited = new TreeSet<>();
        List<Instance> inactive = byWork.keySet().stream()
                .filter(work -> !work.active())
                .map(work -> work.instance)
                .toList();
        inactive.forEach(instance -> awaited.addAll(probes.of(instance)));
        List<Integer> stops = stopping.stream()
                .flatMap(orphan -> down(byWork.get(orphan.work())).stream())
                .toList();
        Prerequisites.closure(stops, draft::awaited).forEach(step -> draft.dropOptional(step, awaited::contains));
        Function<ResourceActions, List<ResourceActions>> followers = followers(orders);
        for (Orphan orphan : stopping) {
            List<Integer> own = down(byWork.get(orphan.work()));
            Set<ResourceActions> chain = Prerequisites.closure(orphan.dependents(), followers);
            List<Instance> dependents =
                    chain.stream().map(work -> work.instance).toList();
            dependents.forEach(dependent -> dependentProbes.await(dependent, own));
            for (ResourceActions first : chain) {
                List<Integer> down = down(byWork.get(first));
                Prerequisites.closure(followers.apply(first), followers)
                        .forEach(then -> dependentProbes.await(then.instance, down));
            }
            inactive.stream()
                    .filter(instance -> !dependents.contains(instance))
                    .filter(instance -> instance.primitive()
                            .agent()
                            .equals(orphan.work().instance.primitive().agent()))
                    .flatMap(instance -> probes.of(instance).stream())
                    .filter(probe -> !draft.underWay(probe))
                    .forEach(probe -> own.forEach(stop -> draft.orderOptional(stop, probe)));
        }
    }

    /** What needs each instance. A new resource is left out, because it may be an orphan's new name. */
    private Function<ResourceActions, List<ResourceActions>> followers(List<Ordering> orders) {
        Map<ResourceActions, List<ResourceActions>> byFirst = new LinkedHashMap<>();
        for (Ordering order : orders) {
            if (order.isDependency()
                    && !snapshot.isNew(order.then().instance.primitive().id())) {
                order.first()
                        .forEach(first -> byFirst.computeIfAbsent(first, _ -> new ArrayList<>())
                                .add(order.then()));
            }
        }
        return first -> byFirst.getOrDefault(first, List.of());
    }

    private static List<Integer> down(Steps steps) {
        return Stream.concat(steps.demotes.stream(), steps.stops.stream()).toList();
    }

    private static void enclose(Draft draft, List<Integer> before, List<Integer> own, List<Integer> after) {
        for (int step : own) {
            before.forEach(first -> draft.orderMandatory(first, step));
            after.stream().filter(then -> !draft.underWay(then)).forEach(then -> draft.orderMandatory(step, then));
        }
    }
}
