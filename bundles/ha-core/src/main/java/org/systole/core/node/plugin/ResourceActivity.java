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
import org.systole.cib.view.Bundle;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.cib.view.TargetRole;
import org.systole.core.plugin.Rollout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Intent;
import org.systole.core.state.NodeRecord;

/**
 * Waits until the resources of the agents that an update replaces are at rest, because monitors can be compared only
 * where a resource runs. In a rollout that covers all nodes, and otherwise this one.
 */
final class ResourceActivity {
    private static final Duration POLL = Duration.ofMillis(50);

    /** No operation is pending between two steps of a move, so a resource that runs nowhere is watched this long. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final NodeId self;
    private final Supplier<ClusterState> states;
    private final Predicate<String> isReplaced;
    private final long deadline;

    /** An operation in progress, and the primitive that cannot be compared because of it. */
    private record Obstacle(String resource, Intent operation) {}

    /** @param limit for all calls of {@link #await} together */
    ResourceActivity(NodeId self, Supplier<ClusterState> states, Predicate<String> isReplaced, Duration limit) {
        this.self = self;
        this.states = states;
        this.isReplaced = isReplaced;
        this.deadline = System.nanoTime() + limit.toNanos();
    }

    /** Returns why the update must be refused. A resource that has failed is no reason, as the update may repair it. */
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
            boolean expired = now - deadline >= 0;
            Optional<String> refusal = obstacles.stream()
                    .filter(obstacle -> !hasFailed(state, obstacle.resource()))
                    .flatMap(obstacle -> refusal(state, obstacle, expired).stream())
                    .findFirst();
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

    private Optional<String> refusal(ClusterState state, Obstacle obstacle, boolean expired) {
        Intent operation = obstacle.operation();
        String cause;
        if (operation.activates()
                && primitive(operation.resource().value()).equals(obstacle.resource())
                && rollout(state)
                        .filter(it -> it.changed().contains(operation.node()))
                        .isPresent()) {
            cause = "it is starting on " + operation.node() + ", which already has the new version";
        } else if (expired) {
            cause = "the " + operation.operation() + " of " + operation.resource() + " on " + operation.node()
                    + " has not ended";
        } else {
            return Optional.empty();
        }
        return Optional.of("it cannot be tried on resource " + obstacle.resource() + ": " + cause
                + "; repeat the update when the cluster is idle");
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
        Set<String> running = state.nodes().values().stream()
                .flatMap(node -> node.resources().entrySet().stream())
                .filter(entry -> entry.getValue().runs())
                .map(entry -> primitive(entry.getKey().value()))
                .collect(Collectors.toSet());
        return state.view().resources().stream()
                .filter(resource -> !(resource instanceof Bundle))
                .flatMap(Resource::primitives)
                .filter(it -> isReplaced.test(it.definition().agent()) && it.targetRole() != TargetRole.STOPPED)
                .map(Primitive::id)
                .map(id -> primitive(id.value()))
                .filter(id -> !running.contains(id))
                .toList();
    }

    private Stream<NodeRecord> watched(ClusterState state) {
        return rollout(state).isPresent()
                ? state.nodes().values().stream().filter(NodeRecord::online)
                : Stream.of(state.node(self));
    }

    private Optional<Rollout> rollout(ClusterState state) {
        return state.plugins().rollout().filter(it -> it.turn().node().equals(self));
    }

    private static boolean hasFailed(ClusterState state, String resource) {
        return state.nodes().values().stream()
                .flatMap(node -> node.attributes().keySet().stream())
                .anyMatch(name -> name.startsWith("fail-count-" + resource + "#")
                        || name.startsWith("fail-count-" + resource + ":"));
    }

    private static String primitive(String instance) {
        return instance.replaceFirst(":\\d+$", "");
    }
}
