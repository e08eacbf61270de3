package org.systole.policy.steps;

import java.util.List;
import java.util.Map;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.Ordering;
import org.systole.policy.steps.actions.ResourceActions;
import org.systole.policy.steps.actions.WholeOrder;

/**
 * Delays a stop or a demotion until the resources that are ordered after it have been probed on its node. After a
 * cleanup they count as stopped, so they have no stop to wait for, although they may still use the resource. A start or
 * promotion without such a step waits too, or a dependent that runs without its prerequisite would miss its restart.
 * Probes on other nodes do not count, so that a node that joins delays no recovery. This only adds waits.
 */
final class DependentProbes {
    private final ClusterSnapshot snapshot;
    private final Draft draft;
    private final Probes probes;
    private final Map<ResourceId, ResourceActions> works;
    private final Map<ResourceActions, Steps> byWork;

    DependentProbes(
            ClusterSnapshot snapshot,
            Draft draft,
            Probes probes,
            Map<ResourceId, ResourceActions> works,
            Map<ResourceActions, Steps> byWork) {
        this.snapshot = snapshot;
        this.draft = draft;
        this.probes = probes;
        this.works = works;
        this.byWork = byWork;
    }

    void add(WholeOrder order) {
        if (!order.symmetrical() || !order.firstAct().up() || !order.thenAct().up()) {
            return;
        }
        List<Integer> first = order.first().stream()
                .flatMap(RuntimeResource::instances)
                .flatMap(instance ->
                        firstSteps(byWork.get(works.get(instance.id())), order.firstAct(), order.binding()).stream())
                .toList();
        if (!first.isEmpty()) {
            order.then().instances().forEach(dependent -> await(dependent, first));
        }
    }

    /** The same between two members of a group. */
    void addInGroup(Ordering order) {
        if (order.inGroup() && order.isDependency()) {
            order.first()
                    .forEach(first ->
                            await(order.then().instance, firstSteps(byWork.get(first), order.firstAct(), true)));
        }
    }

    private static List<Integer> firstSteps(Steps steps, Act act, boolean mandatory) {
        return mandatory && steps.of(act.opposite()).isEmpty() ? steps.of(act) : steps.of(act.opposite());
    }

    /** Lets each of the steps wait for the dependent's probe on its node. */
    void await(Instance dependent, List<Integer> steps) {
        probes.of(dependent).stream()
                .filter(probe -> snapshot.offers(node(probe), dependent.primitive()))
                .forEach(probe -> steps.stream()
                        .filter(step -> !draft.underWay(step) && draft.action(step) instanceof Action.ResourceAction)
                        .filter(step -> node(step).equals(node(probe)))
                        .forEach(step -> draft.orderOptional(probe, step)));
    }

    private NodeId node(int step) {
        return ((Action.ResourceAction) draft.action(step)).node();
    }
}
