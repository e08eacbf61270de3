package org.systole.core.replay;

import java.util.List;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.model.Votes;
import org.systole.core.state.Brake;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.FencingRecords;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.FencingRules;

/** How the earlier levels applied the entries about fencing. */
final class LegacyFencingRules extends FencingRules {
    private final ClusterState state;

    LegacyFencingRules(ClusterState state) {
        super(state);
        this.state = state;
    }

    @Override
    protected ClusterState intent(Position position, FencingOrder order) throws Refused {
        boolean on = order.how().equals(FencingOrder.ON);
        refuseIf(
                !on && !RuleChange.BREAKER_FOR_RUNNING_NODES.isIn(state) && isHeld(order.target(), order.at()),
                "the circuit breaker has tripped");
        ClusterState next = super.intent(position, order);
        return on && !RuleChange.SWITCHED_ON_BY.isIn(state) ? next.withNode(state.node(order.target())) : next;
    }

    /** The circuit breaker counted every confirmed fencing, and those in progress. */
    private boolean isHeld(NodeId target, long now) {
        if (RuleChange.ENDING_SITES.isIn(state) && Brake.isEnding(state.nodes().values())) {
            return false;
        }
        boolean worker = state.isWorker(target);
        List<NodeId> confirmed = state.fencing().brake().since(now).stream()
                .map(Brake.Cut::node)
                .filter(node -> state.isWorker(node) == worker)
                .toList();
        List<NodeId> inProgress = state.fencings().values().stream()
                .filter(Fencing::cuts)
                .map(Fencing::target)
                .filter(node -> !node.equals(target))
                .toList();
        long down = Stream.concat(
                        confirmed.stream().filter(node -> !state.node(node).online()), inProgress.stream())
                .filter(node -> state.isWorker(node) == worker && !node.equals(target))
                .distinct()
                .count();
        int members = state.fullMembers().size();
        int limit = worker || RuleChange.DYNAMIC_VOTERS.isIn(state)
                ? state.layout().fencingLimit(target)
                : Math.max(1, members - Votes.majorityOf(members));
        return down >= limit || confirmed.size() + inProgress.size() >= 2 * limit;
    }

    @Override
    protected ClusterState result(Entry.FenceResult entry) throws Refused {
        ClusterState next = super.result(entry);
        boolean counts = !RuleChange.BREAKER_FOR_RUNNING_NODES.isIn(state)
                && entry.outcome() == Fencing.Outcome.CONFIRMED
                && state.fencings().get(entry.target()).cuts();
        FencingRecords records = next.fencing();
        return counts ? next.withFencing(records.with(records.brake().cut(entry.target(), entry.at()))) : next;
    }

    @Override
    protected ClusterState request(Entry.FenceRequest entry) throws Refused {
        refuseIf(
                !RuleChange.OFF_WHILE_DOWN.isIn(state)
                        && entry.how().equals(FencingOrder.OFF)
                        && state.node(entry.node()).isDownAndIdle(),
                LegacyApplier.UNSUPPORTED);
        return super.request(entry);
    }

    @Override
    protected boolean isNeverFenced(NodeRecord node) {
        return RuleChange.UNFENCED_WITNESSES.isIn(state) && super.isNeverFenced(node);
    }

    @Override
    protected ClusterState forgotten(Entry.ForgetFencings entry) {
        return RuleChange.FABRIC_FENCING.isIn(state)
                ? super.forgotten(entry)
                : state.withFencing(state.fencing().cleanedUp(entry.node(), List.of()));
    }
}
