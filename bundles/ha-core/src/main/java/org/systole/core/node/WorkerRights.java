package org.systole.core.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.node.crash.PluginSupervisor;
import org.systole.core.node.crash.WorkerCallReports;
import org.systole.core.node.health.WorkerStatusReports;
import org.systole.core.node.plugin.PluginService;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.rpc.VerbCodec;
import org.systole.core.plugin.PluginChange;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.worker.RateLimit;
import org.systole.core.worker.RequestFilter;

/**
 * All that a worker with the workers' key may request. Any kind of message, entry or verb that is not listed here is
 * refused. See docs/internals/workers.md. Thread-safe.
 */
public final class WorkerRights implements RequestFilter {
    /** Each change of a permanent attribute validates the configuration and reaches all nodes. */
    static final int CHANGES_PER_SECOND = 2;

    static final int CHANGE_BURST = 30;
    static final int MAX_CAPABILITY_CHARACTERS = 1 << 20;

    private final LongSupplier clusterTime;
    private final LongSupplier nanoTime;
    private final Map<NodeId, RateLimit> changes = new ConcurrentHashMap<>();

    public WorkerRights(LongSupplier clusterTime, LongSupplier nanoTime) {
        this.clusterTime = clusterTime;
        this.nanoTime = nanoTime;
    }

    @Override
    public CompletableFuture<byte[]> handle(
            NodeId worker, ClusterState state, byte[] request, Function<byte[], CompletableFuture<byte[]>> forward)
            throws IOException {
        byte kind = request.length == 0 ? 0 : request[0];
        byte[] body = Arrays.copyOfRange(request, Math.min(1, request.length), request.length);
        Function<byte[], CompletableFuture<byte[]>> send =
                permitted -> forward.apply(Dispatch.prefixed(kind, permitted));
        if (kind == Dispatch.JARS && PluginService.isDownload(body)) {
            return send.apply(body);
        }
        return switch (kind) {
            case Dispatch.ENTRY ->
                entry(worker, state, EntryCodec.decode(body))
                        .map(entry -> send.apply(
                                EntryStamp.withSilence(EntryCodec.encode(entry), EntryStamp.silentMillis(body))))
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                Dispatch.encode(new Submission(Submission.How.REFUSED, denied(worker)))));
            case Dispatch.VERB -> request(worker, state, VerbCodec.verb(body), send);
            case Dispatch.STATUS -> send.apply(WorkerStatusReports.ownPart(worker, state, body));
            case Dispatch.CLOCK, Dispatch.INDEX, Dispatch.PENDING -> send.apply(body);
            case PluginSupervisor.KIND ->
                send.apply(WorkerCallReports.ownPart(worker, state, new String(body, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8));
            default -> throw new IOException(denied(worker));
        };
    }

    /** For a dry run on the worker: the answer of a voter that would not forward the request. */
    public static Optional<Answer> refusal(NodeId worker, ClusterState state, Verb verb) {
        byte[] response = new WorkerRights(state::time, () -> 0)
                .request(worker, state, verb, permitted -> answer(new Answer.Done("")))
                .join();
        return Optional.of(VerbCodec.answer(response)).filter(Answer.Refused.class::isInstance);
    }

    private static String denied(NodeId worker) {
        return "permission denied: " + worker + " has only the workers' key, with which it can report about itself"
                + " and set the attributes of its agents. Run the command on a voter.";
    }

    /** The entry as it may be proposed. Its time is this voter's, because an entry advances the cluster time. */
    private Optional<Entry> entry(NodeId worker, ClusterState state, Entry entry) {
        long at = Math.min(entry.at(), clusterTime.getAsLong());
        if (entry instanceof Entry.Results e && e.node().equals(worker)) {
            return Optional.of(new Entry.Results(worker, e.incarnation(), e.results(), at));
        }
        if (entry instanceof Entry.Agents e && e.node().equals(worker) && isAcceptable(e)) {
            return Optional.of(new Entry.Agents(worker, e.incarnation(), e.offered(), at));
        }
        if (entry instanceof Entry.Intents e) {
            return WorkerProbes.permitted(worker, state, e, at);
        }
        if (entry instanceof Entry.Claim e && e.node().equals(worker)) {
            return Optional.of(new Entry.Claim(worker, e.incarnation(), e.resource(), e.intent(), e.identity(), at));
        }
        if (entry instanceof Entry.SetAttribute e
                && e.node().equals(worker)
                && new WorkerAttributes(state, worker).maySet(worker, e.name(), e.value())) {
            return Optional.of(new Entry.SetAttribute(worker, e.name(), e.value(), at, e.increment()));
        }
        if (entry instanceof Entry.CleanUp e && e.node().equals(Optional.of(worker))) {
            return Optional.of(new Entry.CleanUp(e.resource(), e.node(), at, e.retry()));
        }
        if (entry instanceof Entry.FenceResult e && isOwnUnfencing(worker, state, e)) {
            return Optional.of(new Entry.FenceResult(worker, e.attempt(), worker, e.outcome(), e.said(), at));
        }
        if (entry instanceof Entry.Plugins e && isOwn(worker, state, e.change())) {
            return Optional.of(new Entry.Plugins(e.change(), at));
        }
        return Optional.empty();
    }

    /** A lower level would switch off features on all nodes. */
    private static boolean isAcceptable(Entry.Agents entry) {
        return LogLevel.said(entry.offered()) >= LogLevel.OLDEST_PEER
                && entry.offered().stream().mapToLong(String::length).sum() <= MAX_CAPABILITY_CHARACTERS;
    }

    private static boolean isOwnUnfencing(NodeId worker, ClusterState state, Entry.FenceResult result) {
        Fencing attempt = state.fencings().get(worker);
        return result.target().equals(worker)
                && attempt != null
                && attempt.id().equals(result.attempt())
                && attempt.executor().equals(worker)
                && !attempt.cuts();
    }

    private static boolean isOwn(NodeId worker, ClusterState state, PluginChange change) {
        if (change instanceof PluginChange.Progress progress) {
            return progress.step() != PluginChange.Step.EXPIRED
                    && state.plugins()
                            .rollout()
                            .filter(rollout -> rollout.id().equals(progress.id())
                                    && rollout.turn().number() == progress.turn()
                                    && rollout.turn().node().equals(worker))
                            .isPresent();
        }
        return change instanceof PluginChange.Publish publish && publish.node().equals(worker);
    }

    private CompletableFuture<byte[]> request(
            NodeId worker, ClusterState state, Verb verb, Function<byte[], CompletableFuture<byte[]>> send) {
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        Function<Verb, CompletableFuture<byte[]>> submit = permitted -> send.apply(VerbCodec.encode(
                verb instanceof Verb.OnBehalf other ? new Verb.OnBehalf(permitted, other.caller()) : permitted));
        WorkerAttributes attributes = new WorkerAttributes(state, worker);
        if (asked instanceof Verb.ChangeConfiguration change
                && change.secrets().all().isEmpty()) {
            return change(attributes, change, submit);
        }
        boolean permitted = (asked instanceof Verb.SetTransientAttribute set
                        && attributes.maySet(set.node(), set.name(), set.value()))
                || (asked instanceof Verb.CleanUp cleanUp && cleanUp.node().equals(Optional.of(worker)))
                || (asked instanceof Verb.Fail fail && fail.node().equals(worker))
                || (asked instanceof Verb.Drain drain && drain.node().equals(worker));
        return permitted ? submit.apply(asked) : answer(new Answer.Refused(Rights.FORBIDDEN, denied(worker)));
    }

    private CompletableFuture<byte[]> change(
            WorkerAttributes attributes,
            Verb.ChangeConfiguration change,
            Function<Verb, CompletableFuture<byte[]>> submit) {
        NodeId worker = attributes.worker();
        if (!changes.computeIfAbsent(worker, name -> new RateLimit(CHANGES_PER_SECOND, CHANGE_BURST, nanoTime))
                .tryAcquire(1)) {
            return answer(
                    new Answer.Refused(LeaderRequests.NOT_NOW, worker + " changes its permanent attributes too often"));
        }
        Element before = attributes.readableDocument();
        Element after = CibChanges.draft(before, change.request());
        if (!after.equals(before)) {
            return attributes
                    .permitted(change.request(), before, after)
                    .map(patch -> submit.apply(new Verb.ChangeConfiguration(patch, change.origin())))
                    .orElseGet(() -> answer(new Answer.Refused(Rights.FORBIDDEN, denied(worker))));
        }
        Outcome outcome = CibChanges.apply(before, change.request());
        if (outcome instanceof Outcome.Refused refused) {
            return answer(new Answer.Refused(refused.exitCode(), refused.sentence()));
        }
        return answer(
                outcome instanceof Outcome.Unchanged unchanged
                        ? new Answer.Done(unchanged.sentence())
                        : new Answer.Refused(Rights.FORBIDDEN, denied(worker)));
    }

    private static CompletableFuture<byte[]> answer(Answer answer) {
        return CompletableFuture.completedFuture(VerbCodec.encode(answer, 0));
    }
}
