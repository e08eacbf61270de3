package org.systole.core.controller.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.UnmanagedResources;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.FencingReadiness;
import org.systole.core.controller.fencing.RebootCompletion;
import org.systole.core.controller.planning.Planning;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * When a node has finished its shutdown, and what becomes of the unmanaged resources that it leaves running. See
 * docs/internals/membership.md#shutdown.
 */
public final class NodeShutdowns {
    /** An operator who ends a maintenance may be starting the node at the same time. */
    static final long RETURN_MILLIS = 30_000;

    /** The scheduler's reasons for not touching a resource. */
    private static final Set<String> HANDS_OFF = Set.of("UNMANAGED", "MAINTENANCE", "BLOCKED", "TICKET");

    private static final int MAX_NAMES = 5;

    private final Knowledge known;
    private final Planning planning;

    /** Since when the cluster has been responsible again for all that a node has left running. */
    private final SortedMap<NodeId, Long> managedSince = new TreeMap<>();

    private Plan evaluated;

    public NodeShutdowns(Knowledge known, Planning planning) {
        this.known = known;
        this.planning = planning;
    }

    /** Whether a member that shuts down may be recorded as down. */
    public boolean isFinished(NodeRecord node) {
        return node.draining()
                && (node.idle() || leavesOnlyUnmanaged(node))
                && !UnrecordedActivity.isPossible(known.state, node.node())
                && planning.leaving().isTurn(node.node())
                && !RebootCompletion.mustStayMember(known, node.node());
    }

    private boolean leavesOnlyUnmanaged(NodeRecord node) {
        return planning.current()
                .filter(plan -> leavesOnlyUnmanaged(known.state, node.node(), plan))
                .isPresent();
    }

    /** Whether a plan for this state has nothing left to do on the node, because what remains must not be touched. */
    public static boolean leavesOnlyUnmanaged(ClusterState state, NodeId id, Plan plan) {
        NodeRecord node = state.node(id);
        if (!node.isCalm()) {
            return false;
        }
        Map<Boolean, List<ResourceId>> active =
                active(node).collect(Collectors.partitioningBy(resource -> isUnmanaged(state, id, resource, plan)));
        return !active.get(true).isEmpty()
                && plan.runnable(action -> false).stream().noneMatch(step -> concerns(step.action(), id))
                // The stop of the others waits for that of an unmanaged resource.
                && active.get(false).stream()
                        .allMatch(resource -> plan.steps().stream()
                                .anyMatch(step -> step.action() instanceof Action.ResourceAction stop
                                        && stop.operation() == Action.Operation.STOP
                                        && stop.resource().equals(resource)
                                        && stop.node().equals(id)));
    }

    private static boolean concerns(Action action, NodeId node) {
        return (action instanceof Action.Fence fence && fence.node().equals(node))
                || (action instanceof Action.ResourceAction operation
                        && !operation.operation().byItself()
                        && operation.node().equals(node));
    }

    /** A node that was restarted with {@code --witness} cannot probe or stop what its previous process left running. */
    public static Optional<Problem> leftOnWitness(NodeRecord node) {
        if (!node.online() || !node.witness() || node.idle()) {
            return Optional.empty();
        }
        return Optional.of(ProblemCode.UNPROBED_NODE
                .of(
                        node.node(),
                        node.node() + " was restarted as a witness and cannot probe its resources, so they may"
                                + " still be running there, and no other node starts them")
                .withRemedy("Run systole maintenance on, restart Systole on " + node.node()
                        + " without --witness, and run: systole maintenance off"));
    }

    private static Stream<ResourceId> active(NodeRecord node) {
        return node.resources().entrySet().stream()
                .filter(entry -> !entry.getValue().certainlyInactive())
                .map(Map.Entry::getKey);
    }

    private static boolean isUnmanaged(ClusterState state, NodeId node, ResourceId resource, Plan plan) {
        return UnmanagedResources.isUnmanaged(state, node, resource)
                || plan.reasons().stream()
                        .anyMatch(reason -> HANDS_OFF.contains(reason.rule())
                                && reason.node().isEmpty()
                                && state.facts().sameResource(reason.resource(), resource));
    }

    /** The request to fence an absent node, once all that it has left running is managed again. */
    public Optional<Entry> fencing(NodeRecord node, WaitList waits) {
        if (!node.hasLeftResources() || isBack(known.state, known.view, node)) {
            managedSince.remove(node.node());
            return Optional.empty();
        }
        Optional<Plan> plan = planning.current();
        plan.ifPresent(this::evaluate);
        if (!managedSince.containsKey(node.node())) {
            return Optional.empty();
        }
        long end = managedSince.get(node.node()) + RETURN_MILLIS;
        waits.addUntil(end, Wait.Kind.LEFT_RESOURCES, List.of(node.node()), node.node() + " may still join");
        return plan.isEmpty() || waits.postpones(Wait.Action.LOSS, node.node())
                ? Optional.empty()
                : Optional.of(new Entry.FenceRequest(
                        node.node(),
                        "",
                        Demand.cluster(known.self()),
                        "has left " + names(node) + " running, which the cluster manages again",
                        known.at()));
    }

    /** A fencing that cannot succeed would block all starts, instead of only those of these resources. */
    @SuppressWarnings("ReferenceEquality") // each plan is evaluated once
    private void evaluate(Plan plan) {
        if (plan == evaluated) {
            return;
        }
        evaluated = plan;
        for (NodeRecord node : known.state.nodes().values()) {
            if (needsFencing(known.state, known.view, node, plan)
                    && new FencingReadiness(known.fencingMethods())
                            .of(node.node(), known.view, known.self())
                            .obstacle()
                            .isEmpty()) {
                managedSince.putIfAbsent(node.node(), known.nowMillis);
            } else {
                managedSince.remove(node.node());
            }
        }
    }

    private static boolean isBack(ClusterState state, View view, NodeRecord node) {
        return view.members().containsKey(node.node()) && !UnprovenReboots.isWaiting(state, view, node);
    }

    /**
     * Whether an absent node has left resources running that are all managed, and the plan needs them elsewhere, or a
     * new boot waits to join.
     */
    public static boolean needsFencing(ClusterState state, View view, NodeRecord node, Plan plan) {
        return node.hasLeftResources()
                && !isBack(state, view, node)
                && state.fencingEnabled()
                && active(node).noneMatch(resource -> isUnmanaged(state, node.node(), resource, plan))
                && active(node).noneMatch(resource -> waitsForOperator(state, node, resource))
                && (isAwaited(node, plan) || UnprovenReboots.isWaiting(state, view, node));
    }

    /** Whether a failure, such as one with {@code on-fail=block}, rules out an automatic recovery. */
    private static boolean waitsForOperator(ClusterState state, NodeRecord node, ResourceId resource) {
        return node.resources().get(resource).known().failed()
                && (state.view().primitive(resource).isEmpty() || LastingFailures.exist(state, node, resource));
    }

    /** Whether a start or a promotion elsewhere needs the node to be off. */
    private static boolean isAwaited(NodeRecord node, Plan plan) {
        return plan.steps().stream()
                .anyMatch(step -> step.action() instanceof Action.ResourceAction action
                        && (action.operation() == Action.Operation.START
                                || action.operation() == Action.Operation.PROMOTE)
                        && !node.certainlyInactive(action.resource()));
    }

    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        for (NodeRecord node : known.state.nodes().values()) {
            if (node.hasLeftResources()) {
                problems.add(ProblemCode.LEFT_RUNNING.of(
                        node.node(),
                        node.node() + " has shut down and left " + names(node)
                                + " running, which nothing monitors and no other node starts"
                                + (managedSince.containsKey(node.node())
                                        ? ". It is fenced unless it joins within " + RETURN_MILLIS / 1000
                                                + " s, because that is managed again"
                                        : "")));
            }
        }
        return problems;
    }

    /** What a node that shuts down reports of itself. */
    public static Problem pending(NodeRecord node) {
        return ProblemCode.NODE_STOPPING.of(
                node.node(),
                node.node() + " is shutting down" + (node.idle() ? "" : ", and still runs " + names(node)));
    }

    private static String names(NodeRecord node) {
        List<String> all = active(node).map(ResourceId::value).toList();
        return String.join(", ", all.subList(0, Math.min(MAX_NAMES, all.size())))
                + (all.size() > MAX_NAMES ? " and " + (all.size() - MAX_NAMES) + " more" : "");
    }
}
