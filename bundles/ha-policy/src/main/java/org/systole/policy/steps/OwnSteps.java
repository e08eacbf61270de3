package org.systole.policy.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Operation;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.RequiredActions;
import org.systole.policy.steps.actions.ResourceActions;

/** What is done with one instance, whatever the others do, and in which order. */
final class OwnSteps {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Decisions decisions;
    private final Draft draft;
    private final Fences fences;
    private final Map<String, List<Integer>> stopsByPlace = new LinkedHashMap<>();

    OwnSteps(ClusterSnapshot snapshot, NodeStatuses health, Decisions decisions, Draft draft, Fences fences) {
        this.snapshot = snapshot;
        this.health = health;
        this.decisions = decisions;
        this.draft = draft;
        this.fences = fences;
    }

    /** Adds its steps to the draft. */
    Steps of(ResourceActions work) {
        if (work.rests()) {
            return Steps.NONE;
        }
        Steps steps = new Steps();
        if (!work.managed()) {
            work.instance.notable().stream().filter(ResourceState::busy).forEach(t -> underWay(work, t, steps));
            return steps;
        }
        for (NodeStatus left : leftovers(work)) {
            steps.stops.add(operate(work, left, Action.Operation.STOP, BlockReason.NONE, ""));
        }
        for (NodeStatus target : work.stop || !work.leaves.isEmpty() ? halfway(work) : List.<NodeStatus>of()) {
            steps.stops.add(operate(work, target, Action.Operation.STOP, BlockReason.NONE, ""));
        }
        if (work.migrates()) {
            migrate(work, steps);
            return steps;
        }
        for (NodeStatus place : work.places) {
            boolean leaves = work.stop || work.leaves.contains(place);
            boolean promoted = work.instance.role(place.id()) == Role.PROMOTED;
            if (promoted && (work.demote || leaves)) {
                steps.demotes.add(down(work, place, Action.Operation.DEMOTE, "demote"));
            }
            if (leaves && place.unclean() && fences.independentClones().contains(work.instance.top())) {
                down(work, place, Action.Operation.STOP, "stop"); // nothing waits for it
            } else if (leaves) {
                int stop = down(work, place, Action.Operation.STOP, "stop");
                steps.stops.add(stop);
                stopsByPlace
                        .computeIfAbsent(place(work, place), p -> new ArrayList<>())
                        .add(stop);
            }
        }
        up(work, steps);
        reload(work, steps);
        underWay(work, steps);
        return steps;
    }

    private void underWay(ResourceActions work, Steps steps) {
        work.instance.notable().stream()
                .filter(ResourceState::busy)
                .filter(t -> health.node(t.node()).reachable())
                .forEach(t -> underWay(work, t, steps));
    }

    /** Where it may have arrived from a node that was lost while it sent it. */
    private List<NodeStatus> halfway(ResourceActions work) {
        return work.instance.active().stream()
                .filter(ResourceState::busy)
                .filter(t -> t.pending().operation().equals("migrate_to"))
                .filter(t -> health.node(t.node()).unclean())
                .flatMap(t -> health.nodes().stream()
                        .filter(n -> n.id().value().equals(t.pending().element().attribute("migrate_target", ""))))
                .filter(NodeStatus::reachable)
                .toList();
    }

    /** Where it was migrated away from and must still be stopped. */
    private List<NodeStatus> leftovers(ResourceActions work) {
        return work.instance.notable().stream()
                .filter(t -> t.leftover() && !t.active())
                .map(t -> health.node(t.node()))
                .filter(NodeStatus::reachable)
                .toList();
    }

    /** Sent, received, then stopped at the source; with that it has started. */
    private void migrate(ResourceActions work, Steps steps) {
        NodeStatus source = work.migration.source();
        NodeStatus target = work.assignment.node();
        if (!work.migration.begun()) {
            steps.moves.add(draft.add(
                    action(work, source, Action.Operation.MIGRATE_TO), work.migration.leaving(), BlockReason.NONE, ""));
        }
        int from = draft.add(
                action(work, target, Action.Operation.MIGRATE_FROM), work.migration.arriving(), BlockReason.NONE, "");
        steps.moves.forEach(to -> draft.orderMandatory(to, from));
        steps.moves.add(from);
        int stop = operate(work, source, Action.Operation.STOP, BlockReason.NONE, "");
        draft.orderMandatory(from, stop);
        steps.stops.add(stop);
        int start = draft.add(new Action.Pseudo("start", name(work.instance, target), ""));
        draft.orderMandatory(from, start);
        steps.starts.add(start);
        if (work.demote) { // only when it has arrived, and there it is promoted anew
            int demote = operate(work, source, Action.Operation.DEMOTE, BlockReason.NONE, "");
            draft.orderMandatory(from, demote);
            steps.demotes.add(demote);
        }
        promote(work, steps);
    }

    private void up(ResourceActions work, Steps steps) {
        if (work.tidied() && work.stopReason.equals(RequiredActions.MULTIPLE)) {
            // where it is expected it stays, and what comes with a start comes with this
            steps.starts.add(draft.add(new Action.Pseudo("start", work.instance.id(), "")));
        }
        if (work.start && work.assignment.assigned()) {
            BlockReason obstacle = work.startable ? BlockReason.NONE : work.unstartable;
            if (work.startable || !work.active()) {
                steps.starts.add(
                        operate(work, work.assignment.node(), Action.Operation.START, obstacle, startReason(work)));
            }
        }
        promote(work, steps);
    }

    private void promote(ResourceActions work, Steps steps) {
        if (work.promote && work.willRun()) {
            BlockReason obstacle = work.promotable ? BlockReason.NONE : work.unstartable;
            steps.promotes.add(operate(work, work.assignment.node(), Action.Operation.PROMOTE, obstacle, ""));
        }
    }

    /** Parameters that the agent takes over while it runs; monitors with new ones come afterwards. */
    private void reload(ResourceActions work, Steps steps) {
        if (work.reloads()) {
            steps.reloads.add(operate(work, work.assignment.node(), Action.Operation.RELOAD, BlockReason.NONE, ""));
        }
    }

    private static String startReason(ResourceActions work) {
        return work.active() ? work.stopReason.toString() : work.startable ? "" : work.unstartable.toString();
    }

    /** A stop or demotion; on an unclean node the fencing does it. */
    private int down(ResourceActions work, NodeStatus node, Action.Operation operation, String task) {
        if (node.unclean()) {
            Integer fence = fences.of(node);
            BlockReason obstacle = fence == null ? BlockReason.NO_FENCING : BlockReason.NONE;
            int step = draft.add(
                    new Action.Pseudo(task, work.instance.id(), node.id().value()),
                    false,
                    obstacle,
                    work.stopReason.toString());
            if (fence != null && fences.stops(work) && work.instance.inside() == null) {
                draft.orderMandatory(fence, step);
            }
            return step;
        }
        ResourceState busy = work.busyOn(node);
        if (busy != null && busy.pending().operation().equals(task)) {
            return draft.add(action(work, node, operation), true, BlockReason.NONE, work.stopReason.toString());
        }
        return operate(work, node, operation, work.unstoppable, work.stopReason.toString());
    }

    private int operate(
            ResourceActions work, NodeStatus node, Action.Operation operation, BlockReason obstacle, String reason) {
        return draft.add(action(work, node, operation), false, obstacle, reason);
    }

    /** The name under which the node's history knows it, or would. */
    static ResourceId name(Instance instance, NodeStatus node) {
        return instance.on(node.id()).map(t -> new ResourceId(t.id())).orElse(instance.name());
    }

    private Action.ResourceAction action(ResourceActions work, NodeStatus node, Action.Operation operation) {
        Operation settings = work.instance.primitive().operation(operation.key(), Duration.ZERO);
        boolean takesUp = operation == Action.Operation.START || operation == Action.Operation.RELOAD;
        return new Action.ResourceAction(
                operation,
                name(work.instance, node),
                work.instance.id(),
                node.id(),
                Duration.ZERO,
                settings.timeout(),
                takesUp ? Definitions.of(work.instance.primitive(), node, snapshot) : Optional.empty());
    }

    /** An operation under way: what contradicts it waits for it, and so does all that depends on it. */
    private void underWay(ResourceActions work, ResourceState state, Steps steps) {
        Action.Operation operation = switch (state.pending().operation()) {
            case "start" -> Action.Operation.START;
            case "stop" -> Action.Operation.STOP;
            case "promote" -> Action.Operation.PROMOTE;
            case "demote" -> Action.Operation.DEMOTE;
            default -> null;
        };
        boolean there = operation == Action.Operation.STOP || operation == Action.Operation.DEMOTE;
        boolean listed = there
                && work.managed()
                && (operation == Action.Operation.STOP ? !steps.stops.isEmpty() : !steps.demotes.isEmpty());
        if (operation == null || listed) {
            return;
        }
        int step = draft.add(action(work, health.node(state.node()), operation), true, BlockReason.NONE, "");
        steps.stops.forEach(s -> draft.orderMandatory(step, s));
        steps.demotes.forEach(d -> draft.orderMandatory(step, d));
        steps.starts.forEach(s -> draft.orderMandatory(step, s));
        steps.promotes.forEach(p -> draft.orderMandatory(step, p));
        steps.of(Act.of(state.pending().operation())).add(step);
    }

    /** The probes that come first; where something is known to run who cannot answer yet is not waited for. */
    private List<Integer> awaited(ResourceActions work, Probes probes) {
        List<Integer> all = probes.of(work.instance);
        return work.places.isEmpty()
                ? all
                : all.stream().filter(p -> !draft.blocked(p)).toList();
    }

    /** The order of an instance's own steps, and what each start waits for whatever the constraints say. */
    void order(ResourceActions work, Steps steps, Probes probes) {
        if (steps.none()) {
            return;
        }
        for (int demote : steps.demotes) {
            steps.stops.forEach(s -> draft.orderMandatory(demote, s));
            steps.promotes.forEach(p -> draft.orderMandatory(demote, p));
            steps.starts.stream().filter(s -> !draft.underWay(s)).forEach(s -> draft.orderMandatory(demote, s));
        }
        List<Integer> fencing = fences.before(work);
        List<Integer> known = awaited(work, probes);
        steps.reloads.forEach(r -> known.forEach(p -> draft.orderMandatory(p, r)));
        for (int move : steps.moves) {
            known.forEach(p -> draft.orderMandatory(p, move));
            fencing.forEach(f -> draft.orderMandatory(f, move));
        }
        for (int start : steps.starts) {
            steps.stops.forEach(s -> draft.orderMandatory(s, start));
            leaving(work).forEach(s -> draft.orderMandatory(s, start));
            steps.promotes.forEach(p -> draft.orderMandatory(start, p));
            known.forEach(p -> draft.orderMandatory(p, start));
            fencing.forEach(f -> draft.orderMandatory(f, start));
        }
        if (work.wants(Act.START) && !work.recover && health.quorate()) {
            known.stream()
                    .filter(probe -> work.stopsAfterProbes || draft.underWay(probe))
                    .forEach(probe -> stopAfter(probe, steps));
        }
    }

    /**
     * A probe in progress may find a second active copy, and {@code multiple-active} applies only if the first has not
     * stopped yet. Only a move or a restart waits, because its start needs the probe anyway.
     */
    private void stopAfter(int probe, Steps steps) {
        steps.stops.stream()
                .filter(stop -> !draft.underWay(stop) && draft.action(stop) instanceof Action.ResourceAction)
                .forEach(stop -> draft.orderOptional(probe, stop));
    }

    /** Stops of other copies on the node where this one starts: there they are one and the same thing. */
    private List<Integer> leaving(ResourceActions work) {
        return work.assignment.assigned()
                ? stopsByPlace.getOrDefault(place(work, work.assignment.node()), List.of())
                : List.of();
    }

    private static String place(ResourceActions work, NodeStatus node) {
        return work.instance.name() + " " + node.id();
    }

    /** Monitors begin after what they look after is there, and end with it. */
    void monitors(ResourceActions work, Steps steps, CloneNotifications notices) {
        if (work.rests() && work.assignment.node().remote() == null) {
            return; // what is on a remote node may have to be told anew to the member that reaches it
        }
        List<Integer> ups = new ArrayList<>(steps.starts);
        ups.addAll(steps.promotes);
        ups.addAll(steps.demotes);
        ups.addAll(steps.reloads);
        for (Action.ResourceAction monitor : Monitors.missing(work, decisions, health, snapshot)) {
            int step = draft.add(monitor);
            ups.forEach(u -> draft.orderMandatory(u, step));
            notices.answered(work.instance.id()).forEach(n -> draft.orderMandatory(n, step));
        }
        for (Action.ResourceAction cancel : Monitors.stale(work, decisions, health, snapshot)) {
            int step = draft.add(cancel);
            boolean ofRole = work.instance.promotable(); // which it has not now
            if (steps.demotes.isEmpty() && !ofRole) {
                steps.stops.forEach(s -> draft.orderMandatory(s, step));
            }
            if (steps.stops.isEmpty() || !steps.demotes.isEmpty()) {
                steps.demotes.forEach(d -> draft.orderMandatory(step, d));
                steps.promotes.forEach(p -> draft.orderMandatory(step, p));
            }
        }
    }
}
