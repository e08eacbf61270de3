package org.systole.core.node.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Element;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.Problem;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.secret.SecretReferences;
import org.systole.support.DeferredTask;

/**
 * Raises an alert when a problem has lasted for ten seconds, and another when it has been gone for as long. Every node
 * follows the problems, so that a new coordinator continues where the last one stopped.
 */
public final class ProblemAlerts implements NodeServices.Service {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration GATHER = Duration.ofSeconds(1);
    private static final int CHECKS = 3;

    private final Supplier<NodeSnapshot> now;
    private final Supplier<ClusterHealth> health;
    private final BiConsumer<ClusterEvent, Element> announce;
    private final DeferredTask task = new DeferredTask("systole-problem-alerts", this::checkUntilSettled);
    private volatile long notBefore = System.nanoTime();
    private final Map<String, Problem> raised = new TreeMap<>();

    /** For how many checks in a row each problem has differed from {@link #raised}. */
    private final Map<String, Integer> changing = new TreeMap<>();

    public ProblemAlerts(
            Supplier<NodeSnapshot> now, Supplier<ClusterHealth> health, BiConsumer<ClusterEvent, Element> announce) {
        this.now = now;
        this.health = health;
        this.announce = announce;
    }

    @Override
    public void register(NodeServices services) {
        services.onClose(task::close);
    }

    /** The status may have changed. Never waits. */
    public void changed() {
        if (isActive(now.get())) {
            task.runWithin(Duration.ofNanos(Math.max(GATHER.toNanos(), notBefore - System.nanoTime())));
        }
    }

    /** Quorum has its own events. */
    private static boolean isActive(NodeSnapshot snapshot) {
        return snapshot.quorate() && AlertRounds.hasAlerts(snapshot.state());
    }

    private void checkUntilSettled() {
        notBefore = System.nanoTime() + INTERVAL.toNanos();
        if (check()) {
            task.runWithin(INTERVAL);
        }
    }

    /** Returns whether another check is needed even if nothing changes. */
    boolean check() {
        NodeSnapshot snapshot = now.get();
        if (!isActive(snapshot)) {
            return false;
        }
        Map<String, Problem> current = new LinkedHashMap<>();
        health.get().problems().forEach(problem -> current.putIfAbsent(problem.id(), problem));
        Set<String> differing = new LinkedHashSet<>(raised.keySet());
        differing.addAll(current.keySet());
        differing.removeIf(id -> raised.containsKey(id) && current.containsKey(id));
        changing.keySet().retainAll(differing);
        for (String id : differing) {
            if (changing.merge(id, 1, Integer::sum) == CHECKS) {
                changing.remove(id);
                if (current.containsKey(id)) {
                    raised.put(id, current.get(id));
                    send(snapshot, Kind.PROBLEM_RAISED, "", current.get(id));
                } else {
                    send(snapshot, Kind.PROBLEM_CLEARED, "no longer a problem: ", raised.remove(id));
                }
            }
        }
        return !changing.isEmpty();
    }

    private void send(NodeSnapshot snapshot, Kind kind, String prefix, Problem problem) {
        if (!snapshot.leadership().self()) {
            return;
        }
        ClusterState state = snapshot.state();
        String subject = problem.subject();
        boolean isNode = !subject.isEmpty() && state.nodes().containsKey(new NodeId(subject));
        boolean isResource = !subject.isEmpty()
                && state.view().resource(new ResourceId(subject)).isPresent();
        Map<String, String> details = new TreeMap<>(
                Map.of("code", problem.code().key(), "severity", problem.code().severity(), "subject", subject));
        state.facts().group(subject).ifPresent(group -> details.put("group", group.id()));
        announce.accept(
                new ClusterEvent(
                        kind.key() + "." + snapshot.time() + "." + problem.id(),
                        Instant.ofEpochSecond(snapshot.time()),
                        kind,
                        isNode ? subject : "",
                        isResource ? subject : "",
                        prefix + problem.cause(),
                        kind == Kind.PROBLEM_RAISED ? problem.remedy() : "",
                        details),
                SecretReferences.withAlertSecrets(state));
    }
}
