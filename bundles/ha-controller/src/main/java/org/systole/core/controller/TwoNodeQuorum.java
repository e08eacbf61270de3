package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.Outcome;
import org.systole.cib.view.ClusterOptions;
import org.systole.core.controller.event.ConfigurationChangeRules;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.LocalAuthorization;
import org.systole.core.controller.fencing.RebootCompletion;
import org.systole.core.controller.fencing.Takeover;
import org.systole.core.controller.fencing.TakeoverFencing;
import org.systole.core.controller.membership.LastVoterWaits;
import org.systole.core.controller.membership.OwnVote;
import org.systole.core.model.Votes;
import org.systole.core.request.Verb;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeVote;
import org.systole.core.state.codec.CibRendering;

/** Lets one of two nodes continue alone, and says why it does not; see docs/internals/pairs.md. */
final class TwoNodeQuorum {
    /** After a longer pause, an operator or a hypervisor may have taken this node for switched off. */
    static final long LONGEST_PAUSE_MILLIS = 20_000;

    static final String NO_FAILOVER = "this cluster has two nodes and loses quorum when either one stops. Add a"
            + " witness, or run: systole property set two-node=true";

    private final RebootCompletion reboots;
    private final Knowledge known;
    private final OwnVote vote;
    private final PeerConfirmation confirmation;
    private Optional<Takeover> takeover = Optional.empty();
    private FencingMethods methods;
    private TakeoverFencing fencing;
    private OptionalLong requestedInView = OptionalLong.empty();
    private boolean warned;
    private OptionalLong resumedAt = OptionalLong.empty();

    TwoNodeQuorum(Knowledge known, RebootCompletion reboots) {
        this.reboots = reboots;
        this.known = known;
        this.vote = new OwnVote(known);
        this.confirmation = new PeerConfirmation(known, vote);
    }

    private TakeoverFencing fencing() {
        if (methods != known.fencingMethods()) {
            methods = known.fencingMethods();
            fencing = new TakeoverFencing(methods);
        }
        return fencing;
    }

    private boolean isActive() {
        return known.layout().isTwoNodeModeFor(known.self())
                && known.state.nodes().keySet().containsAll(known.layout().voters());
    }

    /** A process that still runs has not lost power. SBD confirms by time, though, and a watchdog can pause too. */
    void paused(long millis) {
        NodeRecord me = known.me();
        if (millis > LONGEST_PAUSE_MILLIS
                || !me.mailboxes().isEmpty()
                || !me.watchedBySbd().isEmpty()) {
            vote.revoke();
        }
        resumedAt = OptionalLong.of(known.nowMillis);
        if (takeover.filter(waiting -> !waiting.isOnTimeAfterPause(millis)).isPresent()) {
            cancelTakeover();
        }
    }

    private void cancelTakeover() {
        takeover.ifPresent(Takeover::cancel);
        takeover = Optional.empty();
    }

    /** After a pause, the peer may be fencing this node right now. */
    private boolean isPeersTurn() {
        return resumedAt.isPresent()
                && known.nowMillis - resumedAt.getAsLong()
                        < fencing().delays().afterPause().toMillis();
    }

    /** Returns false if the request is for the coordinator. */
    boolean handle(long ticket, Verb verb) {
        return confirmation.handle(ticket, verb)
                || (isActive() && vote.mayTakeOver() && isWithoutPeer() && requestTakeover(ticket, verb));
    }

    /**
     * In maintenance mode, a node does not fence its lost peer, and so has no quorum. A request that ends the mode or
     * fences the peer permits the takeover. The client retries it until there is quorum.
     */
    private boolean requestTakeover(long ticket, Verb verb) {
        if (!known.inMaintenance() || !callsForFencing(LocalAuthorization.unwrap(verb))) {
            return false;
        }
        LocalAuthorization.ifAllowed(known, ticket, verb, () -> {
            requestedInView = OptionalLong.of(known.view.number());
            known.effect(NodeController.refuse(
                    ticket,
                    Requests.NOT_NOW,
                    known.self() + " keeps trying to switch " + known.peer().node()
                            + " off; repeat the command when it has quorum"));
        });
        return true;
    }

    private boolean callsForFencing(Verb verb) {
        if (verb instanceof Verb.ChangeConfiguration change) {
            Element cib = CibRendering.cib(known.state, true);
            return ConfigurationChangeRules.apply(known.state, cib, change.request()) instanceof Outcome.Changed edited
                    && !ClusterOptions.of(
                                    edited.cib().childOrEmpty("configuration"), known.state.evaluationTime(known.at()))
                            .maintenance();
        }
        return verb instanceof Verb.Fence fence
                && fence.node().equals(known.peer().node())
                && !fence.how().equals(FencingOrder.ON);
    }

    /** Returns false while a node that is about to exit must wait for its peer to take its vote. */
    boolean handOver() {
        return !isActive() || vote.handOver();
    }

    /**
     * Runs after each event.
     *
     * @param leaving whether this node shuts down, or leaves the view for a new incarnation
     * @param confirmed whether the cluster has confirmed this node's membership since it was last paused
     */
    void decide(boolean leaving, boolean confirmed) {
        if (isActive() && known.logUsable && !leaving) {
            vote.update(confirmed);
        } else {
            vote.revoke();
        }
        boolean due = vote.mayTakeOver() && isWithoutPeer() && obstacle().isEmpty();
        if (takeover.isPresent() && !(due && takeover.get().isCurrent())) {
            cancelTakeover();
        }
        if (due && takeover.isEmpty() && (confirmed || !isPeersTurn())) {
            takeover = Optional.of(new Takeover(known, this::fencing, reboots));
        }
        takeover.ifPresent(Takeover::decide);
        confirmation.decide();
        warnIfDisabled();
    }

    /** Raft already counts a returning peer's vote while the state still shows this node as the only voter. */
    private boolean isWithoutPeer() {
        return !known.seesPeer() && !(known.inMajority() && known.leadership.self());
    }

    private Optional<String> obstacle() {
        boolean requested = requestedInView.equals(OptionalLong.of(known.view.number()));
        if (known.inMaintenance() && known.peer().life() != Life.UNCLEAN && !requested) {
            return Optional.of("the cluster is in maintenance mode. To take over, end maintenance mode");
        }
        return fencing().obstacle(known.me());
    }

    /** Whether the resources keep running without quorum. The peer starts them only after it has fenced this node. */
    boolean keepsResources() {
        // Another site can take a ticket without fencing, so a node that will never regain quorum must stop.
        return vote.mayTakeOver()
                && !known.inMajority()
                && (known.state.tickets().children().isEmpty()
                        || TwoNodeVote.isReleased(known.peer())
                        || fencing().obstacle(known.me()).isEmpty());
    }

    private void warnIfDisabled() {
        if (!warned
                && known.layout().isPair()
                && known.quorate()
                && !known.state.options().twoNode()) {
            warned = true;
            known.warn("SY-1140 " + NO_FAILOVER);
        }
    }

    Votes votes() {
        Votes votes = known.votes();
        if (!isActive() || !known.quorate() || !known.seesPeer()) {
            return votes;
        }
        List<NodeRecord> online =
                known.state.nodes().values().stream().filter(NodeRecord::online).toList();
        Stream<NodeRecord> survivors = online.stream()
                .filter(node -> known.layout().isSoleVoter(node.node())
                        || (!known.inMaintenance()
                                && fencing()
                                        .whyNoTakeover(node, known.layout().holdsVote(node.node()))
                                        .isEmpty()));
        return new Votes(
                votes.present(),
                votes.expected(),
                Optional.of(new Votes.Dispensable(peersOf(survivors), peersOf(online.stream()))),
                votes.nonVoters());
    }

    private List<NodeId> peersOf(Stream<NodeRecord> nodes) {
        return nodes.map(node -> known.layout().peerOf(node.node()).node()).toList();
    }

    Optional<String> problem() {
        if (!isActive()) {
            return Optional.empty();
        }
        NodeId peer = known.peer().node();
        if (isWithoutPeer()) {
            return Optional.of(peer + " is unreachable. " + situation()
                    + ". If you are sure that it is off, run: systole fence confirm " + peer);
        }
        boolean isAwaited = known.peer().life() == Life.UNSEEN && !known.seesPeer(); // see LastVoterWaits
        if (isAwaited || !known.me().isLiving(known.incarnation) || known.me().draining()) {
            return Optional.empty();
        }
        if (known.state.fencingEnabled() && known.peer().drained()) {
            return Optional.of("if " + known.self() + " restarts while " + peer
                    + " is shut down, its resources stay stopped until " + peer
                    + " joins or you run: " + LastVoterWaits.continueCommand(known, peer));
        }
        return fencing()
                .whyNoTakeover(known.me(), vote.mayTakeOver())
                .or(() -> fencing().delays().problem());
    }

    private String situation() {
        if (!known.layout().isVoter(known.self())) {
            return "It was the last voter, so this node waits for it. Continuing without it loses its later changes";
        }
        if (!vote.mayTakeOver()) {
            return "This node waits and fences nothing: it has restarted, was paused or is shutting down, so the other"
                    + " node may have continued alone. Start that node, or repair the network";
        }
        Duration delay = fencing().delays().of(known.me(), known.serviceNetworkUp);
        return obstacle()
                .map(reason -> "This node does not fence it, because " + reason)
                .or(() -> takeover.flatMap(Takeover::failure)
                        .map(reason -> "This node cannot switch it off, and keeps retrying: " + reason))
                .orElseGet(() -> "This node is about to switch it off and continue alone"
                        + (delay.isZero() ? "" : ", after a delay of " + delay.toSeconds() + " s"));
    }
}
