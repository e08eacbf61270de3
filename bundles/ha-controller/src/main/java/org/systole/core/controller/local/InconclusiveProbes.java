package org.systole.core.controller.local;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Capabilities;
import org.systole.core.state.machine.MovesByHand;
import org.systole.core.state.operation.IntentId;

/**
 * Handles the answer "not installed" to a probe of a resource that may be active on this node. The agent cannot tell
 * then, so the probe is reported as not run, which leaves the resource possibly active at every feature level. The node
 * publishes that, so that no plan repeats the probe, and repeats it locally until the agent gives another answer.
 */
public final class InconclusiveProbes {
    private static final int NOT_INSTALLED = 5;
    private static final long RETRY_MILLIS = 10_000;

    private final Knowledge known;
    private final LocalActivity activity;
    private final SortedMap<ResourceId, Retry> retries = new TreeMap<>();
    private final SortedSet<IntentId> localProbes = new TreeSet<>();
    private int issued;

    private record Retry(Effect.Operate probe, String reason, long dueMillis) {}

    public InconclusiveProbes(Knowledge known, LocalActivity activity) {
        this.known = known;
        this.activity = activity;
    }

    /** Returns the event as the rest of the controller must see it. */
    public Event.OperationEnded judge(Event.OperationEnded event) {
        Event.Execution result = event.execution();
        Optional<Effect.Operate> probe = activity.operation(event.id())
                .filter(operation -> operation.intent().isProbe());
        if (probe.isEmpty()) {
            return event;
        }
        ResourceId resource = probe.get().intent().resource();
        if (result.notRun() || result.rc() != NOT_INSTALLED || !activity.mayBeActive(resource)) {
            retries.remove(resource);
            return event;
        }
        String reason = result.reason().isBlank() ? "not installed" : result.reason();
        retries.put(resource, new Retry(probe.get(), reason, known.nowMillis + RETRY_MILLIS));
        return new Event.OperationEnded(
                event.id(), new Event.Execution(true, result.ended(), result.rc(), reason, result.tookMillis()));
    }

    /** Whether the operation is one of the local probes, which the Raft log does not know. */
    public boolean isLocal(IntentId id) {
        return localProbes.contains(id);
    }

    /** Returns whether the operation was a local probe. */
    public boolean ended(Event.OperationEnded event) {
        return localProbes.remove(event.id());
    }

    public void decide() {
        retries.keySet().removeIf(resource -> !activity.mayBeActive(resource));
        retries.forEach((resource, retry) -> {
            if (known.nowMillis >= retry.dueMillis()
                    && !activity.isOperating(resource)
                    && known.me().isLiving(known.incarnation)) {
                // No log has this index.
                IntentId id = new IntentId(Long.MAX_VALUE - 1, issued++);
                localProbes.add(id);
                known.effect(new Effect.Operate(
                        id, retry.probe().intent(), retry.probe().definition()));
            }
        });
    }

    /** What the node publishes. */
    public List<String> words() {
        return retries.keySet().stream()
                .map(resource -> Capabilities.INCONCLUSIVE + resource)
                .toList();
    }

    public List<Problem> problems() {
        return retries.entrySet().stream()
                .map(entry -> ProblemCode.RECOVERY_BLOCKED
                        .of(
                                entry.getKey(),
                                entry.getKey() + " may still be running on " + known.self() + ", where its agent cannot"
                                        + " tell (" + entry.getValue().reason() + "), so it is neither monitored nor"
                                        + " started elsewhere")
                        .withRemedy("Restore what the agent needs; the probe is repeated every " + RETRY_MILLIS / 1000
                                + " s. " + alternative(entry.getKey())))
                .toList();
    }

    private String alternative(ResourceId resource) {
        return MovesByHand.mayHaveArrived(known.state, known.me(), resource)
                ? "If it is stopped there, end any hold on it and run: systole resource refresh " + resource + " node="
                        + known.self()
                : "Otherwise run: systole fence " + known.self();
    }
}
