package org.systole.core.executor;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.core.registry.Offers;
import org.systole.core.registry.PluginCall;

/**
 * One submitted operation on its way; guarded by the lock of the {@link OperationRunner}, but for what never changes.
 */
final class Call {
    private static final Runnable NOTHING = () -> {};

    /**
     * So much later than a probe, for which a start waits, may a recurring monitor or a check of parameters come; one
     * that has waited longer goes first, so that none waits for ever.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    final String agent;
    final OperationParameters own;
    final CompletableFuture<OperationRunner.Outcome> outcome = new CompletableFuture<>();
    /** When its turn should have come, as the ticker tells; of two that could begin, this decides. */
    final long due;
    /** Only its timeout can change, before the agent gets it. */
    volatile Request request;

    /** Whether the agent's recommended timeout replaces a shorter one. */
    boolean hasDefaultTimeout;

    /** Where its agent is found. */
    Offers<ResourceAgent> agents;

    /** Cancels the timer that ends the wait or the run; there is never more than one. */
    Runnable timer = NOTHING;
    /** Whether the timer that limits a wait behind a hanging call is running. */
    boolean waitLimited;
    /** When the agent was called, as the ticker tells. */
    long begunNanos;
    /** The time inside the agent until it was given up. */
    Duration took = Duration.ZERO;
    /** The call into the agent, from the moment that its turn has come. */
    PluginCall<?> guarded;
    /** Whether nobody waits for its end any more. */
    boolean givenUp;

    /** @param now as the ticker tells */
    Call(String agent, Request request, OperationParameters own, long now) {
        this.agent = agent;
        this.request = request;
        this.own = own;
        boolean awaited = !looksOnly() || request.probe();
        this.due = now + (awaited ? 0 : PATIENCE.toNanos());
    }

    /** Whether it only looks: then it is harmless that it goes on after it was given up. */
    boolean looksOnly() {
        return request.operation() == Operation.MONITOR || request.operation() == Operation.VALIDATE;
    }

    boolean validates() {
        return request.operation() == Operation.VALIDATE;
    }

    /** Such a monitor sets the scores of several nodes. Half of them would move the promoted role. */
    boolean setsPromotionScores() {
        return request.operation() == Operation.MONITOR && request.meta().containsKey("promotable");
    }

    /** The name of the operation in statistics and reports. */
    String operationName() {
        return request.probe() ? "probe" : request.operation().key();
    }

    /** The resource, without the number of a clone instance. */
    String subject() {
        String id = request.resource().value();
        int instance = id.indexOf(':');
        return instance < 0 ? id : id.substring(0, instance);
    }

    void setTimeout(Duration timeout) {
        Request old = request;
        Map<String, String> meta = new TreeMap<>(old.meta());
        meta.replace("timeout", String.valueOf(timeout.toMillis()));
        request = new Request(
                old.operation(),
                old.resource(),
                old.node(),
                old.parameters(),
                timeout,
                old.checkLevel(),
                old.probe(),
                meta);
    }

    void cancelTimer() {
        timer.run();
        timer = NOTHING;
    }

    @Override
    public String toString() {
        return request.operation().key() + " of " + request.resource();
    }
}
