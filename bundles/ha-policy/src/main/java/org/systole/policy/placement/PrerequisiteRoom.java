package org.systole.policy.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Prerequisites;
import org.systole.policy.state.RuntimeResource;

/**
 * Keeps a resource from taking the capacity that one needs which it is ordered after, because then neither would run.
 * If a prerequisite has no node, the placement is repeated with the prerequisites choosing first.
 */
final class PrerequisiteRoom {
    private final Instances instances;
    private final Prerequisites prerequisites;

    private PrerequisiteRoom(ClusterSnapshot snapshot, Instances instances) {
        this.instances = instances;
        this.prerequisites = Prerequisites.byOrder(snapshot.configuration(), instances);
    }

    /** The placer takes a function that changes the order in which the resources choose. */
    static Placement place(
            ClusterSnapshot snapshot,
            Instances instances,
            Function<UnaryOperator<List<RuntimeResource>>, Placement> placer) {
        Placement usual = placer.apply(UnaryOperator.identity());
        if (!snapshot.origin().staysWithoutStickiness()
                || Capacity.Strategy.of(snapshot) == Capacity.Strategy.DEFAULT) {
            return usual;
        }
        PrerequisiteRoom room = new PrerequisiteRoom(snapshot, instances);
        Placement best = usual;
        Placement latest = usual;
        Set<ResourceId> missing = new TreeSet<>();
        while (missing.addAll(room.missing(latest))) {
            latest = placer.apply(units -> room.movedForward(missing, units));
            best = room.countStartable(latest) > room.countStartable(best) ? latest : best;
        }
        return best;
    }

    /** The top-level resources that have a node, as have all their prerequisites. */
    private long countStartable(Placement placement) {
        Set<ResourceId> placed = placed(placement);
        return placed.stream()
                .filter(top -> placed.containsAll(prerequisites.of(top)))
                .count();
    }

    /** The top-level resources that have no node, although a resource that has one is ordered after them. */
    private Set<ResourceId> missing(Placement placement) {
        Set<ResourceId> placed = placed(placement);
        Set<ResourceId> missing = new TreeSet<>(prerequisites.of(placed));
        missing.removeAll(placed);
        return missing;
    }

    private Set<ResourceId> placed(Placement placement) {
        return new TreeSet<>(instances
                .all()
                .filter(one -> placement.assignment(one).assigned())
                .map(Instance::top)
                .toList());
    }

    /** Puts each missing prerequisite directly before the first resource that needs it, after its own. */
    private List<RuntimeResource> movedForward(Set<ResourceId> missing, List<RuntimeResource> units) {
        Map<ResourceId, Integer> turns = new TreeMap<>();
        for (int turn = 0; turn < units.size(); turn++) {
            ResourceId id = units.get(turn).id();
            turns.putIfAbsent(id, 2 * turn + 1);
            for (ResourceId prerequisite : prerequisites.of(id)) {
                if (missing.contains(prerequisite)) {
                    turns.putIfAbsent(prerequisite, 2 * turn);
                }
            }
        }
        return units.stream()
                .sorted(Comparator.comparing((RuntimeResource unit) -> turns.get(unit.id()))
                        .thenComparingInt(unit -> prerequisites.of(unit.id()).size()))
                .toList();
    }
}
