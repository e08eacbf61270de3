package org.systole.core.state.machine;

import java.util.Optional;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.FencingRecords;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;
import org.systole.core.state.operation.IntentId;

/**
 * What entries about fencing do to the state. A refusal is an exception that never leaves the state machine: the entry
 * changes nothing and its proposer is told why.
 */
public class FencingRules {
    private final ClusterState state;
    private final FencingRecords fencing;

    protected FencingRules(ClusterState state) {
        this.state = state;
        this.fencing = state.fencing();
    }

    /** The entry changes nothing. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why);
        }
    }

    protected static void refuseIf(boolean condition, String why) throws Refused {
        if (condition) {
            throw new Refused(why);
        }
    }

    /** A node is to be fenced, or switched on. Who is to be fenced need not be switched on any more. */
    static ClusterState demanded(ClusterState state, Demand demand) {
        if (!demand.cuts()) {
            return state.withFencing(state.fencing().with(demand));
        }
        ClusterState next = state.withFencing(state.fencing()
                .withoutDemands(d -> !d.cuts() && d.target().equals(demand.target()))
                .with(demand));
        Fencing attempt = next.fencings().get(demand.target());
        return attempt == null || attempt.cuts()
                ? next
                : Membership.ended(
                        next,
                        attempt.ended(Fencing.Outcome.OVERTAKEN, "the node is to be fenced instead", demand.since()));
    }

    /** What was asked for nodes that are not unclean any more is settled. */
    static ClusterState settled(ClusterState before, ClusterState state) {
        Predicate<Demand> over = d -> d.cuts()
                ? state.node(d.target()).life() != Life.UNCLEAN && !isStillToBeSwitchedOff(before, state, d.target())
                : d.finishesReboot() && state.node(d.target()).life() != Life.DOWN;
        FencingRecords now = state.fencing().withoutDemands(over);
        return now == state.fencing() ? state : state.withFencing(now);
    }

    /** A node that has only just become down was fenced or confirmed, which fulfils the request. */
    private static boolean isStillToBeSwitchedOff(ClusterState before, ClusterState state, NodeId node) {
        return state.beingSwitchedOff(node) && before.node(node).life() == Life.DOWN && state.fencingEnabled();
    }

    /** The node is certainly off, so no request to fence it remains. */
    private static ClusterState down(ClusterState state, NodeRecord node) {
        return state.withNode(node)
                .withFencing(state.fencing()
                        .withoutDemands(d -> d.cuts() && d.target().equals(node.node())));
    }

    protected ClusterState intent(Position position, FencingOrder order) throws Refused {
        NodeRecord target = state.node(order.target());
        boolean on = order.how().equals(FencingOrder.ON);
        boolean sameLife = target.incarnation().equals(order.incarnation());
        if (on) {
            boolean asked =
                    fencing.demand(order.target()).filter(d -> !d.cuts()).isPresent();
            refuseIf(!asked || !sameLife, order.target() + " does not need to be unfenced");
        } else {
            refuseIf(
                    !needsFencing(state, target) || !sameLife,
                    order.target() + " need not be fenced: it is " + target.life());
            Optional<String> ambiguous = DuplicateMachines.fencingObstacle(state, order.target());
            refuseIf(ambiguous.isPresent(), ambiguous.orElse(""));
        }
        refuseIf(state.fencings().containsKey(order.target()), order.target() + " is already being fenced");
        refuseIf(
                !state.node(order.executor()).mayFence(order.executorLife()),
                order.executor() + " cannot operate the device: it is not a member in that incarnation");
        ClusterState next = on ? state.withNode(SwitchedOn.begun(state, target, order.devices())) : state;
        return next.withFencing(fencing.begun(Fencing.pending(new IntentId(position.index(), 0), order)));
    }

    protected ClusterState result(Entry.FenceResult entry) throws Refused {
        if (entry.outcome() == Fencing.Outcome.PENDING
                && state.level() >= LogLevel.FENCING_NOTES
                && fencing.history().stream().anyMatch(ended -> ended.id().equals(entry.attempt()))) {
            return state.withFencing(fencing.withNote(entry.attempt(), entry.said()));
        }
        Fencing attempt = state.fencings().get(entry.target());
        refuseIf(
                attempt == null || !attempt.id().equals(entry.attempt()) || entry.outcome() == Fencing.Outcome.PENDING,
                "no attempt " + entry.attempt() + " to fence " + entry.target() + " is in progress");
        ClusterState next = Membership.ended(state, attempt.ended(entry.outcome(), entry.said(), entry.at()));
        if (entry.outcome() != Fencing.Outcome.CONFIRMED) {
            return next;
        }
        if (!attempt.cuts()) {
            NodeRecord on = SwitchedOn.confirmed(next.node(entry.target()))
                    .withAttribute(NodeRecord.UNFENCED, Optional.of(String.valueOf(entry.at())));
            return next.withNode(on)
                    .withFencing(next.fencing()
                            .withoutDemands(d -> !d.cuts() && d.target().equals(entry.target())));
        }
        NodeRecord target = next.node(entry.target());
        if (needsFencing(next, target) && attempt.targetsBootOf(target)) {
            String boot = target.incarnation().map(Incarnation::boot).orElse("");
            next = down(
                    next,
                    target.down(boot, StateCause.FENCED.text + attempt.reason())
                            .withFencingEffect(attempt.order().effect()));
        }
        return next;
    }

    private static boolean needsFencing(ClusterState state, NodeRecord node) {
        return node.life() == Life.UNCLEAN || state.beingSwitchedOff(node.node());
    }

    protected ClusterState request(Entry.FenceRequest entry) throws Refused {
        refuseIf(
                !state.nodes().containsKey(entry.node()),
                entry.node() + " is not a node of this cluster; nodes are "
                        + state.nodes().keySet());
        NodeRecord node = state.node(entry.node());
        Demand demand =
                new Demand(entry.node(), entry.how(), entry.who(), entry.reason(), entry.at(), 0, entry.delay());
        if (!demand.cuts()) {
            refuseIf(
                    needsFencing(state, node),
                    entry.node() + " is waiting to be fenced; it can be unfenced afterwards");
            return demanded(state, demand);
        }
        // The machine of a node that is down may be booting, or hanging in its shutdown.
        boolean switchesOff = entry.how().equals(FencingOrder.OFF)
                && !state.roll().witnesses().contains(entry.node());
        refuseIf(node.isDownAndIdle() && !switchesOff, entry.node() + " need not be fenced: it is " + node.life());
        refuseIf(
                isNeverFenced(node),
                entry.node() + " is a witness, which is never fenced; to stop it, run: systole drain " + entry.node());
        refuseIf(!state.fencingEnabled(), "fencing is disabled (stonith-enabled=false); set it to true first");
        Optional<String> ambiguous = DuplicateMachines.fencingObstacle(state, entry.node());
        refuseIf(ambiguous.isPresent(), ambiguous.orElse(""));
        ClusterState next = state.withNode(
                node.life() == Life.UNCLEAN || node.isDownAndIdle()
                        ? node
                        : node.withLife(Life.UNCLEAN, "is to be fenced: " + entry.reason()));
        return demanded(next, demand);
    }

    protected boolean isNeverFenced(NodeRecord node) {
        return node.online() && NodesChanges.isIdleWitness(state, node);
    }

    /** It is written down which devices a node was switched on by: no more is asked of them for the cluster. */
    ClusterState switchedOn(NodeRecord node) {
        boolean underWay = state.fencings().containsKey(node.node());
        return underWay
                ? state
                : state.withFencing(fencing.withoutDemands(
                        d -> !d.cuts() && d.byCluster() && d.target().equals(node.node())));
    }

    ClusterState confirmed(Entry.ConfirmDown entry) throws Refused {
        NodeRecord node = state.node(entry.node());
        refuseIf(
                node.online() || (node.isDownAndIdle() && !state.beingSwitchedOff(entry.node())),
                entry.node() + " is " + node.life() + "; only a node in an unknown state can be confirmed down");
        String boot = node.incarnation().map(Incarnation::boot).orElse("");
        ClusterState next = down(state, node.down(boot, "confirmed to be down by " + entry.who()));
        Fencing attempt = state.fencings().get(entry.node());
        return attempt == null
                ? next
                : Membership.ended(
                        next,
                        attempt.ended(
                                Fencing.Outcome.OVERTAKEN,
                                "superseded by a confirmation by " + entry.who(),
                                entry.at()));
    }

    ClusterState brakeReleased(Entry.ReleaseBrake entry) throws Refused {
        refuseIf(entry.reason().isBlank(), "a reason is required to reset the circuit breaker");
        return state.withFencing(fencing.with(fencing.brake().released(entry.who(), entry.reason(), entry.at())));
    }

    protected ClusterState forgotten(Entry.ForgetFencings entry) {
        return state.withFencing(fencing.cleanedUp(entry.node(), InterruptedUnfencings.of(state)));
    }

    ClusterState proved(Entry.DevicesProved entry) throws Refused {
        refuseIf(
                !state.node(entry.node()).isLiving(entry.incarnation()), entry.node() + " has a different incarnation");
        DeviceReports now = fencing.reports()
                .with(entry.reports(), d -> state.facts().of(new ResourceId(d)).isPresent());
        return state.withFencing(fencing.with(now));
    }

    ClusterState proofAsked(Entry.ProveDevices entry) {
        return state.withFencing(fencing.with(fencing.reports().asked(entry.at())));
    }
}
