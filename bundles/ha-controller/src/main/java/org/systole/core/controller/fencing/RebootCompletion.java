package org.systole.core.controller.fencing;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;

/**
 * Starts this node's fencing attempts, and delays its exit until the reboots among them are complete. Switching a node
 * on usually needs quorum, so the other nodes of a cluster that shuts down wait too.
 */
public final class RebootCompletion {
    /** A device that does not respond must not block a shutdown. */
    static final long LONGEST_WAIT_MILLIS = 90_000;

    /** How long after the confirmation another node may still be switching its target on. */
    private static final long SWITCH_ON_SECONDS = 30;

    private final Knowledge known;
    private final FencingNotes notes;
    private final SortedMap<IntentId, Fencing> unfinished = new TreeMap<>();
    private Optional<PowerCut> takeover = Optional.empty();
    private OptionalLong rebootingPeerInView = OptionalLong.empty();
    private OptionalLong waitingSince = OptionalLong.empty();

    private record PowerCut(FencingOrder order, long view) {}

    public RebootCompletion(Knowledge known) {
        this.known = known;
        this.notes = new FencingNotes(known);
    }

    public FencingNotes notes() {
        return notes;
    }

    /** Draining a node ends its attempt. One of two nodes also stays between attempts, as no other could continue. */
    public static boolean mustStayMember(Knowledge known, NodeId node) {
        return (known.layout().isTwoNodeMode() && isPeerDue(known, node))
                || known.state.fencings().values().stream()
                        .anyMatch(attempt -> attempt.executor().equals(node) && attempt.switchesOnAgain());
    }

    private static boolean isPeerDue(Knowledge known, NodeId node) {
        NodeRecord peer = known.layout().peerOf(node);
        boolean aboutToBeLost = peer.online() && !known.seesPeer() && !known.inMaintenance();
        return aboutToBeLost
                || known.state
                        .fencing()
                        .demand(peer.node())
                        .filter(demand -> demand.cuts() && (known.at() - demand.since()) * 1000 < LONGEST_WAIT_MILLIS)
                        .isPresent();
    }

    /** From now on the peer may be off, and only the fencing that follows the takeover switches it on again. */
    void takeoverStarted(FencingOrder order) {
        rebootingPeerInView =
                order.how().equals("reboot") ? OptionalLong.of(known.view.number()) : OptionalLong.empty();
    }

    void takeoverFailed() {
        rebootingPeerInView = OptionalLong.empty();
    }

    /** The devices have confirmed a takeover's order in the current view. */
    void peerSwitchedOff(FencingOrder order) {
        notes.takeoverSwitchedOff(order.target());
        takeover = Optional.of(new PowerCut(order, known.view.number()));
    }

    public void execute(Fencing attempt) {
        if (attempt.switchesOnAgain()) {
            unfinished.put(attempt.id(), attempt);
        }
        known.effect(new Effect.Fence(
                attempt, takeover.filter(cut -> confirms(cut, attempt)).isPresent()));
        takeover = Optional.empty();
    }

    /** A peer that has rebooted since has started nothing, unless it was in a view or received a live migration. */
    private boolean confirms(PowerCut cut, Fencing attempt) {
        return cut.view() == known.view.number()
                && cut.order().target().equals(attempt.target())
                && cut.order().incarnation().equals(attempt.incarnation())
                && cut.order().how().equals(attempt.how())
                && cut.order().devices().equals(attempt.devices())
                && known.state.node(attempt.target()).resources().values().stream()
                        .noneMatch(record -> record.known().brought());
    }

    public void finished(IntentId attempt) {
        unfinished.remove(attempt);
    }

    public boolean isRebootingAnotherNode() {
        return !unfinished.isEmpty()
                || (rebootingPeerInView.equals(OptionalLong.of(known.view.number()))
                        && known.layout().isTwoNodeMode()
                        && known.peer().life() != Life.DOWN);
    }

    /** Called while this node could otherwise exit. */
    public boolean delaysExit(boolean mayTakeOver) {
        waitingSince = OptionalLong.of(waitingSince.orElse(known.nowMillis));
        return known.nowMillis - waitingSince.getAsLong() < LONGEST_WAIT_MILLIS
                && (known.inMajority() || mayTakeOver || maySwitchOnWithoutQuorum())
                && (isRebootingAnotherNode() || isVoteNeeded());
    }

    private boolean maySwitchOnWithoutQuorum() {
        return unfinished.values().stream()
                .anyMatch(attempt -> known.layout()
                        .maySwitchOnWithoutQuorum(attempt, known.view.members().keySet()));
    }

    private boolean isVoteNeeded() {
        long since = known.at() - SWITCH_ON_SECONDS;
        Stream<Fencing> confirmed = known.state.fencingHistory().stream()
                .filter(attempt -> attempt.ended() > since && attempt.outcome() == Fencing.Outcome.CONFIRMED);
        return Stream.concat(known.state.fencings().values().stream(), confirmed)
                .filter(attempt -> attempt.switchesOnAgain()
                        && !known.state.node(attempt.target()).online())
                .map(attempt -> known.state.node(attempt.executor()))
                .filter(executor ->
                        !executor.node().equals(known.self()) && known.present().contains(executor.node()))
                .anyMatch(executor ->
                        executor.draining() || !executor.online() || !known.inMajorityWithout(Set.of(known.self())));
    }
}
