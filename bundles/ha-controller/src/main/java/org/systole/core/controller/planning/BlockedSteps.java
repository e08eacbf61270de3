package org.systole.core.controller.planning;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.machine.ExclusiveClaims;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.operation.Known;
import org.systole.core.transition.Leftovers;

/** Finds the waits of starts that follow from the state, the view and the newest plan. */
public final class BlockedSteps {
    /** A start often waits for a moment, for example for a probe. */
    private static final long BRIEF_MILLIS = 3000;

    /** One cause, such as an unclean node, can delay thousands of starts. */
    private static final int MAX_REFUSALS = 10;

    private final Knowledge known;
    private final Planning planning;

    /** The reasons to refuse a due step that have been in every plan since they appeared. */
    private final SortedMap<String, Refusal> refused = new TreeMap<>();

    private record Refusal(boolean toActivate, long reportAtMillis) {}

    private ClusterState examinedState;
    private ClusterState examinedBasis;
    private View examinedView;
    private final List<Problem> ofState = new ArrayList<>();
    private final Set<String> afterAbsent = new TreeSet<>();
    private List<NodeRecord> absent = List.of();

    public BlockedSteps(Knowledge known, Planning planning) {
        this.known = known;
        this.planning = planning;
    }

    /** Called for each new plan. */
    public void planned() {
        refused.keySet().retainAll(new TreeSet<>(planning.waiting()));
        for (String why : planning.waiting()) {
            long reportAt = known.nowMillis + (ExclusiveClaims.isConflict(why) ? 0 : BRIEF_MILLIS);
            refused.putIfAbsent(why, new Refusal(Admission.isRefusalToActivate(why), reportAt));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public // an unchanged state or view is the same object
    void addStartWaits(WaitList waits) {
        if (examinedState != known.state) {
            examinedState = known.state;
            examineRecords();
        }
        if (examinedBasis != planning.basis() || examinedView != known.view) {
            examinedBasis = planning.basis();
            examinedView = known.view;
            examineOrders();
        }
        if (!afterAbsent.isEmpty()) {
            waits.add(
                    Kind.ABSENT_PREREQUISITE,
                    absent.stream().map(NodeRecord::node).toList(),
                    "what is ordered after a resource on the absent " + WaitList.NODES + " does not start",
                    WaitList.START_OR_CONFIRM,
                    intent ->
                            intent.activates() && afterAbsent.contains(action(intent.operation(), intent.resource())));
        }
        for (Problem problem : ofState) {
            List<NodeId> node = problem.subject().isEmpty() ? List.of() : List.of(new NodeId(problem.subject()));
            Kind kind = node.isEmpty() ? Kind.BLOCKED_STEP : Kind.UNRECORDED_RESOURCE;
            waits.add(kind, node, problem.cause(), problem.remedy(), WaitList.ALREADY_REFUSED);
        }
        Stream.concat(planning.blocked(), refusals(true))
                .forEach(why -> waits.add(Kind.BLOCKED_STEP, List.of(), why, "", WaitList.ALREADY_REFUSED));
        String remedy = "If this lasts, see the log file of that node.";
        refusals(false)
                .forEach(why -> waits.add(Kind.OPERATION_REFUSED, List.of(), why, remedy, WaitList.ALREADY_REFUSED));
    }

    /** Whether a step is refused that may well be admitted soon: only briefly, or while a node is still joining. */
    public boolean hasPassingRefusal() {
        return refused.values().stream().anyMatch(refusal -> known.nowMillis < refusal.reportAtMillis())
                || (!refused.isEmpty()
                        && known.state.nodes().values().stream()
                                .anyMatch(node -> node.online()
                                        && !node.witness()
                                        && node.agents().isEmpty()
                                        && known.view.members().containsKey(node.node())));
    }

    /** The lasting refusals of {@link Admission} to activate a resource, or else all others. */
    private Stream<String> refusals(boolean toActivate) {
        List<String> all = refused.entrySet().stream()
                .filter(entry -> entry.getValue().toActivate() == toActivate
                        && known.nowMillis >= entry.getValue().reportAtMillis())
                .map(Map.Entry::getKey)
                .toList();
        String further = "further " + (toActivate ? "starts" : "operations") + " that are refused: "
                + (all.size() - MAX_REFUSALS);
        return all.size() <= MAX_REFUSALS
                ? all.stream()
                : Stream.concat(all.stream().limit(MAX_REFUSALS), Stream.of(further));
    }

    private void examineRecords() {
        ClusterState state = known.state;
        ofState.clear();
        ofState.addAll(UnrecordedActivity.problems(state));
        List<String> unjoined = state.roll().workers().stream()
                .filter(worker ->
                        state.node(worker).life() == Life.UNSEEN && !UnrecordedActivity.isReportDue(state, worker))
                .map(NodeId::value)
                .toList();
        if (!unjoined.isEmpty()) {
            ofState.add(ProblemCode.RECOVERY_BLOCKED
                    .of(
                            "",
                            "these workers have not joined, so the resources that they may run cannot start: "
                                    + NodeRanges.fold(unjoined))
                    .withRemedy("Start or reconnect them. If one is switched off, run: systole fence confirm NODE"));
        }
        ofState.addAll(ProblemCode.RECOVERY_BLOCKED.each("", Leftovers.problems(state)));
        ofState.addAll(ProblemCode.RECOVERY_BLOCKED.each("", ExclusiveClaims.problems(state)));
    }

    /**
     * Finds the starts and promotions that are ordered after a resource on an absent node. After a cold start, such a
     * node counts as online for up to {@code initdead}, with the records that it had before the outage.
     */
    private void examineOrders() {
        // The records of a node that is back in a new incarnation are outdated in every plan from before its join.
        Map<Boolean, List<NodeRecord>> byPresence = examinedBasis.nodes().values().stream()
                .filter(NodeRecord::online)
                .collect(Collectors.partitioningBy(node -> node.incarnation()
                        .equals(Optional.ofNullable(known.view.members().get(node.node())))));
        absent = byPresence.get(false);
        afterAbsent.clear();
        if (absent.isEmpty() || examinedBasis.view().orders().isEmpty()) {
            return;
        }
        Set<String> unconfirmed =
                absent.stream().flatMap(BlockedSteps::done).collect(Collectors.toCollection(TreeSet::new));
        byPresence.get(true).stream().flatMap(BlockedSteps::done).forEach(unconfirmed::remove);
        for (Order order : examinedBasis.view().orders()) {
            if (order.kind() == Order.Kind.MANDATORY
                    && order.first().stream()
                            .flatMap(first -> actions(examinedBasis, order.firstAction(), first))
                            .anyMatch(unconfirmed::contains)) {
                actions(examinedBasis, order.thenAction(), order.then()).forEach(afterAbsent::add);
            }
        }
    }

    /** The starts and promotions that the node's records show as in effect. */
    private static Stream<String> done(NodeRecord node) {
        return node.resources().entrySet().stream()
                .filter(entry -> entry.getValue().runs())
                .flatMap(entry -> (entry.getValue().known() == Known.PROMOTED
                                ? Stream.of("start", "promote")
                                : Stream.of("start"))
                        .map(operation -> action(operation, entry.getKey())));
    }

    private static Stream<String> actions(ClusterState state, String operation, ResourceId resource) {
        return state.view().resource(resource).stream()
                .flatMap(Resource::primitives)
                .map(Primitive::id)
                .map(primitive -> action(operation, primitive));
    }

    private static String action(String operation, ResourceId instance) {
        return operation + " " + KeptSecrets.owner(instance);
    }
}
