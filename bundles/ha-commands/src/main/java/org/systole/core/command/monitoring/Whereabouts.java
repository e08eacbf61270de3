package org.systole.core.command.monitoring;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.ResourceHistory;
import org.systole.cib.report.OperationLine;
import org.systole.policy.Plan;

/** Since when a resource is where it is, and why there. */
final class Whereabouts {
    private static final long INFINITY = 1_000_000;
    private static final Set<String> EXCLUDING_RULES = Set.of(
            "STANDBY", "NODE-OFFLINE", "NODE-HEALTH", "UTILIZATION", "AGENT-MISSING", "FAIL-COUNT", "TARGET-CHECK");

    private final ClusterReport report;

    /** The top-level resource of each primitive. */
    private final Map<String, String> parents = new HashMap<>();

    /** The nodes that each resource avoids or cannot use. */
    private final Map<String, Set<String>> avoided = new HashMap<>();

    /** When each resource was started last on each node, in seconds since the epoch. */
    private final Map<String, Map<String, Long>> started = new HashMap<>();

    private final Map<String, Map<String, Plan.Reason>> best = new HashMap<>();

    /** @param reasons of the plan; without them it only knows since when */
    Whereabouts(ClusterReport report, List<Plan.Reason> reasons) {
        this.report = report;
        if (!reasons.isEmpty()) {
            report.resources().forEach(item -> ids(item).forEach(id -> parents.put(id, item.id())));
        }
        reasons.stream()
                .filter(Whereabouts::isAgainst)
                .forEach(r -> avoided.computeIfAbsent(r.resource().value(), k -> new HashSet<>())
                        .add(r.node()));
        report.nodes().forEach(n -> {
            Map<String, Long> here = started.computeIfAbsent(n.name(), k -> new HashMap<>());
            n.history().forEach(h -> lastStart(h).ifPresent(at -> here.put(h.resource(), at)));
        });
        reasons.stream()
                .filter(r -> weight(r) > 0)
                .forEach(r -> best.computeIfAbsent(r.node(), k -> new HashMap<>())
                        .merge(r.resource().value(), r, this::heavier));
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

    /** The reason that weighs most there; an optional colocation counts only where there is no other reason. */
    Optional<Plan.Reason> why(Item item, String node) {
        Map<String, Plan.Reason> here = best.getOrDefault(node, Map.of());
        return ids(item).map(here::get).flatMap(Stream::ofNullable).reduce(this::heavier);
    }

    /** The same in plain words, which follow "Reason:"; "-" if the resource ought to leave the node. */
    String plainReason(Item item, String node) {
        List<Instance> active =
                item.instances().stream().filter(Instance::active).toList();
        if (active.stream().flatMap(i -> i.places().stream()).anyMatch(p -> p.unclean() || p.failed())) {
            return "-";
        }
        if (!active.isEmpty() && active.stream().noneMatch(Instance::managed)) {
            return "not managed";
        }
        Optional<Plan.Reason> reason = why(item, node).filter(r -> !isWithinGroup(r));
        if (reason.isPresent()) {
            return switch (reason.get().rule()) {
                case "LOCATION" -> "preferred node (" + reason.get().object() + ")";
                case "STICKINESS" -> "stays where it runs (stickiness)";
                case "COLOCATION" -> "colocation (" + reason.get().object() + ")";
                default -> reason.get().rule().toLowerCase(Locale.ROOT);
            };
        }
        List<String> suitable = report.nodes().stream()
                .filter(n -> n.online() && !n.standby())
                .map(ClusterReport.NodeLine::name)
                .filter(n -> ids(item)
                        .noneMatch(id -> avoided.getOrDefault(id, Set.of()).contains(n)))
                .toList();
        return !suitable.contains(node) ? "-" : suitable.size() == 1 ? "only suitable node" : "no preference";
    }

    /** Whether the reason speaks against its node. */
    static boolean isAgainst(Plan.Reason reason) {
        return reason.score().isEmpty()
                ? EXCLUDING_RULES.contains(reason.rule())
                : reason.score().startsWith("-");
    }

    private static Stream<String> ids(Item item) {
        return Stream.concat(item.instances().stream().map(Instance::id), Stream.of(item.id()));
    }

    /** That the members of a group run together does not explain on which node. */
    private boolean isWithinGroup(Plan.Reason reason) {
        String parent = parents.get(reason.object());
        return reason.rule().equals("COLOCATION")
                && parent != null
                && parent.equals(parents.get(reason.resource().value()));
    }

    private Plan.Reason heavier(Plan.Reason one, Plan.Reason other) {
        Comparator<Plan.Reason> order = Comparator.comparingInt(this::rank).thenComparingLong(Whereabouts::weight);
        return order.compare(one, other) >= 0 ? one : other;
    }

    private int rank(Plan.Reason reason) {
        return isWithinGroup(reason) ? 0 : reason.rule().equals("COLOCATION") && weight(reason) < INFINITY ? 1 : 2;
    }

    private static long weight(Plan.Reason reason) {
        String score = reason.score().replace("+", "");
        return score.equals("INFINITY") ? INFINITY : score.matches("[0-9]{1,7}") ? Long.parseLong(score) : 0;
    }
}
