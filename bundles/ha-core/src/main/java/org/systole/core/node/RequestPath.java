package org.systole.core.node;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.command.PendingActions;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.rpc.OwnChanges;
import org.systole.core.node.rpc.PendingActionsQuery;
import org.systole.core.node.rpc.RequestRouter;
import org.systole.core.node.rpc.RequestTextCheck;
import org.systole.core.node.rpc.VerbCodec;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.validation.ChangeCheck;
import org.systole.core.node.validation.DryRuns;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** The way of a request from a command on this node to the coordinator's controller, and of its answer. Thread-safe. */
public final class RequestPath {
    private final Supplier<NodeSnapshot> now;
    private final DryRuns dryRuns;
    private final LeaderRequests leader;
    private final AgentAttributes attributes;
    private final PendingActionsQuery pending;

    /** @param controller puts a request to this node's controller */
    public RequestPath(
            NodeId self,
            Supplier<NodeSnapshot> now,
            NodeServices services,
            Dispatch dispatch,
            OwnChanges own,
            ChangeCheck changeCheck,
            Function<Verb, CompletableFuture<Answer>> controller) {
        Function<Verb, CompletableFuture<Answer>> here = verb -> validated(now.get(), changeCheck, verb, controller);
        services.onRequest(
                Dispatch.VERB,
                (from, body) ->
                        here.apply(VerbCodec.verb(body)).thenApply(answer -> VerbCodec.encode(answer, own.shown())));
        services.onQuery(Dispatch.INDEX, body -> LeaderRequests.encodeIndex(own));
        this.now = now;
        this.dryRuns = new DryRuns(changeCheck);
        this.leader = new LeaderRequests(self, now, dispatch, own, here, services.timer());
        this.pending = services.add(new PendingActionsQuery(now, dispatch, own, services.timer()));
        this.attributes = services.add(new AgentAttributes(now, leader::submit, services.timer()));
    }

    /** On the coordinator, the agents validate a change of the configuration first. */
    private static CompletableFuture<Answer> validated(
            NodeSnapshot now, ChangeCheck agents, Verb verb, Function<Verb, CompletableFuture<Answer>> controller) {
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        return now.leadership().self() && now.quorate() && asked instanceof Verb.ChangeConfiguration change
                ? agents.before(now, change, () -> controller.apply(verb))
                : controller.apply(verb);
    }

    /** For the node's own services, whose requests need no check. */
    public LeaderRequests leader() {
        return leader;
    }

    /** See {@link ClusterAccess#submit}. */
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return RequestTextCheck.refusal(verb, now.get().state().level())
                .map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                        verb.accept(new RequestRouter<>(attributes::take, request -> leader.submit(request, timeout))));
    }

    /** See {@link ClusterAccess#dryRun}. */
    public CompletableFuture<Answer> dryRun(Verb verb) {
        return dryRuns.answer(now.get(), verb);
    }

    /** See {@link ClusterAccess#pendingActions}. */
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        return pending.ask(timeout);
    }

    /** See {@link ClusterAccess#attributes}. */
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return attributes.seen();
    }
}
