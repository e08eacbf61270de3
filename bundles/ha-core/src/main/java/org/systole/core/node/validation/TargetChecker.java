package org.systole.core.node.validation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.executor.OperationRunner;
import org.systole.core.model.Incarnation;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.operation.CallMeta;
import org.systole.core.node.operation.LocalOperations;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.validation.TargetCheckSchedule.Check;
import org.systole.core.node.validation.TargetCheckSchedule.Outcome;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.LostCarriers;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.report.TargetReport;
import org.systole.support.SkippedValidation;

/**
 * Validates the resources that this node may have to take over, one at a time, and publishes what does not pass in a
 * private node attribute. See decision 0055.
 */
public final class TargetChecker implements NodeServices.Service {
    /** For one call. */
    public static final Duration LIMIT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(TargetChecker.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** A tick after an entry passes over all resources, so it waits this long for each, within limits. */
    private static final long DELAY_MILLIS_PER_RESOURCE = 10;

    private static final long MAX_DELAY_MILLIS = 5000;

    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    /** In OCF 1.1, {@code validate-all} checks the local host only at this level. */
    private static final int HOST_CHECK_LEVEL = 10;
    /** Checks that nobody waits for take at most a tenth of the time. */
    private static final int PAUSE_FACTOR = 9;

    /** So many first checks follow each other without a pause, because the cluster is not HEALTHY until then. */
    private static final int BURST = 20;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(20);
    /** Between two reports while further checks are due, and between two attempts to write the same report. */
    private static final Duration REPORT_PAUSE = Duration.ofSeconds(10);
    /** The coordinator writes the reports that arrive within this time as one entry. */
    private static final long GATHER_MILLIS = 200;

    private final NodeId self;
    private final Supplier<NodeSnapshot> now;
    private final LocalCheck local;
    private final AgentAttributes.Cluster cluster;
    private final NodeTimer timer;
    private final long startNanos;
    private final Duration limit;
    private final TargetCheckSchedule schedule;
    private volatile Optional<Running> running = Optional.empty();
    private volatile ClusterState newest = ClusterState.empty();
    private volatile Duration delayAfterEntry = TICK;
    private volatile boolean closed;

    /** In nanoseconds of {@link #time}. A tick requests the next one anew, so only the earliest request counts. */
    private final AtomicLong nextTick = new AtomicLong(Long.MAX_VALUE);

    // These are guarded by this object.
    private List<Object> followed = List.of();
    private Duration notBefore = Duration.ZERO;
    private Duration publishedAt = REPORT_PAUSE.negated();
    private TargetReport submitted;
    private int burstLeft = BURST;
    private CompletableFuture<?> publishing = CompletableFuture.completedFuture(null);

    private record Running(ResourceId resource, CompletableFuture<?> call) {}

    /** The limit applies to each call of an agent. */
    public TargetChecker(
            NodeId self,
            Supplier<NodeSnapshot> now,
            LocalCheck local,
            AgentAttributes.Cluster cluster,
            NodeTimer timer,
            Duration limit) {
        this.self = self;
        this.now = now;
        this.local = local;
        this.cluster = cluster;
        this.timer = timer;
        this.startNanos = timer.nanoTime();
        this.limit = limit;
        this.schedule = new TargetCheckSchedule(self);
    }

    @Override
    public void register(NodeServices services) {
        services.onState(this::applied);
        services.onClose(this::close);
        services.onStep(this::yieldToOperations);
    }

    /** Never waits. */
    void applied(ClusterState state) {
        boolean requested = !request(state).equals(request(newest));
        newest = state;
        tickWithin(requested ? MIN_PAUSE : delayAfterEntry);
    }

    private String request(ClusterState state) {
        return state.node(self).attributes().getOrDefault(TargetCheckRequest.ATTRIBUTE, "");
    }

    private void tickWithin(Duration delay) {
        long due = time().plus(delay).toNanos();
        if (due < nextTick.getAndAccumulate(due, Math::min)) {
            timer.after(delay, () -> {
                if (nextTick.get() == due) {
                    tickInBackground();
                }
            });
        }
    }

    /** Whether a timer has asked for a {@link #tick} by now. */
    boolean isDue() {
        return nextTick.get() <= time().toNanos();
    }

    private void tickInBackground() {
        var _ = CompletableFuture.completedFuture(null)
                .thenComposeAsync(_ -> tick(), local.threads())
                .exceptionally(failure -> {
                    if (!closed) {
                        tickWithin(TICK);
                        Thread thread = Thread.currentThread();
                        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
                    }
                    return null;
                });
    }

    private synchronized void close() {
        closed = true;
        running.ifPresent(check -> check.call().cancel(false));
    }

    /** Operations of one resource run one after the other, and a start must never wait for a slow check. */
    void yieldToOperations() {
        running.filter(check -> !isFree(now.get(), check.resource()))
                .ifPresent(check -> check.call().cancel(false));
    }

    /** Without quorum, the state does not show this node's operations. */
    private static boolean isFree(NodeSnapshot snapshot, ResourceId resource) {
        return snapshot.quorate()
                && TargetChecks.records(self(snapshot), resource)
                        .allMatch(record -> record.pending().isEmpty());
    }

    /** Runs all requested checks, or else at most one that is due. Completes when they have ended. */
    synchronized CompletableFuture<Void> tick() {
        nextTick.set(Long.MAX_VALUE);
        NodeSnapshot snapshot = now.get();
        NodeRecord node = self(snapshot);
        Incarnation present = snapshot.view().members().get(snapshot.self());
        boolean joined = snapshot.quorate() && present != null && node.isLiving(present);
        // No entry announces the return of quorum, or that the controller has caught up.
        if (!closed && (!joined || !shows(snapshot, newest))) {
            tickWithin(delayAfterEntry);
        }
        if (closed || running.isPresent() || !joined || !TargetChecks.takesPart(node)) {
            return CompletableFuture.completedFuture(null);
        }
        Duration since = time();
        follow(snapshot);
        Optional<Check> next = schedule.next(
                time(), check -> isFree(snapshot, check.primitive().id()));
        publish(snapshot, next.isPresent());
        Duration time = time();
        Stream.concat(schedule.nextDeadline(since).stream(), next.map(_ -> notBefore).stream())
                .filter(deadline -> deadline.compareTo(since) > 0)
                .forEach(deadline -> tickWithin(Collections.max(List.of(deadline.minus(time), MIN_PAUSE))));
        if (next.isEmpty()) {
            burstLeft = BURST;
        }
        return next.filter(check -> check.isRequested() || mayRunUnrequested(check, node))
                .map(check -> run(check, snapshot))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    @SuppressWarnings("ReferenceEquality") // the controller takes each state as it is
    private static boolean shows(NodeSnapshot snapshot, ClusterState state) {
        return snapshot.state() == state;
    }

    /** Another node waits for a reference check. The others leave the processors to a recovery. */
    private boolean mayRunUnrequested(Check check, NodeRecord node) {
        boolean due = time().compareTo(notBefore) >= 0 || (check.isFirst() && burstLeft > 0);
        return due && (check.isReference() || !node.hasPendingOperations());
    }

    /** Most changes of the state concern other nodes, and must not cost a pass over all resources. */
    private void follow(NodeSnapshot snapshot) {
        ClusterState state = snapshot.state();
        List<Object> inputs = new ArrayList<>(List.of(state.view(), state.secrets(), self(snapshot)));
        for (NodeRecord node : state.nodes().values()) {
            // Whether another node is the reference for a resource depends on what it runs.
            inputs.add(schedule.hasComparisons() ? node : TargetChecks.published(node));
        }
        if (!inputs.equals(followed)) {
            followed = inputs;
            schedule.update(state, allowedNodes(snapshot), time());
            long millis = DELAY_MILLIS_PER_RESOURCE
                    * state.view().resources().stream()
                            .flatMap(Resource::primitives)
                            .count();
            delayAfterEntry = Duration.ofMillis(Math.clamp(millis, TICK.toMillis(), MAX_DELAY_MILLIS));
        }
    }

    private CompletableFuture<Void> run(Check check, NodeSnapshot before) {
        Primitive primitive = check.primitive();
        Duration started = time();
        CompletableFuture<OperationRunner.Outcome> call = local.validate(primitive.agent(), request(primitive, before));
        running = Optional.of(new Running(primitive.id(), call));
        yieldToOperations();
        // The runner's limit begins only when the call has its turn.
        timer.limit(call, limit.multipliedBy(2), () -> call.completeExceptionally(new TimeoutException()));
        return call.handleAsync((outcome, failure) -> ended(check, before, call, started), local.threads())
                .thenCompose(more -> more ? tick() : CompletableFuture.completedFuture(null));
    }

    /** Returns whether the next check follows at once. A check that was canceled stays due. */
    private synchronized boolean ended(
            Check check, NodeSnapshot before, CompletableFuture<OperationRunner.Outcome> call, Duration started) {
        if (check.isFirst() && burstLeft > 0) {
            burstLeft--;
        }
        boolean more = (check.isRequested() || (check.isFirst() && burstLeft > 0)) && !call.isCancelled();
        Duration share = Collections.min(List.of(time().minus(started).multipliedBy(PAUSE_FACTOR), MAX_PAUSE));
        running = Optional.empty();
        if (!call.isCompletedExceptionally()) {
            complete(check, call.join(), before);
        } else if (!call.isCancelled()) {
            fail(check, ResourceAgent.Status.GENERIC_ERROR, noResponse(check), true, before);
        }
        // A check that fails slowly has waited, as for a dead disk, and must not keep other faults unknown.
        Duration pause = check.hasFailed() ? MIN_PAUSE : Collections.max(List.of(share, MIN_PAUSE));
        notBefore = time().plus(pause);
        if (!more) {
            tickWithin(Collections.min(List.of(pause, TICK)));
        }
        return more;
    }

    private Request request(Primitive primitive, NodeSnapshot snapshot) {
        LocalOperations.Call call = new LocalOperations.Call(primitive.id(), Operation.VALIDATE.key(), 0, limit, false);
        return new Request(
                Operation.VALIDATE,
                primitive.id(),
                snapshot.self(),
                allowedNodes(snapshot).parameters(primitive, self(snapshot)),
                limit,
                HOST_CHECK_LEVEL,
                false,
                CallMeta.of(snapshot.state().view(), snapshot.self(), call));
    }

    private void complete(Check check, OperationRunner.Outcome call, NodeSnapshot before) {
        ResourceAgent.Status status = call.result().status();
        String reason = call.result().reason().isBlank()
                ? "validate-all exited with " + status.code()
                : call.result().reason();
        if (call.end() != OperationRunner.End.DONE) {
            fail(check, ResourceAgent.Status.GENERIC_ERROR, noResponse(check), true, before);
        } else if (SkippedValidation.is(status.code(), reason)) {
            record(check, Outcome.EXPLAINED, reason);
        } else if (ParameterCheck.accepts(status.code())) {
            schedule.passed(
                    check,
                    missingDependencies(before)
                            .of(check.primitive())
                            .filter(other -> isIdle(self(before), other) && isIdle(self(now.get()), other))
                            .map(Primitive::id)
                            .collect(Collectors.toSet()));
            record(check, Outcome.PASSED, "");
        } else {
            fail(check, status, reason, false, before);
        }
    }

    private static String noResponse(Check check) {
        return "no response from agent " + check.primitive().agent();
    }

    /**
     * A resource that is not active here may explain a failure. If the check has passed without it, it explains no
     * hang. An address then explains nothing, and a file system only a failure that names one of its files.
     */
    private void fail(Check check, ResourceAgent.Status status, String reason, boolean hangs, NodeSnapshot before) {
        Predicate<Primitive> unneeded = other -> schedule.hasPassedWithout(check, other.id())
                && (hangs || LostCarriers.isAddress(other) || MissingDependencies.isMount(other));
        Optional<ResourceId> missing =
                missingDependencies(before).explanation(check.primitive(), status, reason, unneeded);
        if (missing.isPresent()) {
            record(check, Outcome.EXPLAINED, "it may need " + missing.get() + ", which is not active there; " + reason);
        } else {
            followed = List.of(); // the state may already confirm it
            record(check, Outcome.FAILED, reason);
        }
    }

    /** Neither active, nor starting or stopping. */
    private static boolean isIdle(NodeRecord node, Primitive primitive) {
        return !isActive(node, primitive)
                && TargetChecks.records(node, primitive.id())
                        .allMatch(record -> record.pending().isEmpty());
    }

    private void record(Check check, Outcome outcome, String reason) {
        LOG.debug("Failover check of {}: {} {}", check.primitive().id(), outcome, reason);
        schedule.completed(check, outcome, reason, time());
    }

    /** A resource counts as active only if it was so before and after the call. */
    private MissingDependencies missingDependencies(NodeSnapshot before) {
        AllowedNodes allowed = allowedNodes(before);
        NodeRecord after = self(now.get());
        return new MissingDependencies(
                before.state().view(),
                primitive -> allowed.parameters(primitive, after),
                primitive -> isActive(self(before), primitive) && isActive(after, primitive));
    }

    private static boolean isActive(NodeRecord node, Primitive primitive) {
        return TargetChecks.records(node, primitive.id())
                .anyMatch(record -> record.pending().isEmpty()
                        && record.known() == (primitive.promotable() ? Known.PROMOTED : Known.STARTED));
    }

    private void publish(NodeSnapshot snapshot, boolean checksDue) {
        TargetReport report = schedule.report(time());
        String text = report.encode();
        boolean paused = time().minus(publishedAt).compareTo(REPORT_PAUSE) < 0;
        boolean answers = !report.answered().equals(submitted == null ? "" : submitted.answered());
        boolean completes = submitted != null && report.complete() != submitted.complete();
        if (text.equals(TargetChecks.published(self(snapshot)))) {
            return;
        }
        tickWithin(delayAfterEntry);
        if (publishing.isDone() && (!paused || answers || completes || (!checksDue && !report.equals(submitted)))) {
            submitted = report;
            publishedAt = time();
            publishing = cluster.submit(
                    new Verb.SetTransientAttribute(
                            snapshot.self(),
                            TargetReport.ATTRIBUTE,
                            Optional.of(text).filter(value -> !value.isEmpty()),
                            "the failover check",
                            GATHER_MILLIS),
                    REPORT_PAUSE);
        }
    }

    private static AllowedNodes allowedNodes(NodeSnapshot snapshot) {
        return AllowedNodes.at(snapshot.state(), snapshot.time());
    }

    private static NodeRecord self(NodeSnapshot snapshot) {
        return snapshot.state().node(snapshot.self());
    }

    private Duration time() {
        return Duration.ofNanos(timer.nanoTime() - startNanos);
    }
}
