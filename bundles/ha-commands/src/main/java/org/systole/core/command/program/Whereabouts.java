package org.systole.core.command.program;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.ResourceHistory;
import org.systole.cib.report.OperationLine;
import org.systole.policy.Plan;

/** Since when a resource is where it is, and why there. */
final class Whereabouts {
    private static final Comparator<Plan.Reason> BY_WEIGHT = Comparator.<Plan.Reason>comparingInt(
                    r -> r.rule().equals("COLOCATION") ? 0 : 1)
            .thenComparingLong(Whereabouts::weight);

    /** When each resource was started last on each node, in seconds since the epoch. */
    private final Map<String, Map<String, Long>> started = new HashMap<>();

    private final Map<String, Map<String, Plan.Reason>> best = new HashMap<>();

    /** @param reasons of the plan; without them it only knows since when */
    Whereabouts(ClusterReport report, List<Plan.Reason> reasons) {
        report.nodes().forEach(n -> {
            Map<String, Long> here = started.computeIfAbsent(n.name(), k -> new HashMap<>());
            n.history().forEach(h -> lastStart(h).ifPresent(at -> here.put(h.resource(), at)));
        });
        reasons.stream().filter(r -> weight(r) > 0).forEach(r -> best.computeIfAbsent(r.node(), k -> new HashMap<>())
                .merge(r.resource().value(), r, Whereabouts::heavier));
    }

    private static Optional<Long> lastStart(ResourceHistory history) {
        return history.operations().stream()
                .filter(o -> o.task().equals("start") && !o.pending())
                .map(OperationLine::at)
                .max(Comparator.naturalOrder());
    }

    /** When the last of the instances was started there; empty if the history does not know. */
    Optional<Long> since(List<Instance> instances, String node) {
        Map<String, Long> here = started.getOrDefault(node, Map.of());
        return instances.stream()
                .map(i -> here.get(i.id()))
                .flatMap(Stream::ofNullable)
                .max(Comparator.naturalOrder());
    }

    /** The reason that weighs most there; what goes with what is a reason only where there is no other. */
    Optional<Plan.Reason> why(Item item, String node) {
        Map<String, Plan.Reason> here = best.getOrDefault(node, Map.of());
        return Stream.concat(item.instances().stream().map(Instance::id), Stream.of(item.id()))
                .map(here::get)
                .flatMap(Stream::ofNullable)
                .reduce(Whereabouts::heavier);
    }

    private static Plan.Reason heavier(Plan.Reason one, Plan.Reason other) {
        return BY_WEIGHT.compare(one, other) >= 0 ? one : other;
    }

    private static long weight(Plan.Reason reason) {
        String score = reason.score().replace("+", "");
        return score.equals("INFINITY") ? 1_000_000 : score.matches("[0-9]{1,7}") ? Long.parseLong(score) : 0;
    }
}
