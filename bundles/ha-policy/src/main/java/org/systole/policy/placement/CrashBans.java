package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.ConstrainedTogether;
import org.systole.policy.state.FailCounts;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.Role;

/**
 * Keeps a resource without a {@code migration-threshold} from the nodes on which it keeps crashing. These bans are
 * lifted as far as they would cost any resource its node or its promotion, and never move a healthy instance.
 */
final class CrashBans {
    static final CrashBans NONE = new CrashBans(List.of());

    private final List<Ban> bans;

    /** The failures in a row of one resource on one node. */
    private record Ban(ResourceId resource, ResourceId top, NodeStatus node, int failures) {
        /** It rises each time the failures double, so a service that crashes everywhere moves less and less often. */
        int rank() {
            return Integer.highestOneBit(failures / FailCounts.CRASH_LOOP);
        }
    }

    private CrashBans(List<Ban> bans) {
        this.bans = bans;
    }

    /** The placement with as many of these bans as cost nothing. */
    static Placement place(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Function<CrashBans, Placement> placer) {
        CrashBans bans = find(snapshot, instances, health);
        Placement without = placer.apply(NONE);
        while (!bans.bans.isEmpty()) {
            Placement with = placer.apply(bans);
            List<Instance> losers = losers(instances, without, with);
            if (losers.isEmpty()) {
                return with;
            }
            bans = bans.relaxedFor(losers, ConstrainedTogether.of(snapshot.configuration(), null));
        }
        return without;
    }

    private static CrashBans find(ClusterSnapshot snapshot, Instances instances, NodeStatuses health) {
        List<Ban> found = new ArrayList<>();
        // A move would wait for the fencing or for quorum, and a restart in place does not.
        boolean canMove = health.quorate() && health.nodes().stream().noneMatch(NodeStatus::unclean);
        for (NodeStatus node : health.nodes()) {
            FailCounts.crashLoops(node.report().transientAttributes()).forEach((name, failures) -> {
                List<Instance> all =
                        instances.all().filter(one -> one.name().equals(name)).toList();
                boolean applies = !all.isEmpty()
                        && all.get(0)
                                .primitive()
                                .meta("migration-threshold", "")
                                .isEmpty()
                        && !FailCounts.of(node.report().transientAttributes(), name.value(), false)
                                .expired(all.get(0).primitive(), snapshot.now())
                        && !isHealthy(all, node.id()::equals)
                        && (canMove || isHealthy(all, any -> true));
                if (applies) {
                    found.add(new Ban(name, all.get(0).top(), node, failures));
                }
            });
        }
        return new CrashBans(found);
    }

    private static boolean isHealthy(List<Instance> instances, Predicate<NodeId> where) {
        return instances.stream()
                .flatMap(one -> one.active().stream())
                .anyMatch(state -> !state.failed() && where.test(state.node()));
    }

    /** The instances of an anonymous clone are interchangeable, so they are counted. */
    private static List<Instance> losers(Instances instances, Placement without, Placement with) {
        Predicate<Assignment> promoted = assignment -> assignment.role() == Role.PROMOTED;
        return instances
                .all()
                .filter(one -> !without.assignment(one).sameNode(with.assignment(one))
                        || without.assignment(one).role()
                                != with.assignment(one).role())
                .collect(Collectors.groupingBy(Instance::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(changed ->
                        count(changed, with, Assignment::assigned) < count(changed, without, Assignment::assigned)
                                || count(changed, with, promoted) < count(changed, without, promoted))
                .flatMap(Collection::stream)
                .toList();
    }

    private static long count(List<Instance> instances, Placement placement, Predicate<Assignment> which) {
        return instances.stream().map(placement::assignment).filter(which).count();
    }

    /** Lifts the bans of the lowest rank among those that are closest to the losers. */
    private CrashBans relaxedFor(List<Instance> losers, ConstrainedTogether together) {
        List<ResourceId> names = losers.stream().map(Instance::name).distinct().toList();
        List<Optional<ResourceId>> services = losers.stream()
                .map(one -> together.representative(one.top()))
                .distinct()
                .toList();
        List<Ban> suspects = matching(ban -> names.contains(ban.resource()))
                .or(() -> matching(ban -> services.contains(together.representative(ban.top()))))
                .orElse(bans);
        int lowest = suspects.stream().mapToInt(Ban::rank).min().orElseThrow();
        return new CrashBans(bans.stream()
                .filter(ban -> ban.rank() > lowest || !suspects.contains(ban))
                .toList());
    }

    private Optional<List<Ban>> matching(Predicate<Ban> which) {
        return Optional.of(bans.stream().filter(which).toList()).filter(found -> !found.isEmpty());
    }

    /** Applies the bans to the instance's scores, which are by node index. */
    void rule(Instance instance, int[] scores, Causes causes) {
        for (Ban ban : bans) {
            if (ban.resource().equals(instance.name())) {
                scores[ban.node().index()] = Score.MINUS_INFINITY;
                causes.add(
                        instance,
                        ban.node(),
                        "FAIL-COUNT",
                        "fail-count-" + instance.name(),
                        Score.MINUS_INFINITY,
                        instance.name() + " on node " + ban.node().id() + ": failed there " + ban.failures()
                                + " times in a row, and another node can run it");
            }
        }
    }
}
