package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.Applier;

/** Runs the coordinator's handler of a request, and the state machine, on a copy of the state. */
public final class DryRun {
    private DryRun() {}

    /** Requires quorum. Takes the cluster time in seconds since the epoch. */
    public static Optional<Answer> refusal(Verb verb, ClusterState state, View view, long at) {
        NodeId leader = state.coordinator().orElseThrow();
        Knowledge known = new Knowledge(
                ControllerSettings.of(leader, state.fullMembers(), Duration.ZERO),
                new PolicyBrain(),
                view.members().get(leader));
        known.state = state;
        known.view = view;
        known.wallSeconds = at;
        known.leadership = new Leadership(state.coordinatorTerm(), Optional.of(leader), true);
        new Requests(known).asked(1, verb);
        for (List<Effect> effects = known.takeEffects(); !effects.isEmpty(); effects = known.takeEffects()) {
            for (Effect effect : effects) {
                if (effect instanceof Effect.Reply reply) {
                    return Optional.of(reply.answer()).filter(Answer.Refused.class::isInstance);
                }
                if (effect instanceof Effect.Submit submit) {
                    apply(known, submit);
                }
            }
        }
        return Optional.empty();
    }

    private static void apply(Knowledge known, Effect.Submit submit) {
        Applier.Applied applied = Applier.apply(known.state, new Position(known.leadership.term(), 1), submit.entry());
        known.state = applied.state();
        known.settled(
                submit.ticket(),
                new Event.Submission(
                        applied.verdict().accepted() ? Event.Submission.How.ACCEPTED : Event.Submission.How.REFUSED,
                        applied.verdict().text()));
    }
}
