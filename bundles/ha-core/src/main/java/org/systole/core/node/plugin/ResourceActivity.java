package org.systole.core.node.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.node.plugin.RolloutActivity.Observed;
import org.systole.core.plugin.Rollout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.status.PluginCrash;

/**
 * Waits until the resources of the agents that an update replaces are at rest, because monitors can be compared only
 * where a resource runs. In a rollout that covers all nodes, and otherwise this one.
 */
final class ResourceActivity {
    private static final Duration POLL = Duration.ofMillis(50);

    /** No operation is pending between two steps of a move, so a resource that runs nowhere is watched this long. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    /** Resources that keep failing never come to rest, and each node's wait delays their repair. */
    private static final Duration REPAIR_LIMIT = Duration.ofSeconds(5);

    private final NodeId self;
    private final Supplier<ClusterState> states;
    private final RolloutActivity history;
    private final Predicate<String> isReplaced;
    private final Duration limit;
    private final long begin = System.nanoTime();

    /** An operation in progress, and the primitive that cannot be compared because of it. */
    private record Obstacle(String resource, Intent operation) {}

    /** @param limit for all calls of {@link #await} together */
    ResourceActivity(
            NodeId self,
            Supplier<ClusterState> states,
            RolloutActivity history,
            Predicate<String> isReplaced,
            Duration limit) {
        this.self = self;
        this.states = states;
        this.history = history;
        this.isReplaced = isReplaced;
        this.limit = limit;
    }

    /**
     * Returns why the update must be refused. There is no reason if one of the agents' resources had failed before it,
     * or an agent had crashed a node: the update may be the repair, and dependent resources restart with it.
     */
    Optional<String> await() throws InterruptedException {
        long quietSince = System.nanoTime();
        while (true) {
            ClusterState state = states.get();
            if (rollout(state).filter(Rollout::isRollingBack).isPresent()) {
                return Optional.empty();
            }
            List<String> absent = absent(state);
            List<Obstacle> obstacles = obstacles(state, absent);
            long now = System.nanoTime();
            Optional<Observed> observed = rollout(state).flatMap(history::of);
            boolean mayRepair = hasFailure(observed.map(Observed::before).orElse(state));
            boolean expired = now - begin >= limit.toNanos() || (mayRepair && now - begin >= REPAIR_LIMIT.toNanos());
            Optional<String> refusal =
                    mayRepair ? Optional.empty() : refusal(state, observed, expired ? obstacles : List.of());
            if (refusal.isPresent() || expired) {
                return refusal;
            }
            if (!obstacles.isEmpty()) {
                quietSince = now;
            } else if (absent.isEmpty() || now - quietSince >= QUIET.toNanos()) {
                return Optional.empty();
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    /** Once a node has the new version, only resources that ran before count, because it may let others start. */
    private Optional<String> refusal(ClusterState state, Optional<Observed> observed, List<Obstacle> overdue) {
        Optional<Set<String>> ran = observed.filter(
                        it -> rollout(state).filter(r -> !r.changed().isEmpty()).isPresent())
                .map(it -> running(it.before().nodes().values().stream().filter(NodeRecord::online)));
        Predicate<String> counts = resource -> ran.isEmpty() || ran.get().contains(resource);
        Stream<String> escaped = observed.stream()
                .flatMap(it -> it.starts().stream())
                .filter(start -> isReplaced.test(start.agent()))
                .map(RolloutActivity.Start::operation)
                .filter(start -> counts.test(primitive(start.resource().value())))
                .map(start -> start.resource() + ": it was started on " + start.node()
                        + ", which already has the new version");
        Stream<String> unfinished = overdue.stream()
                .filter(obstacle -> counts.test(obstacle.resource()))
                .map(it -> it.resource() + ": the " + it.operation().operation() + " of "
                        + it.operation().resource() + " on " + it.operation().node() + " has not ended");
        return Stream.concat(escaped, unfinished)
                .findFirst()
                .map(cause ->
                        "it cannot be tried on resource " + cause + "; repeat the update when the cluster is idle");
    }

    /** A resource that runs nowhere may be waiting for any operation, such as one of its group. */
    private List<Obstacle> obstacles(ClusterState state, List<String> absent) {
        return watched(state)
                .flatMap(node -> node.resources().values().stream())
                .filter(record -> record.pending().isPresent() && !record.isFenceDevice())
                .flatMap(record -> {
                    Intent operation = record.pending().orElseThrow().intent();
                    Stream<String> resources = isReplaced.test(record.agent())
                            ? Stream.of(primitive(operation.resource().value()))
                            : absent.stream();
                    return resources.map(resource -> new Obstacle(resource, operation));
                })
                .toList();
    }

    /** The enabled resources of the replaced agents that run on no node. */
    private List<String> absent(ClusterState state) {
        Set<String> running = running(state.nodes().values().stream());
        return users(state)
                .filter(it -> it.targetRole() != TargetRole.STOPPED)
                .map(it -> primitive(it.id().value()))
                .filter(id -> !running.contains(id))
                .toList();
    }

    private Stream<Primitive> users(ClusterState state) {
        return state.view().resources().stream()
                .filter(resource -> !(resource instanceof Bundle))
                .flatMap(Resource::primitives)
                .filter(it -> isReplaced.test(it.definition().agent()));
    }

    private static Set<String> running(Stream<NodeRecord> nodes) {
        return nodes.flatMap(node -> node.resources().entrySet().stream())
                .filter(entry -> entry.getValue().runs())
                .map(entry -> primitive(entry.getKey().value()))
                .collect(Collectors.toSet());
    }

    private Stream<NodeRecord> watched(ClusterState state) {
        return rollout(state).isPresent()
                ? state.nodes().values().stream().filter(NodeRecord::online)
                : Stream.of(state.node(self));
    }

    private Optional<Rollout> rollout(ClusterState state) {
        return state.plugins().rollout().filter(it -> it.turn().node().equals(self));
    }

    private boolean hasFailure(ClusterState state) {
        return users(state).anyMatch(it -> hasFailed(state, primitive(it.id().value())))
                || PluginCrash.parse(state.options().get(PluginCrash.OPTION, "")).stream()
                        .anyMatch(crash -> isReplaced.test(crash.type()));
    }

    static boolean hasFailed(ClusterState state, String resource) {
        return state.nodes().values().stream()
                .flatMap(node -> node.attributes().keySet().stream())
                .anyMatch(name -> name.startsWith("fail-count-" + resource + "#")
                        || name.startsWith("fail-count-" + resource + ":"));
    }

    private static String primitive(String instance) {
        return instance.replaceFirst(":\\d+$", "");
    }
}
