package org.systole.core.node.validation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.systole.core.command.ExitCode;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.node.rpc.RequestTextCheck;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** Puts a request through the checks of a real one, in the same order, on any node. */
public record DryRuns(ChangeCheck agents) {
    public CompletableFuture<Answer> answer(NodeSnapshot now, Verb verb) {
        Optional<Answer> illegal = RequestTextCheck.refusal(verb, now.state().level());
        if (illegal.isPresent()) {
            return CompletableFuture.completedFuture(illegal.get());
        }
        return verb instanceof Verb.ChangeConfiguration change
                ? agents.before(
                        now,
                        change,
                        () -> CompletableFuture.supplyAsync(() -> ofCoordinator(now, verb), agents.threads()))
                : CompletableFuture.completedFuture(ofCoordinator(now, verb));
    }

    private static Answer ofCoordinator(NodeSnapshot now, Verb verb) {
        if (!now.quorate()) {
            // One of two nodes accepts the requests that let it take over.
            String cause = "this node has no quorum, which a change needs";
            return now.state().layout().isTwoNodeMode()
                    ? new Answer.Done("", List.of(cause))
                    : new Answer.Refused(ExitCode.NO_QUORUM.number(), cause);
        }
        // A dry run does not distribute a jar, which the coordinator would require.
        return verb instanceof Verb.ChangePlugin
                ? new Answer.Done("")
                : new Forecaster(now.state(), now.view(), now.time())
                        .refusal(verb)
                        .map(Answer.class::cast)
                        .orElse(new Answer.Done(""));
    }
}
