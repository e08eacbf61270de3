package org.systole.core.controller.planning;

import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.core.model.Stall;
import org.systole.policy.Plan;

/**
 * The coordinator's newest plan, and the work that it does not show.
 *
 * @param index the last log entry that the plan has taken into account
 * @param leaving the nodes whose shutdown the plan still ignores; see {@link LeaveRequests}
 * @param owesNotices whether a clone is still to be notified of a completed action
 * @param stall present if the rest needs an operator
 */
public record PlanProgress(
        Plan plan, long index, SortedSet<NodeId> leaving, boolean owesNotices, Optional<Stall> stall) {}
