package org.systole.core.node.operation;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.core.command.LocalAgents;
import org.systole.core.executor.OperationRunner;
import org.systole.core.node.rpc.Requester;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Verb;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;

/** Calls agents for an operator, and has the cluster look at what it may not know of afterwards. */
public final class NodeAgents implements LocalAgents {
    static final String ORIGIN = "a manual agent call by an operator";
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final OperationRunner runner;
    private final Supplier<NodeSnapshot> now;
    private final Requester cluster;
    private final boolean hasOnlyWorkersKey;

    public NodeAgents(
            OperationRunner runner, Supplier<NodeSnapshot> now, Requester cluster, boolean hasOnlyWorkersKey) {
        this.hasOnlyWorkersKey = hasOnlyWorkersKey;
        this.runner = runner;
        this.now = now;
        this.cluster = cluster;
    }

    @Override
    public Outcome run(Call call) {
        if (hasOnlyWorkersKey && Secrets.anyMasked(request(call).parameters())) {
            return new Outcome(
                    End.REFUSED,
                    0,
                    "this node has only the workers' key, and lacks the secrets of " + call.resource()
                            + " because it is not in its scope. Run the command on a node that may run the resource",
                    "");
        }
        return switch (call.operation()) {
            case START, PROMOTE -> activate(call);
            case STOP, DEMOTE -> lookedAt(call, ask(call));
            default -> ask(call);
        };
    }

    private Outcome activate(Call call) {
        StartByHand start = new StartByHand(call, now, cluster);
        try {
            return start.refusal()
                    .map(why -> new Outcome(End.REFUSED, 0, why, ""))
                    .orElseGet(() -> lookedAt(call, ask(call)));
        } finally {
            start.end();
        }
    }

    private Outcome ask(Call call) {
        CompletableFuture<OperationRunner.Outcome> asked =
                runner.submit(call.definition().agent(), request(call));
        if (call.operation() == Operation.START) {
            // Whoever ends the maintenance meanwhile must not find it stopped here: a probe waits behind the call.
            cluster.refusal(forget(call));
        }
        try {
            return outcome(asked.get(call.timeout().plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome(End.TIMED_OUT, 0, "the node is stopping", "");
        } catch (TimeoutException e) {
            asked.cancel(false);
            return new Outcome(End.TIMED_OUT, 0, "another operation of " + call.resource() + " is in progress", "");
        } catch (ExecutionException e) {
            return new Outcome(End.TIMED_OUT, 0, String.valueOf(e.getCause()), "");
        }
    }

    private Request request(Call call) {
        NodeSnapshot seen = now.get();
        boolean looks = call.operation() == Operation.MONITOR;
        SortedMap<String, String> parameters = new TreeMap<>(SecretReferences.forInstance(
                seen.state(),
                seen.self(),
                call.resource(),
                definition(seen, call).parameters()));
        parameters.putAll(call.overrides());
        Configuration configuration = seen.state().view();
        LocalOperations.Call told =
                new LocalOperations.Call(call.resource(), call.operation().key(), 0, call.timeout(), looks);
        return new Request(
                call.operation(),
                call.resource(),
                seen.self(),
                parameters,
                call.timeout(),
                call.level(),
                looks,
                CallMeta.of(configuration, seen.self(), told));
    }

    /** What runs is stopped and watched as it was started, whatever the configuration says since. */
    private static Definition definition(NodeSnapshot seen, Call call) {
        boolean takesUp = call.operation() == Operation.START || call.operation() == Operation.VALIDATE;
        return Optional.ofNullable(seen.state().node(seen.self()).resources().get(call.resource()))
                .filter(record -> !takesUp && !record.certainlyInactive())
                .flatMap(ResourceRecord::definition)
                .filter(d -> d.agent().equals(call.definition().agent()))
                .orElse(call.definition());
    }

    private static Outcome outcome(OperationRunner.Outcome o) {
        End end = switch (o.end()) {
            case DONE -> End.DONE;
            case TIMED_OUT -> End.TIMED_OUT;
            case AGENT_MISSING -> End.MISSING;
            case DEFERRED -> End.REFUSED;
        };
        return new Outcome(end, o.result().status().code(), o.result().reason(), "");
    }

    private Verb forget(Call call) {
        return new Verb.CleanUp(call.resource(), Optional.of(now.get().self()), ORIGIN);
    }

    /** What the log says of the resource here may be wrong from now on, so it is forgotten, and probed. */
    private Outcome lookedAt(Call call, Outcome outcome) {
        if (outcome.end() == End.MISSING) {
            return outcome;
        }
        String remark = cluster.refusal(forget(call))
                .map(why -> "Cannot make the cluster probe " + call.resource() + " again (" + why
                        + "); run this later: systole resource refresh " + call.resource())
                .orElse("The cluster will probe " + call.resource() + " again and act on the result.");
        return new Outcome(outcome.end(), outcome.rc(), outcome.reason(), remark);
    }
}
