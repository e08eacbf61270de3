package org.systole.core.executor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.AgentGone;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Metadata;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.ShowsLife;
import org.systole.api.process.GivenUp;
import org.systole.api.process.OperationMark;
import org.systole.api.process.Ticker;
import org.systole.core.host.Processors;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.MaskedFailure;
import org.systole.core.registry.Offers;
import org.systole.core.registry.Offers.Lease;
import org.systole.core.registry.PluginCall;
import org.systole.core.thread.EssentialThread;

/**
 * Calls agents on worker threads: one operation at a time per resource, in the order submitted, and as many at once
 * as there is {@link Room}.
 *
 * <p>At its time limit a call is interrupted and counts as timed out; it may still say what it was doing. An agent that
 * does not heed that is left behind, and as long as it is still inside a start, stop, promotion or demotion, nothing
 * else is begun for its resource: a stop that succeeded beside a hanging start would prove nothing. What waits behind
 * such a call times out as well.
 */
public final class OperationRunner implements AutoCloseable {
    /** How long an agent that was interrupted has to say what it was doing. */
    private static final Duration TELLING = Duration.ofSeconds(2);

    /** What it says goes into the log that every node keeps. */
    private static final int TOLD_LIMIT = 1500;

    /** A deferred operation is planned again at once, so this limits the rate of a suspended one. */
    private static final Duration SUSPENDED_PAUSE = Duration.ofSeconds(2);

    private static final Duration LIVENESS_LIMIT = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(OperationRunner.class);

    private final Offers<ResourceAgent> agents;
    private final ExecutorService workers;
    private final Timers timers;
    private final Ticker ticker;
    private final OperationLedger ledger;
    private final Object lock = new Object();
    private final Lines lines = new Lines(this::waits);
    private final List<Call> running = new ArrayList<>();
    private final Room room;
    private final StopPrecedence precedence = new StopPrecedence();
    private final AgentRecommendations recommendations = new AgentRecommendations();
    private volatile OperationGuard guard = OperationGuard.NONE;
    private boolean looksAgain;
    private boolean closed;

    /**
     * @param agents where agents are found; asked anew for every call
     * @param ledger where what is under way is written down
     */
    public OperationRunner(Offers<ResourceAgent> agents, OperationLedger ledger) {
        this(agents, ledger, Timers.system("systole-agent-limits"), Ticker.system(), Processors.local());
    }

    OperationRunner(
            Offers<ResourceAgent> agents, OperationLedger ledger, Timers timers, Ticker ticker, Processors processors) {
        this.ledger = ledger;
        this.agents = agents;
        this.timers = timers;
        this.ticker = ticker;
        this.room = new Room(processors, ticker);
        AtomicInteger number = new AtomicInteger();
        this.workers = Executors.newCachedThreadPool(
                task -> EssentialThread.factory("systole-agent-" + number.incrementAndGet())
                        .newThread(task));
    }

    /** Sets the guard of all later calls. */
    public void guardWith(OperationGuard next) {
        guard = next;
    }

    public AgentRecommendations recommendations() {
        return recommendations;
    }

    /** The ways a call can end. */
    public enum End {
        /** The agent answered, or failed with an exception. */
        DONE,
        /** No answer within the limit; what it was doing may or may not be done. */
        TIMED_OUT,
        /** The {@link OperationGuard} did not permit it, or a monitor could not be launched; nothing was done. */
        DEFERRED,
        /** No deployed bundle offers the agent; nothing was done. */
        AGENT_MISSING
    }

    /**
     * How a call ended.
     *
     * @param result the agent's answer; where it gave none, an error whose reason says why
     * @param took the time inside the agent
     * @param restartOnly the parameters of which a changed value needs a restart, as the agent says
     * @param signOfLife after a monitor, how its agent can tell at a glance that something has gone
     */
    public record Outcome(
            End end,
            Result result,
            Duration took,
            Optional<List<String>> restartOnly,
            Optional<BooleanSupplier> signOfLife) {
        Outcome(End end, Result result, Duration took) {
            this(end, result, took, Optional.empty(), Optional.empty());
        }
    }

    /**
     * Runs one operation.
     *
     * @param agent {@code class:provider:type}
     * @return completes normally, two seconds after the request's timeout from its turn on at the latest. Cancelling it
     *     ends the call if it only looks, or if its turn has not come; anything else runs on
     */
    public CompletableFuture<Outcome> submit(String agent, Request request) {
        return submit(agent, request, Map.of());
    }

    /** Runs one operation that has parameters of its own; see {@link OperationParameters}. */
    public CompletableFuture<Outcome> submit(String agent, Request request, Map<String, String> ownParameters) {
        return submit(agents, agent, request, ownParameters);
    }

    /** The same with an agent of another registry, in order with the other operations of its resource. */
    public CompletableFuture<Outcome> submit(
            Offers<ResourceAgent> from, String agent, Request request, Map<String, String> ownParameters) {
        Call call = new Call(agent, request, new OperationParameters(ownParameters), ticker.nanos());
        call.agents = from;
        return submit(call);
    }

    /** Runs an operation without a configured timeout. It gets the agent's recommended one, if that is longer. */
    public CompletableFuture<Outcome> submitWithDefaultTimeout(
            String agent, Request request, Map<String, String> ownParameters) {
        Call call = new Call(agent, request, new OperationParameters(ownParameters), ticker.nanos());
        call.agents = agents;
        call.hasDefaultTimeout = true;
        return submit(call);
    }

    private CompletableFuture<Outcome> submit(Call call) {
        synchronized (lock) {
            lines.submitted(call);
        }
        call.outcome.whenComplete((outcome, failure) -> {
            if (call.outcome.isCancelled()) {
                cancel(call);
            }
        });
        beginWhatCan();
        return call.outcome;
    }

    private void cancel(Call call) {
        synchronized (lock) {
            if (lines.withdrawn(call)) {
                call.cancelTimer();
            } else if (call.looksOnly() && running.contains(call) && !call.setsPromotionScores()) {
                giveUp(call);
                call.guarded.cancel();
            }
        }
        beginWhatCan();
    }

    /**
     * Limits how many operations that change something are under way at once.
     *
     * @param limit 0 for what the processors carry
     */
    public void limitChanges(int limit) {
        synchronized (lock) {
            room.limitChanges(limit);
        }
        beginWhatCan();
    }

    private void beginWhatCan() {
        synchronized (lock) {
            if (!closed && (beginAll(false) | beginAll(true)) && !looksAgain) {
                looksAgain = true;
                timers.after(Room.LOOK_AGAIN, this::lookAgain);
            }
        }
    }

    /**
     * Begins those that only look, or the others, as far as there is room; answers whether some wait for nothing but a
     * processor.
     */
    private boolean beginAll(boolean look) {
        Optional<Call> next = lines.next(look);
        while (next.isPresent() && room.hasOne(look, running)) {
            begin(next.get());
            next = lines.next(look);
        }
        return next.isPresent() && !room.isFull(look, running);
    }

    private void lookAgain() {
        synchronized (lock) {
            looksAgain = false;
        }
        beginWhatCan();
    }

    /** What waits behind a call that was given up and hangs does so as long as it might have run itself. */
    private void waits(Call call, Optional<Call> hanging) {
        if (hanging.isPresent()) {
            limitWait(call, hanging.get());
        } else {
            call.waitLimited = false;
            call.cancelTimer();
        }
    }

    private void limitWait(Call call, Call hanging) {
        if (!call.waitLimited) {
            call.waitLimited = true;
            call.timer = timers.after(call.request.timeout(), () -> waitedTooLong(call, hanging));
        }
    }

    private void waitedTooLong(Call call, Call hanging) {
        synchronized (lock) {
            if (!lines.withdrawn(call)) {
                return;
            }
        }
        end(
                call,
                Duration.ZERO,
                End.TIMED_OUT,
                "not started: the " + hanging + ", which timed out, still hangs in agent " + hanging.agent);
        beginWhatCan();
    }

    private void begin(Call call) {
        Optional<Lease<ResourceAgent>> lease = call.agents.lease(call.agent, call.request.timeout());
        lines.began(call);
        if (lease.isEmpty()) {
            lines.ended(call);
            workers.execute(() -> end(
                    call,
                    Duration.ZERO,
                    End.AGENT_MISSING,
                    "agent " + call.agent + " is missing on this node; copy its bundle to the deploy directory"));
            return;
        }
        running.add(call);
        call.begunNanos = ticker.nanos();
        call.timer = timers.after(call.request.timeout(), () -> timeOut(call));
        PluginCall<Said> guarded =
                lease.get().prepare(call.operationName(), call.subject(), agent -> ask(call, lease.get(), agent));
        call.guarded = guarded;
        workers.execute(() -> work(call, lease.get(), guarded));
    }

    private void timeOut(Call call) {
        synchronized (lock) {
            if (!running.contains(call)) {
                return;
            }
            giveUp(call);
            call.guarded.timeOut(call.request.timeout());
            call.took = since(call);
            call.timer = timers.after(TELLING, () -> endTimedOut(call, ""));
        }
        beginWhatCan();
    }

    /** @param told what the agent still had to say when it was interrupted */
    private void endTimedOut(Call call, String told) {
        String seen = told.length() <= TOLD_LIMIT ? told : told.substring(0, TOLD_LIMIT) + "...";
        end(
                call,
                call.took,
                End.TIMED_OUT,
                "no response from agent " + call.agent + " within "
                        + call.request.timeout().toMillis() + " ms" + (seen.isEmpty() ? "" : "; " + seen));
    }

    private void giveUp(Call call) {
        call.givenUp = true;
        call.cancelTimer();
        running.remove(call);
        lines.leftBehind(call);
    }

    private void work(Call call, Lease<ResourceAgent> lease, PluginCall<Said> guarded) {
        CallResult<Said> result;
        try (lease) {
            result = guarded.run();
        }
        Said said = deferredIfExhausted(call, result.value().orElseGet(() -> withoutResult(call, result)));
        boolean late = leave(call);
        if (late) {
            log.info(
                    "The {} that was abandoned has finished: {} {}",
                    call,
                    said.result().status(),
                    said.result().reason());
            endTimedOut(call, said.result().reason());
        } else if (result.end() == CallResult.End.SUSPENDED && said.end() == End.DEFERRED && !call.looksOnly()) {
            timers.after(SUSPENDED_PAUSE, () -> end(call, Duration.ZERO, End.DEFERRED, result.reason()));
        } else {
            call.outcome.complete(
                    new Outcome(said.end(), said.result(), since(call), said.restartOnly(), said.signOfLife()));
        }
        beginWhatCan();
    }

    private static Said deferredIfExhausted(Call call, Said said) {
        if (call.request.operation() != Operation.MONITOR
                || said.end() == End.DEFERRED
                || call.request.probe()
                || SignsOfLife.isRunning(said.result().status())
                || !ProcessExhaustion.explains(said.result().reason())) {
            return said;
        }
        log.error("SY-1410 The {} could not run, because this node lacks descriptors, threads or memory.", call);
        return new Said(End.DEFERRED, said.result());
    }

    /** Returns whether the call was abandoned. */
    private boolean leave(Call call) {
        synchronized (lock) {
            call.cancelTimer();
            running.remove(call);
            lines.ended(call);
            return call.givenUp;
        }
    }

    /** What an agent answered. */
    private record Said(
            End end, Result result, Optional<List<String>> restartOnly, Optional<BooleanSupplier> signOfLife) {
        Said(End end, Result result) {
            this(end, result, Optional.empty(), Optional.empty());
        }

        static Said failed(String reason) {
            return new Said(End.DONE, Result.failed(reason));
        }
    }

    private Said ask(Call call, Lease<ResourceAgent> lease, ResourceAgent service) throws Exception {
        try (OperationLedger.Line line =
                ledger.begin(call.toString(), call.request.resource().value())) {
            Metadata metadata = service.metadata();
            if (call.agents == agents && !call.validates()) {
                recommendations.update(call.agent, service);
            }
            if (call.hasDefaultTimeout) {
                extendTimeout(call, lease, metadata.timeouts().getOrDefault(call.request.operation(), Duration.ZERO));
            }
            Request request = withDefaults(metadata, call.request);
            Callable<Result> operation =
                    () -> guard.run(service, request, () -> call.own.run(service, metadata, request));
            Result result = OperationMark.during(line.mark(), () -> withStopsFirst(call, operation));
            log.trace("{}: {}", call, result.steps());
            return new Said(
                    End.DONE,
                    result,
                    metadata.restartOnly(),
                    signOfLife(service, request, result).map(sign -> guarded(sign, lease, call.subject())));
        } catch (GivenUp e) {
            return Said.failed(e.evidence());
        } catch (OperationGuard.DeferredException e) {
            log.info("The {} is deferred: {}", call, e.getMessage());
            return new Said(End.DEFERRED, Result.failed(e.getMessage()));
        } catch (AgentGone e) {
            return new Said(End.AGENT_MISSING, new Result(Status.NOT_INSTALLED, e.getMessage()));
        }
    }

    private Result withStopsFirst(Call call, Callable<Result> operation) throws Exception {
        if (call.validates() && call.agents.isProgram(call.agent)) {
            return precedence.validate(operation, () -> isAbandoned(call));
        }
        return call.request.operation() == Operation.STOP ? precedence.stop(operation) : operation.call();
    }

    private boolean isAbandoned(Call call) {
        synchronized (lock) {
            return call.givenUp || closed;
        }
    }

    private void extendTimeout(Call call, Lease<ResourceAgent> lease, Duration timeout) {
        synchronized (lock) {
            if (!closed && running.contains(call) && timeout.compareTo(call.request.timeout()) > 0) {
                lease.extend(timeout.minus(call.request.timeout()));
                call.setTimeout(timeout);
                call.cancelTimer();
                call.timer = timers.after(timeout.minus(since(call)), () -> timeOut(call));
            }
        }
    }

    /** A suspended probe fails, so that the resource can still be stopped. */
    private static Said withoutResult(Call call, CallResult<Said> result) {
        if (result.end() == CallResult.End.SUSPENDED && !call.request.probe()) {
            return new Said(End.DEFERRED, Result.failed(result.reason()));
        }
        Throwable failure = result.failure().orElse(null);
        if (failure == null || failure instanceof InterruptedException) {
            return Said.failed(failure == null ? result.reason() : "");
        }
        log.error(
                "SY-1404 Agent {} failed in {}.",
                call.agent,
                call,
                MaskedFailure.of(failure, call.request.parameters()));
        String cause =
                failure instanceof OutOfMemoryError ? ProcessExhaustion.OUT_OF_THREADS : "which is a bug in the agent";
        return Said.failed("agent " + call.agent + " " + result.reason() + ", " + cause + "; see this node's log file");
    }

    /** The returned check throws an {@link IllegalStateException} if the agent's check fails or hangs. */
    private static BooleanSupplier guarded(BooleanSupplier sign, Lease<ResourceAgent> lease, String subject) {
        return () -> {
            CallResult<Boolean> result = lease.prepareCallback("liveness", subject, sign::getAsBoolean)
                    .runWithin(LIVENESS_LIMIT);
            return result.end() == CallResult.End.SUSPENDED
                    || result.value()
                            .orElseThrow(() -> new IllegalStateException(
                                    result.reason(), result.failure().orElse(null)));
        };
    }

    private static Optional<BooleanSupplier> signOfLife(ResourceAgent service, Request request, Result result)
            throws InterruptedException {
        boolean watched = request.operation() == Operation.MONITOR && !request.probe();
        return watched && SignsOfLife.isRunning(result.status()) && service instanceof ShowsLife shows
                ? Optional.of(shows.signOfLife(request))
                : Optional.empty();
    }

    private static Request withDefaults(Metadata metadata, Request request) {
        Map<String, String> parameters = new TreeMap<>();
        for (Parameter p : metadata.parameters()) {
            if (!p.defaultValue().isEmpty()) {
                parameters.put(p.name(), p.defaultValue());
            }
        }
        parameters.putAll(request.parameters());
        return request.with(parameters);
    }

    private static void end(Call call, Duration took, End end, String reason) {
        Status status = end == End.AGENT_MISSING ? Status.NOT_INSTALLED : Status.GENERIC_ERROR;
        call.outcome.complete(new Outcome(end, new Result(status, reason), took));
    }

    private Duration since(Call call) {
        return Duration.ofNanos(ticker.nanos() - call.begunNanos);
    }

    /** Interrupts everything and begins nothing more; calls that wait are never answered. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
        }
        timers.close();
        workers.shutdownNow();
    }
}
