package org.systole.core.transition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.SentCopies;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * The operations of the cluster matched to the steps of a plan: which of them have ended as they should since it was
 * made, and whether all else is as the plan took it. What comes next in such a plan needs no new one. What was under
 * way when the plan was made is a step of it ({@link Plan.Step#inFlight}), so that only what is tied to it waits.
 */
public final class UnderWay {
    private final Plan plan;
    private final ClusterState base;

    /** The starts, stops, promotions and demotions of the plan. */
    private final Map<ResourceId, List<Plan.Step>> moves = new LinkedHashMap<>();

    /** By resource, the nodes on which its record has changed since the base. */
    private final Map<ResourceId, Set<NodeId>> changedOn = new LinkedHashMap<>();

    private final SortedSet<Integer> done = new TreeSet<>();
    private ClusterState now;
    private boolean sameCluster = true;

    /** @param base the state the plan was made for */
    public UnderWay(Plan plan, ClusterState base) {
        this.plan = plan;
        this.base = base;
        this.now = base;
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.ResourceAction action && moves(action.operation())) {
                moves.computeIfAbsent(action.resource(), _ -> new ArrayList<>()).add(step);
            }
        }
    }

    /** Whether a step is done depends only on the records of its resource, so only changed ones are examined. */
    public void advance(ClusterState next) {
        Set<NodeId> nodes = new LinkedHashSet<>(now.nodes().keySet());
        nodes.addAll(next.nodes().keySet());
        Set<ResourceId> changed = new LinkedHashSet<>();
        for (NodeId node : nodes) {
            for (ResourceId resource : next.node(node).changedSince(now.node(node))) {
                changed.add(resource);
                changedOn.computeIfAbsent(resource, _ -> new LinkedHashSet<>()).add(node);
            }
        }
        now = next;
        sameCluster = isSameCluster(base, now);
        for (ResourceId resource : changed) {
            List<Plan.Step> steps = moves.getOrDefault(resource, List.of());
            steps.forEach(step -> done.remove(step.id()));
            steps.stream().filter(this::isDone).forEach(this::done);
        }
    }

    /**
     * A step, and what the plan has done before it with the same resource: of that the newest operation says nothing
     * any more, and it must not be done again.
     */
    private void done(Plan.Step step) {
        ResourceId resource = action(step).resource();
        Deque<Integer> before = new ArrayDeque<>(List.of(step.id()));
        SortedSet<Integer> seen = new TreeSet<>(before);
        while (!before.isEmpty()) {
            Plan.Step one = plan.steps().get(before.remove());
            if (one.action() instanceof Action.ResourceAction o
                    && o.resource().equals(resource)
                    && moves(o.operation())
                    && mayHaveEnded(o)) {
                done.add(one.id());
            }
            one.after().stream().filter(seen::add).forEach(before::add);
        }
    }

    /** The plan before this one may have begun a later step first, such as the start of another clone instance. */
    private boolean mayHaveEnded(Action.ResourceAction action) {
        NodeRecord node = now.node(action.node());
        ResourceRecord record = record(now, node, action.resource());
        return !Objects.equals(record(base, node, action.resource()), record)
                && Optional.ofNullable(record)
                        .flatMap(ResourceRecord::pending)
                        .filter(pending -> pending.intent()
                                .operation()
                                .equals(action.operation().key()))
                        .isEmpty();
    }

    /** Whether configuration and nodes are the same in both, whatever has become of resources. */
    public static boolean isSameCluster(ClusterState base, ClusterState now) {
        return base.configuration() == now.configuration()
                && base.nodes().keySet().equals(now.nodes().keySet())
                && now.nodes().values().stream().allMatch(n -> sameNode(base.node(n.node()), n));
    }

    /** Steps that ended as they should since the plan was made. */
    public SortedSet<Integer> done() {
        return Collections.unmodifiableSortedSet(done);
    }

    /** Steps that are over of the migration of copies, which plans see as still being sent. */
    static SortedSet<Integer> sent(Plan plan, ClusterState state) {
        return plan.steps().stream()
                .filter(s -> isSent(s, state))
                .map(Plan.Step::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isSent(Plan.Step step, ClusterState state) {
        if (!(step.action() instanceof Action.ResourceAction operate)) {
            return false;
        }
        NodeRecord node = state.node(operate.node());
        return switch (operate.operation()) {
            case MIGRATE_TO ->
                SentCopies.target(state, node, operate.resource()).isPresent();
            case MIGRATE_FROM ->
                state.sender(operate.resource(), operate.node())
                                .flatMap(s -> SentCopies.target(state, state.node(s), operate.resource()))
                                .isPresent()
                        && node.resources().get(operate.resource()).known() == Known.STARTED;
            default -> false;
        };
    }

    /** Whether nothing but steps of this plan changed what is known of a resource, and no node is other than it was. */
    public boolean stands(ResourceId resource) {
        return sameCluster
                && changedOn.getOrDefault(resource, Set.of()).stream()
                        .map(now::node)
                        .allMatch(n -> Objects.equals(
                                        record(base, n, resource), n.resources().get(resource))
                                || byPlan(n, resource));
    }

    private boolean byPlan(NodeRecord node, ResourceId resource) {
        return moves.getOrDefault(resource, List.of()).stream()
                .anyMatch(step -> action(step).node().equals(node.node()) && done.contains(step.id()));
    }

    private static Action.ResourceAction action(Plan.Step step) {
        return (Action.ResourceAction) step.action();
    }

    private boolean isDone(Plan.Step step) {
        Action.ResourceAction operate = action(step);
        NodeRecord node = now.node(operate.node());
        // The plan did not see the instance on the target, where it remains after the stop on its sender.
        if (SentCopies.target(base, base.node(node.node()), operate.resource()).isPresent()) {
            return false;
        }
        Optional<ResourceRecord> after = Optional.ofNullable(record(now, node, operate.resource()));
        // An operation that was in progress completes its own step, and not a later one with the same action.
        IntentId before = Optional.ofNullable(record(base, node, operate.resource()))
                .map(was -> was.pending()
                        .filter(any -> !step.inFlight())
                        .map(ResourceRecord.Pending::id)
                        .orElse(was.last()))
                .orElse(IntentId.NONE);
        return after.filter(r -> r.pending().isEmpty() && r.last().compareTo(before) > 0)
                .filter(r -> r.history().values().stream()
                        .anyMatch(line -> line.intent().equals(r.last())
                                && line.operation().equals(operate.operation().key())
                                && line.asExpected()))
                .isPresent();
    }

    /** What a probe finds may change everything; these only bring about what the plan expects of them. */
    private static boolean moves(Action.Operation operation) {
        return switch (operation) {
            case START, STOP, PROMOTE, DEMOTE -> true;
            default -> false;
        };
    }

    private static ResourceRecord record(ClusterState state, NodeRecord node, ResourceId resource) {
        return state.node(node.node()).resources().get(resource);
    }

    private static boolean sameNode(NodeRecord before, NodeRecord now) {
        return before == now
                || before.life() == now.life()
                        && before.incarnation().equals(now.incarnation())
                        && before.agents().equals(now.agents())
                        && before.attributes().equals(now.attributes());
    }
}
