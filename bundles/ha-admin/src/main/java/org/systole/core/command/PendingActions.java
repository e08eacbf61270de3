package org.systole.core.command;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.core.model.Stall;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * What the cluster still has to do. Blocked steps do not count.
 *
 * @param resources those with pending operations
 * @param other whether anything else is pending, such as a fencing or a shutdown
 * @param next what is waited for, in words; can be empty
 * @param stall present if none of it can proceed without an operator
 */
public record PendingActions(SortedSet<String> resources, boolean other, String next, Optional<Stall> stall) {
    public PendingActions {
        resources = Collections.unmodifiableSortedSet(new TreeSet<>(resources));
    }

    public PendingActions(SortedSet<String> resources, boolean other, String next) {
        this(resources, other, next, Optional.empty());
    }

    /** Something that is no step of a plan. */
    public static PendingActions waitingFor(String what) {
        return new PendingActions(new TreeSet<>(), true, what);
    }

    /** Takes the resources that a failed first probe keeps from starting. */
    public static PendingActions of(Plan plan, List<String> blocked) {
        SortedSet<String> resources = new TreeSet<>();
        boolean other = false;
        for (Plan.Step step : plan.runnable(action -> action instanceof Action.ResourceAction start
                && start.operation() == Action.Operation.START
                && blocked.contains(start.resource().value()))) {
            if (!(step.action() instanceof Action.ResourceAction action)) {
                other |= !(step.action() instanceof Action.Pseudo);
            } else if (action.operation() != Action.Operation.DELETE && action.operation() != Action.Operation.CANCEL) {
                resources.add(action.resource().value());
            }
        }
        List<String> steps = other || !resources.isEmpty() ? Steps.inOrder(plan) : List.of();
        return new PendingActions(
                resources, other, steps.isEmpty() ? "" : steps.getFirst() + " (" + steps.size() + " left)");
    }

    /** The same, with something else that comes first. */
    public PendingActions after(String what) {
        return new PendingActions(resources, true, what);
    }

    public PendingActions with(Optional<Stall> found) {
        return new PendingActions(resources, other, next, found);
    }

    public boolean isEmpty() {
        return isEmptyExceptFor(Set.of());
    }

    public boolean isEmptyExceptFor(Set<String> ignoredResources) {
        return !other && ignoredResources.containsAll(resources);
    }
}
