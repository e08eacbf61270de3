package org.systole.core.node.history;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.systole.core.command.Steps;
import org.systole.policy.Plan;

/**
 * Tells which plans are news. Each is made anew after every change, and most only go on with what one before them
 * began: then all that they want was wanted by that one.
 */
final class PlanSeries {
    private Set<String> begun = Set.of();

    /**
     * What a plan means for those before it.
     *
     * @param ends whether what was begun has come to its end, or gives way to something else
     * @param complete whether nothing of it was left
     * @param begins what the plan begins, in order; empty if it begins nothing new
     */
    record News(boolean ends, boolean complete, List<String> begins) {}

    News next(Plan plan) {
        List<String> wanted = plan.idle() ? List.of() : Steps.inOrder(plan);
        boolean open = !begun.isEmpty();
        if (wanted.isEmpty()) {
            begun = Set.of();
            return new News(open, true, List.of());
        }
        if (begun.containsAll(wanted)) {
            return new News(false, false, List.of());
        }
        begun = new TreeSet<>(wanted);
        return new News(open, false, wanted);
    }
}
