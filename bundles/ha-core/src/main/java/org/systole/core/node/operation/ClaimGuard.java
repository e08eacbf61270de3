package org.systole.core.node.operation;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ExclusiveAccess;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.executor.OperationGuard;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.ExclusiveClaims;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Commits the claims of agents that implement {@link ExclusiveAccess}, and defers a start until its claim is granted.
 */
public final class ClaimGuard implements OperationGuard {
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /** Without a leader a claim is refused at once. The pause limits the rate of attempts. */
    private static final long RETRY_PAUSE_MILLIS = 100;

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Function<Entry, CompletableFuture<Submission>> log;

    /** Resources with nothing to claim, so that their recurring monitors do not ask the agent again. */
    private final Set<ResourceId> exempt = ConcurrentHashMap.newKeySet();

    public ClaimGuard(NodeId self, Supplier<ClusterState> state, Function<Entry, CompletableFuture<Submission>> log) {
        this.self = self;
        this.state = state;
        this.log = log;
    }

    @Override
    public Result run(ResourceAgent agent, Request request, AgentCall call)
            throws InterruptedException, DeferredException {
        if (!(agent instanceof ExclusiveAccess exclusive)) {
            return call.run();
        }
        if (request.operation() != Operation.MONITOR || request.probe()) {
            exempt.remove(request.resource());
        }
        if (request.operation() == Operation.START) {
            Checked<String> identity = exclusive.identify(request);
            if (identity.isRefused()) {
                return identity.refusal();
            }
            if (!identity.value().isEmpty()) {
                acquire(request, identity.value());
            }
        }
        Result result = call.run();
        if (request.operation() == Operation.MONITOR && result.status() != Status.NOT_RUNNING) {
            adopt(exclusive, request);
        }
        return result;
    }

    private void acquire(Request request, String identity) throws InterruptedException, DeferredException {
        Optional<ResourceRecord> starting = record(request).filter(ResourceRecord::isStarting);
        // A manual start and a restart without quorum have no committed intent. A probe follows both.
        Optional<String> refusal = starting.isPresent()
                ? commit(request, starting.get(), identity)
                : ExclusiveClaims.conflict(state.get(), self, request.resource(), identity);
        if (refusal.isPresent()) {
            TimeUnit.MILLISECONDS.sleep(RETRY_PAUSE_MILLIS);
            throw new DeferredException(refusal.get());
        }
    }

    /** Claims for a resource that was found active. If that fails, the next monitor tries again. */
    private void adopt(ExclusiveAccess agent, Request request) throws InterruptedException {
        Optional<ResourceRecord> unclaimed =
                record(request).filter(record -> record.claim().isEmpty());
        if (unclaimed.isEmpty() || exempt.contains(request.resource())) {
            return;
        }
        Checked<String> identity = agent.identify(request);
        if (identity.isRefused()) {
            return;
        }
        if (identity.value().isEmpty()) {
            exempt.add(request.resource());
        } else {
            commit(request, unclaimed.get(), identity.value());
        }
    }

    /** Returns the reason unless the claim is certainly granted. */
    private Optional<String> commit(Request request, ResourceRecord record, String identity)
            throws InterruptedException {
        ClusterState now = state.get();
        Optional<Incarnation> incarnation = now.node(self).incarnation();
        if (incarnation.isEmpty()) {
            return Optional.of("this node is not a member of the cluster");
        }
        Entry claim = new Entry.Claim(
                self,
                incarnation.get(),
                request.resource(),
                ExclusiveClaims.currentIntent(record),
                identity,
                now.time());
        long millis = Math.min(MAX_WAIT.toMillis(), request.timeout().toMillis() / 4);
        try {
            Submission answer = log.apply(claim).get(millis, TimeUnit.MILLISECONDS);
            return answer.how() == How.ACCEPTED ? Optional.empty() : Optional.of(answer.text());
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of("the cluster did not confirm the claim on " + identity + " within " + millis + " ms");
        }
    }

    private Optional<ResourceRecord> record(Request request) {
        return Optional.ofNullable(state.get().node(self).resources().get(request.resource()));
    }
}
