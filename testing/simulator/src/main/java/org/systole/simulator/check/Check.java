package org.systole.simulator.check;

import java.util.Optional;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;

/**
 * Some of Systole's promises. One instance serves one run. It reports what must never happen at once, with {@link
 * SimulatedCluster#report}, and returns from {@link #unmet} what must only become true in the end.
 */
public interface Check {
    /** The step is not yet in the episode. The check may run commands that change nothing. */
    default void beforeStep(Step step) {}

    default void afterCommand(Step step, Shell.Result result) {}

    /** The machines already show it, except for a loss of power. */
    default void observed(Observation observation) {}

    /** Asked whenever the cluster is quiet. It is a violation if it is still present after a long time. */
    default Optional<Violation> unmet() {
        return Optional.empty();
    }

    /** The cluster is quiet and nothing is unmet. The episode ends after this call. */
    default void settled() {}
}
