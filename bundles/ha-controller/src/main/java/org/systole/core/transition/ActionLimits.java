package org.systole.core.transition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.rule.Score;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord;

/**
 * Applies {@code batch-limit} and {@code migration-limit} to the operations that are ready to be proposed.
 *
 * <p>The limits cannot deadlock. Only an operation that a reachable node is executing takes a slot, and it ends without
 * waiting for another one; when nothing is in flight, at least one operation is admitted. Neither fencing nor the
 * operations of fence devices are limited, because a dead device would hold a slot until its timeout. This must be
 * the last filter, or a slot could go to an operation that is then held back.
 *
 * @param batch the most operations in flight in the cluster; 0 or less for no limit
 * @param migrations the most migration steps in flight that involve one node; 0 or less for no limit
 */
public record ActionLimits(int batch, int migrations) {
    /** An operation gives up its slot this long after its timeout, so that a stuck node cannot block the others. */
    private static final long OVERDUE_SECONDS = 60;

    private static final Set<String> ATTEMPTS = Set.of("start", "promote");

    public static ActionLimits of(ClusterOptions options) {
        return new ActionLimits(
                Score.of(options.get("batch-limit", ""), 0), Score.of(options.get("migration-limit", ""), 0));
    }

    /**
     * Selects the operations that may begin now. The others come up again in the plan that follows the next result.
     *
     * @param present the nodes in the coordinator's view
     * @param at cluster time in seconds
     */
    public List<Intent> admit(Collection<Intent> ready, ClusterState state, Set<NodeId> present, long at) {
        if (ready.isEmpty() || (batch <= 0 && migrations <= 0)) {
            return List.copyOf(ready);
        }
        List<Intent> inFlight = new ArrayList<>(inFlight(state, present, at));
        List<Intent> admitted = new ArrayList<>();
        // A migration that is half done goes first: its service may be paused.
        Map<Intent, Long> failed = new LinkedHashMap<>();
        ready.forEach(intent -> failed.put(intent, lastFailedAttempt(intent, state)));
        Comparator<Intent> order =
                Comparator.comparing((Intent intent) -> !intent.receives()).thenComparing(failed::get);
        for (Intent intent : ready.stream().sorted(order).toList()) {
            if (isOfFenceDevice(intent, state)) {
                admitted.add(intent);
            } else if ((batch <= 0 || inFlight.size() < batch) && hasMigrationSlots(intent, inFlight)) {
                admitted.add(intent);
                inFlight.add(intent);
            }
        }
        return List.copyOf(admitted);
    }

    /**
     * A resource whose start or promotion has failed tries again after the others, or it could hold a slot forever.
     *
     * @return the number of the newest such call, or 0
     */
    private static long lastFailedAttempt(Intent intent, ClusterState state) {
        if (!ATTEMPTS.contains(intent.operation())) {
            return 0;
        }
        return state.nodes().values().stream()
                .flatMap(node -> Stream.ofNullable(node.resources().get(intent.resource())))
                .flatMap(record -> record.history().values().stream())
                .filter(line -> ATTEMPTS.contains(line.operation()) && !line.asExpected())
                .mapToLong(OperationRecord::call)
                .max()
                .orElse(0);
    }

    private static List<Intent> inFlight(ClusterState state, Set<NodeId> present, long at) {
        return state.nodes().values().stream()
                .filter(NodeRecord::online)
                .filter(node -> present.contains(node.node()))
                .flatMap(node -> node.resources().values().stream())
                .flatMap(record -> record.pending().stream())
                .map(pending -> pending.intent())
                .filter(intent -> !isOfFenceDevice(intent, state))
                .filter(intent -> at - intent.at() <= intent.timeoutMillis() / 1000 + OVERDUE_SECONDS)
                .toList();
    }

    private static boolean isOfFenceDevice(Intent intent, ClusterState state) {
        return state.facts()
                .of(intent.resource())
                .filter(ResourceFacts.Fact::fencing)
                .isPresent();
    }

    private static boolean migrates(Intent intent) {
        return intent.sends() || intent.receives();
    }

    private boolean hasMigrationSlots(Intent intent, List<Intent> inFlight) {
        return migrations <= 0
                || !migrates(intent)
                || (hasSlot(intent.node().value(), inFlight) && hasSlot(intent.peer(), inFlight));
    }

    private boolean hasSlot(String node, List<Intent> inFlight) {
        long used = inFlight.stream()
                .filter(ActionLimits::migrates)
                .filter(step -> step.node().value().equals(node) || step.peer().equals(node))
                .count();
        return used < migrations;
    }
}
