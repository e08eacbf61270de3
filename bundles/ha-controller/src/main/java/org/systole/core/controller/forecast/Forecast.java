package org.systole.core.controller.forecast;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.request.Answer;
import org.systole.core.state.NodeRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * What a cluster would do until it has settled.
 *
 * @param plan the steps in the order of their execution, then those that stay blocked, and where everything runs at
 *     the end
 * @param nodes the records at the end, of the nodes that may still run resources
 * @param quorate whether the remaining nodes have quorum
 * @param reset the nodes that reset themselves
 * @param unknown what the forecast cannot tell, in sentences
 * @param refusal of a request of the scenario
 * @param complete whether the cluster has settled within the bounds of a forecast
 */
public record Forecast(
        Plan plan,
        List<NodeRecord> nodes,
        boolean quorate,
        SortedSet<NodeId> reset,
        List<String> unknown,
        Optional<Answer.Refused> refusal,
        boolean complete) {
    /** Begins a sentence of {@link #unknown} that leaves open only on which node a resource runs. */
    public static final String NODE_CHOICE = "the choice of a node for ";

    /** For a document without a cluster, of which only the scheduler's plan is known. */
    public static Forecast of(Plan plan, boolean quorate, List<String> unknown) {
        return new Forecast(
                plan.withAttainablePlacement(), List.of(), quorate, new TreeSet<>(), unknown, Optional.empty(), true);
    }

    /** The nodes whose fencing is executed or due. */
    public SortedSet<NodeId> fenced() {
        return plan.steps().stream()
                .flatMap(step -> step.action() instanceof Action.Fence fence && fence.cuts()
                        ? Stream.of(fence.node())
                        : Stream.empty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
