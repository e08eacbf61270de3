package org.systole.core.controller;

import java.util.OptionalLong;
import org.systole.cib.Element;
import org.systole.cib.change.Outcome;
import org.systole.cib.view.ClusterOptions;
import org.systole.core.request.Verb;
import org.systole.core.state.CibRendering;
import org.systole.core.state.FencingOrder;

/**
 * In maintenance mode, one of two nodes does not fence a lost peer, and so has no quorum. A request that ends the mode
 * or fences the peer permits the takeover. The client retries the request until there is quorum.
 */
final class TakeoverInMaintenance {
    private final Knowledge known;
    private OptionalLong requestedInView = OptionalLong.empty();

    TakeoverInMaintenance(Knowledge known) {
        this.known = known;
    }

    boolean isRequested() {
        return requestedInView.equals(OptionalLong.of(known.view.number()));
    }

    /** Returns false if the request does not call for a takeover. */
    boolean handle(long ticket, Verb verb) {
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
}
