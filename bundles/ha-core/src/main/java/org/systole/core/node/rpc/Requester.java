package org.systole.core.node.rpc;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/**
 * Asks the coordinator for something and waits for the answer.
 *
 * @param cluster takes a request and how long to wait for a leader
 */
public record Requester(BiFunction<Verb, Duration, CompletableFuture<Answer>> cluster) {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Why it was not done for certain; empty if it was. */
    public Optional<String> refusal(Verb verb) {
        try {
            Answer answer =
                    cluster.apply(verb, PATIENCE).get(PATIENCE.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
            if (answer instanceof Answer.Done) {
                return Optional.empty();
            }
            return Optional.of(
                    answer instanceof Answer.Refused refused
                            ? refused.sentence()
                            : ((Answer.Unknown) answer).sentence());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the node is stopping");
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of("no response from the cluster");
        }
    }
}
