package org.systole.policy.steps;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;

/**
 * Which instances need nothing as long as they may stay where they are: they run on one node, as they are configured,
 * nothing failed or is under way, and all their monitors run. That is so of nearly everything in a cluster most of the
 * time, so what would look at each of these things looks here first. It depends on nothing but the instance itself, and
 * is kept from plan to plan for those that are the very same. Whoever is not calm may still turn out to need nothing.
 */
public final class UpToDate {
    private final ClusterSnapshot snapshot;
    private final Map<Instance, Boolean> calm;

    private UpToDate(ClusterSnapshot snapshot, Map<Instance, Boolean> calm) {
        this.snapshot = snapshot;
        this.calm = Collections.unmodifiableMap(calm);
    }

    /**
     * Looks at all instances.
     *
     * @param before the same for an earlier snapshot; null for none
     */
    public static UpToDate of(ClusterSnapshot snapshot, Instances instances, UpToDate before) {
        boolean comparable = before != null
                && before.snapshot.configuration() == snapshot.configuration()
                && before.snapshot.origin().equals(snapshot.origin());
        Map<Instance, Boolean> found =
                before == null ? new LinkedHashMap<>() : new LinkedHashMap<>(before.calm.size() * 2);
        instances.all().forEach(i -> {
            Boolean known = comparable ? before.calm.get(i) : null;
            found.put(i, known != null ? known : calm(i, snapshot));
        });
        return new UpToDate(snapshot, found);
    }

    /** Whether there is nothing to be done about it where it runs. */
    boolean is(Instance instance) {
        return calm.getOrDefault(instance, false);
    }

    private static boolean calm(Instance instance, ClusterSnapshot snapshot) {
        Primitive primitive = instance.primitive();
        boolean plain = !instance.orphan() && !primitive.parametersVary() && !primitive.promotable();
        if (!plain || instance.notable().size() != 1) {
            return false;
        }
        ResourceState state = instance.notable().get(0);
        boolean runs = state.role() == Role.STARTED
                && state.failure() == null
                && state.answer() == null
                && state.pending() == null
                && state.banned().isEmpty()
                && !state.leftover()
                && state.movingTo() == null
                && !state.otherAgent(primitive);
        return runs
                && instance.on(state.node()).orElse(null) == state
                && defined(primitive, state)
                && primitive.recurring().stream().allMatch(o -> watched(primitive, state, o, snapshot))
                && (Monitors.isRecommended(primitive, snapshot)
                        || Monitors.current(state).stream().allMatch(e -> wanted(primitive, e)));
    }

    /** Whether it was begun as it is configured now. */
    private static boolean defined(Primitive primitive, ResourceState state) {
        HistoryEntry begun = Definitions.begun(state);
        return begun == null || begun.pending() || begun.digest().isEmpty() || same(primitive, begun);
    }

    private static boolean same(Primitive primitive, HistoryEntry entry) {
        Operation operation = primitive.operation(entry.operation(), entry.interval());
        return primitive.digest(operation).equals(entry.digest());
    }

    /** Whether the monitor is one that never runs here, or runs. */
    private static boolean watched(
            Primitive primitive, ResourceState state, Operation operation, ClusterSnapshot snapshot) {
        if (!counts(operation)) {
            return true;
        }
        HistoryEntry found = Monitors.newest(state, operation);
        boolean runs = found != null && !found.pending() && found.asExpected();
        return runs
                && !(found.callId() >= 0 && found.callId() < Monitors.begun(state))
                && (found.digest().isEmpty() || same(primitive, found));
    }

    /** Whether it is a monitor for something that is started. */
    private static boolean counts(Operation operation) {
        TargetRole role = TargetRole.of(operation.role().isEmpty() ? "Started" : operation.role());
        return operation.enabled()
                && operation.name().equals("monitor")
                && (role == TargetRole.STARTED || role == TargetRole.UNPROMOTED);
    }

    private static boolean wanted(Primitive primitive, HistoryEntry entry) {
        return primitive.recurring().stream()
                .anyMatch(o -> counts(o) && o.interval().equals(entry.interval()));
    }
}
