package org.systole.policy.placement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.Prerequisites;

/**
 * Placement depends on what runs, so a start can cause a plan that undoes it. The coordinator ends such a cycle with a
 * transient node attribute that pins the resource. Then the healthy instances of that resource and of its
 * prerequisites keep their node and role against ordinary preferences, and their capacity.
 */
public final class Pins {
    /** Precedes a primitive's ID without an instance number. The value is a {@link PinConditions#digest}. */
    public static final String PREFIX = "#pinned-";

    /** Above ordinary preferences. */
    private static final int MAX_SCORE = 10_000;

    /** Colocations add up the scores. The sum must stay below {@code INFINITY}, so that a move still works. */
    private static final int MAX_SUM = 250_000;

    private final Set<Instance> pinned = new LinkedHashSet<>();
    private final int score;

    Pins(ClusterSnapshot snapshot, Instances instances, NodeStatuses health) {
        Set<String> names = new TreeSet<>();
        if (exist(health)) {
            String digest = PinConditions.digest(
                    snapshot.cib(),
                    new EvaluationTime(snapshot.now(), snapshot.rules().zone()));
            health.nodes()
                    .forEach(node -> among(node.report().attributes()).forEach((name, value) -> {
                        if (value.equals(digest)) {
                            names.add(name.substring(PREFIX.length()));
                        }
                    }));
        }
        if (names.isEmpty()) {
            score = 0;
            return;
        }
        Set<ResourceId> tops = new TreeSet<>();
        instances.all().filter(one -> names.contains(one.name().value())).forEach(one -> tops.add(one.top()));
        Prerequisites prerequisites = new Prerequisites(snapshot.configuration(), instances);
        List.copyOf(tops).forEach(top -> tops.addAll(prerequisites.of(top)));
        instances
                .all()
                .filter(one -> tops.contains(one.top()))
                .filter(one -> one.active().size() == 1 && !one.active().get(0).failed())
                .forEach(pinned::add);
        long primitives = pinned.stream().map(Instance::name).distinct().count();
        score = (int) Math.min(MAX_SCORE, MAX_SUM / Math.max(1, primitives));
    }

    /** The pins among a node's attributes. */
    public static SortedMap<String, String> among(SortedMap<String, String> attributes) {
        return attributes.subMap(PREFIX, PREFIX + Character.MAX_VALUE);
    }

    /** Whether any node has a pin, even one that does not hold. */
    public static boolean exist(NodeStatuses health) {
        return health.nodes().stream()
                .anyMatch(node -> !among(node.report().attributes()).isEmpty());
    }

    /** What a pinned instance gets for its node. */
    int score() {
        return score;
    }

    Set<Instance> all() {
        return pinned;
    }

    /** Whether the instance is pinned, and runs on this node. */
    boolean holds(Instance instance, NodeStatus node) {
        return pinned.contains(instance) && instance.active().get(0).node().equals(node.id());
    }
}
