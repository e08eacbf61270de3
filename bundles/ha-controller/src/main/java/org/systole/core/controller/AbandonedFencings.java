package org.systole.core.controller;

import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.InterruptedUnfencings;

/**
 * Ends the fencing attempts of an executor that will report no result. Declaring a member lost ends its attempts, but
 * an executor that is already unclean is not declared lost again. Its attempt would keep the target from being fenced,
 * and would occupy the device that has to fence the executor itself.
 */
final class AbandonedFencings {
    private final Knowledge known;
    private final SortedSet<NodeId> submitted = new TreeSet<>();

    AbandonedFencings(Knowledge known) {
        this.known = known;
    }

    void forget() {
        submitted.clear();
    }

    /** The outcome is unknown, which releases no resource: the target is fenced again. */
    void decide() {
        for (Fencing attempt : known.state.fencings().values()) {
            if (isAbandoned(attempt) && submitted.add(attempt.target())) {
                Entry result = new Entry.FenceResult(
                        attempt.target(),
                        attempt.id(),
                        attempt.executor(),
                        Fencing.Outcome.UNKNOWN,
                        InterruptedUnfencings.executorGone(attempt.executor()),
                        known.at());
                known.submit(result, submission -> submitted.remove(attempt.target()));
            }
        }
    }

    private boolean isAbandoned(Fencing attempt) {
        if (known.state.node(attempt.executor()).online()) {
            return false;
        }
        boolean present = attempt.executorLife().equals(known.view.members().get(attempt.executor()));
        return !present || isOverdue(attempt);
    }

    /** The same allowance as for an operation, which can be queued behind another for as long as its timeout. */
    private boolean isOverdue(Fencing attempt) {
        long allowedMillis = 2 * attempt.order().timeoutMillis()
                + known.state.options().duration("cluster-delay").toMillis();
        return (known.at() - attempt.at()) * 1000 > allowedMillis;
    }
}
