package org.systole.policy.steps;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.systole.api.model.NodeId;
import org.systole.policy.Action;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.ResourceActions;
import org.systole.policy.steps.actions.Unfencing;

/**
 * The steps that switch nodes on: what needs that stops before, and starts and is looked for afterwards (Pacemaker
 * Explained, Resources, {@code requires=unfencing}).
 */
final class Unfences {
    private final Unfencing unfencing;
    private final NodeStatuses health;
    private final Draft draft;
    private final Probes probes;
    /** What needs it, with its steps. */
    private final Map<ResourceActions, Steps> byWork = new LinkedHashMap<>();

    Unfences(Decisions decisions, NodeStatuses health, Draft draft, Probes probes, Map<ResourceActions, Steps> byWork) {
        this.unfencing = decisions.unfencing();
        this.health = health;
        this.draft = draft;
        this.probes = probes;
        byWork.forEach((work, steps) -> {
            if (unfencing.needs(work.instance.primitive())) {
                this.byWork.put(work, steps);
            }
        });
    }

    /** Adds them. */
    void add() {
        unfencing.lacking().forEach((node, reason) -> {
            String why = reason.isEmpty() && !unfencing.anyway(node) ? demand(node) : reason;
            if (!why.isEmpty() || unfencing.anyway(node)) {
                Action.Fence on = new Action.Fence(node, Action.Fence.ON);
                order(node, draft.add(on, unfencing.underWay(), BlockReason.NONE, why));
            }
        });
    }

    /** Who needs the node to be switched on; empty if nobody does. */
    private String demand(NodeId node) {
        for (ResourceActions work : byWork.keySet()) {
            for (int probe : probes.of(work.instance)) {
                if (draft.action(probe) instanceof Action.ResourceAction o
                        && o.node().equals(node)) {
                    return "required by " + o.instance() + " monitor";
                }
            }
        }
        for (ResourceActions work : byWork.keySet()) {
            boolean comes =
                    work.assignment.assigned() && work.assignment.node().id().equals(node);
            boolean stays = !work.managed() && work.places.contains(health.node(node));
            if (comes && (work.start || work.atHome()) || stays) {
                return "required by " + work + " start";
            }
        }
        return "";
    }

    private void order(NodeId node, int on) {
        byWork.forEach((work, steps) -> {
            boolean stays = work.instance.primitive().fencing() || unfencing.underWay();
            if (!unfencing.underWay()) {
                at(node, probes.of(work.instance)).forEach(p -> draft.orderOptional(on, p));
            }
            at(node, steps.starts).forEach(s -> draft.orderMandatory(on, s));
            at(node, steps.moves).forEach(m -> draft.orderMandatory(on, m));
            at(node, stays ? List.of() : steps.stops).forEach(s -> draft.orderOptional(s, on));
        });
    }

    private List<Integer> at(NodeId node, List<Integer> steps) {
        return steps.stream()
                .filter(s -> draft.action(s) instanceof Action.ResourceAction o
                        && o.node().equals(node)
                        && o.operation() != Action.Operation.MIGRATE_TO)
                .toList();
    }
}
