package org.systole.core.controller.fencing;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.fencing.config.FencingDelay;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Wait;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.InterruptedUnfencings;
import org.systole.core.state.operation.IntentId;

/**
 * Ends the fencing attempts whose executor reports no result. Such an attempt would keep the target from being fenced,
 * and would occupy its devices. The outcome is unknown, which releases no resource: the target is fenced again.
 *
 * <p>A late executor is not declared lost. The cause may be a driver that hangs on every node.
 */
final class AbandonedFencings {
    private static final int MAX_DOUBLINGS = 4;

    private final Knowledge known;
    private final SortedMap<NodeId, Deadline> deadlines = new TreeMap<>();

    /**
     * The times of a target's latest attempt, on this coordinator's monotonic clock.
     *
     * @param doublings grows with each missed deadline, because only the driver knows how long it needs in all
     */
    private record Deadline(IntentId attempt, long lateAtMillis, long overdueAtMillis, int doublings, boolean missed) {
        Deadline asMissed() {
            return new Deadline(attempt, lateAtMillis, overdueAtMillis, doublings, true);
        }

        int nextDoublings() {
            return missed ? Math.min(doublings + 1, MAX_DOUBLINGS) : doublings;
        }
    }

    AbandonedFencings(Knowledge known) {
        this.known = known;
    }

    void decide(WaitList waits) {
        deadlines.keySet().removeIf(this::isFinished);
        for (Fencing attempt : known.state.fencings().values()) {
            Deadline deadline = deadlines.get(attempt.target());
            if (deadline == null || !deadline.attempt().equals(attempt.id())) {
                deadline = newDeadline(attempt, deadline == null ? 0 : deadline.nextDoublings());
                deadlines.put(attempt.target(), deadline);
            }
            addWait(attempt, deadline, waits);
            if (hasLeftWithoutLoss(attempt)) {
                end(attempt, InterruptedUnfencings.executorGone(attempt.executor()));
            } else if (known.nowMillis > deadline.overdueAtMillis()) {
                deadlines.put(attempt.target(), deadline.asMissed());
                end(attempt, InterruptedUnfencings.executorOverdue(attempt.executor()));
            }
        }
    }

    private boolean isFinished(NodeId target) {
        return !known.state.fencings().containsKey(target)
                && known.state.fencing().demand(target).isEmpty();
    }

    private void addWait(Fencing attempt, Deadline deadline, WaitList waits) {
        List<NodeId> target = List.of(attempt.target());
        if (known.nowMillis > deadline.lateAtMillis()) {
            String reason = attempt.executor() + " has not reported the result of "
                    + (attempt.cuts() ? "fencing " : "unfencing ") + attempt.target() + " with "
                    + attempt.order().device()
                    + "; the attempt will be cancelled if that lasts. Check the driver on "
                    + attempt.executor();
            waits.addUntil(deadline.overdueAtMillis(), Wait.Kind.LATE_ATTEMPT, target, reason);
        } else if (attempt.devices().contains(NodeRecord.WATCHDOG_DEVICE)) {
            long end = deadline.lateAtMillis() - attempt.order().timeoutMillis();
            waits.addUntil(end, Wait.Kind.WATCHDOG, target, "waiting for the watchdog to reset " + attempt.target());
        }
    }

    /** Declaring a member lost ends its attempts, but that happens neither to an unclean one nor in maintenance. */
    private boolean hasLeftWithoutLoss(Fencing attempt) {
        return (!known.state.node(attempt.executor()).online() || known.inMaintenance())
                && !attempt.executorLife().equals(known.view.members().get(attempt.executor()));
    }

    /** The same allowance as for an operation, which can be queued behind another for as long as its timeout. */
    private Deadline newDeadline(Fencing attempt, int doublings) {
        long start = known.nowMillis + longestDelayMillis(attempt);
        long expected = 2 * attempt.order().timeoutMillis();
        double allowed =
                (double) expected + known.state.options().clusterDelay().toMillis();
        // The cast saturates instead of overflowing.
        long overdueAt = (long) (start + Math.scalb(allowed, doublings));
        return new Deadline(attempt.id(), start + expected, overdueAt, doublings, false);
    }

    private long longestDelayMillis(Fencing attempt) {
        List<Device> used = attempt.devices().stream()
                .flatMap(id -> known.fencingDevices().device(id).stream())
                .toList();
        return FencingDelay.of(
                        attempt, known.state.fencing().demand(attempt.target()), used, (from, bound) -> bound - 1)
                .toMillis();
    }

    private void end(Fencing attempt, String reason) {
        Entry result = new Entry.FenceResult(
                attempt.target(), attempt.id(), attempt.executor(), Fencing.Outcome.UNKNOWN, reason, known.at());
        known.submitOnce(this, attempt.target(), result);
    }
}
