package org.systole.core.controller;

import java.util.Optional;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.LocalAuthorization;
import org.systole.core.controller.fencing.Takeover;
import org.systole.core.controller.membership.OwnVote;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;

/** Handles {@code stonith_admin --confirm} on one of two nodes that has no quorum: the node continues alone. */
final class PeerConfirmation {
    private final Knowledge known;
    private final OwnVote vote;
    private Optional<Pending> pending = Optional.empty();

    private record Pending(long ticket, String origin, long view, boolean gaveUpLog) {}

    PeerConfirmation(Knowledge known, OwnVote vote) {
        this.known = known;
        this.vote = vote;
    }

    /** Returns false if the request is for the coordinator. */
    boolean handle(long ticket, Verb verb) {
        if (!(LocalAuthorization.unwrap(verb) instanceof Verb.ConfirmDown confirm)
                || !known.layout().isTwoNodeModeFor(known.self())
                || known.leadership.leader().isPresent()
                || known.seesPeer()
                || !confirm.node().equals(known.peer().node())) {
            return false;
        }
        LocalAuthorization.ifAllowed(
                known,
                ticket,
                verb,
                () -> takeOver(new Pending(ticket, confirm.origin(), known.view.number(), !vote.mayTakeOver())));
        return true;
    }

    private void takeOver(Pending request) {
        known.execute(Takeover.becomeSoleVoter(known, request.gaveUpLog()), result -> {
            if (result.how() == How.ACCEPTED) {
                known.warn("SY-1145 " + request.origin() + " confirmed that "
                        + known.peer().node() + " is off; this node is now the only voter");
                pending = Optional.of(request);
            } else {
                known.effect(NodeController.refuse(request.ticket(), Requests.NOT_NOW, result.text()));
            }
        });
    }

    /** Records the confirmation as soon as this node has quorum and has joined. */
    void decide() {
        if (pending.isEmpty()) {
            return;
        }
        Pending request = pending.get();
        if (request.view() != known.view.number()) {
            pending = Optional.empty();
            known.effect(
                    new Effect.Reply(
                            request.ticket(),
                            new Answer.Unknown(
                                    "this node is now the only voter, but the other node has reappeared; check: systole status")));
        } else if (known.coordinating() && known.me().mayFence(known.incarnation)) {
            pending = Optional.empty();
            record(request, known.peer());
        }
    }

    private void record(Pending request, NodeRecord peer) {
        String done = peer.node() + " is confirmed to be down, and " + known.self() + " continues alone"
                + (request.gaveUpLog()
                        ? ". Any change that " + peer.node() + " made alone is lost, unless you run"
                                + " 'systole set-aside restore' there when it has returned"
                        : "");
        if (peer.isDownAndIdle()) {
            known.effect(new Effect.Reply(request.ticket(), new Answer.Done(done)));
            return;
        }
        if (peer.online()) {
            String why = "is off according to " + request.origin();
            known.submit(
                    new Entry.Lost(known.leadership.term(), peer.node(), peer.incarnation(), why, known.at()),
                    result -> pending = Optional.of(request));
            return;
        }
        known.submit(
                new Entry.ConfirmDown(peer.node(), request.origin(), known.at()),
                result -> known.effect(new Effect.Reply(request.ticket(), Requests.answer(result, done))));
    }
}
