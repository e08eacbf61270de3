package org.systole.core.node.rpc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.command.PendingActions;
import org.systole.core.controller.planning.PlanProgress;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Stall;
import org.systole.core.model.Wait;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.report.DiagnosticText;

/**
 * Asks the coordinator what it still has to do. It responds with the first plan that includes all entries which it had
 * applied when it was asked. So the response covers every acknowledged change, however busy the log is. Thread-safe.
 */
public final class PendingActionsQuery implements NodeServices.Service {
    private static final Duration PLAN_LIMIT = Duration.ofSeconds(8);
    private static final Duration RESPONSE_LIMIT = PLAN_LIMIT.plusSeconds(2);
    private static final PendingActions NO_RESPONSE = PendingActions.waitingFor("a response from the coordinator");

    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final OwnChanges own;
    private final NodeTimer timer;
    private final Queue<Question> waiting = new ConcurrentLinkedQueue<>();

    /** @param index the last log entry that the response must cover */
    private record Question(long index, CompletableFuture<PendingActions> response) {}

    public PendingActionsQuery(Supplier<NodeSnapshot> now, Dispatch dispatch, OwnChanges own, NodeTimer timer) {
        this.now = now;
        this.dispatch = dispatch;
        this.own = own;
        this.timer = timer;
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.PENDING, (_, _) -> here().thenApply(pending -> encode(pending, own.shown())));
        services.onStep(this::afterStep);
    }

    /** See {@link org.systole.core.command.ClusterAccess#pendingActions}. */
    public CompletableFuture<Optional<PendingActions>> ask(Duration timeout) {
        NodeSnapshot seen = now.get();
        Optional<NodeId> leader = seen.leadership().leader();
        Optional<PendingActions> otherwise = Optional.of(NO_RESPONSE)
                .filter(_ -> seen.votes().hasMajority() && seen.state().level() >= LogLevel.PENDING_ACTIONS_QUERY);
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(otherwise);
        }
        CompletableFuture<PendingActions> response = leader.get().equals(seen.self())
                ? here()
                : dispatch.ask(leader.get(), Dispatch.PENDING, new byte[0], RESPONSE_LIMIT)
                        .thenCompose(this::whenShown);
        return timer.completeAfter(
                response.thenApply(Optional::of).exceptionally(_ -> otherwise), timeout, Optional.of(NO_RESPONSE));
    }

    private CompletableFuture<PendingActions> here() {
        CompletableFuture<PendingActions> response = new CompletableFuture<>();
        var _ = timer.completeAfter(response, PLAN_LIMIT, PendingActions.waitingFor("the coordinator's next plan"));
        waiting.add(new Question(own.shown(), response));
        respondWhereKnown(Runnable::run);
        return response;
    }

    /** A response passes over the whole plan, so the controller's thread does not compute it. */
    private void afterStep() {
        respondWhereKnown(task -> timer.after(Duration.ZERO, task));
    }

    private void respondWhereKnown(Executor thread) {
        waiting.removeIf(question -> question.response().isDone() || respond(question, now.get(), thread));
    }

    /** Returns whether this snapshot decides the response. */
    private static boolean respond(Question question, NodeSnapshot seen, Executor thread) {
        CompletableFuture<PendingActions> response = question.response();
        Optional<PlanProgress> progress = seen.progress().filter(newest -> newest.index() >= question.index());
        // Below the level of 0.3.0, the leader makes no plan.
        Optional<Stall> upgrade = seen.problems().stream()
                .filter(problem -> problem.code() == ProblemCode.RECOVERY_BLOCKED && LogLevel.isLegacy(seen.state()))
                .findFirst()
                .map(problem -> new Stall(problem.cause() + ". " + problem.remedy(), 0));
        if (!seen.leadership().self() || !seen.votes().hasMajority()) {
            IOException refusal = new IOException(seen.self() + " is not the coordinator");
            thread.execute(() -> response.completeExceptionally(refusal));
        } else if (progress.isPresent()) {
            thread.execute(() -> response.complete(of(progress.get(), seen.state(), seen.waits())));
        } else if (upgrade.isPresent()) {
            thread.execute(() -> response.complete(
                    PendingActions.waitingFor("the upgrade of all nodes").with(upgrade)));
        } else {
            return false;
        }
        return true;
    }

    static PendingActions of(PlanProgress progress, ClusterState state, List<Wait> waits) {
        PendingActions steps = PendingActions.of(
                progress.plan(),
                state.newResources().problems().stream().map(Problem::subject).toList());
        return waits.stream()
                .filter(wait -> wait.deadline().isPresent() && (!steps.isEmpty() || postponesRecovery(wait, state)))
                .map(Wait::reason)
                .findFirst()
                .or(() -> progress.leaving().stream().findFirst().map(node -> "the shutdown of " + node))
                .or(() -> Optional.of("the notification of a clone")
                        .filter(_ -> !steps.other() && (progress.owesNotices() || state.isNotifying())))
                .map(steps::after)
                .orElse(steps)
                .with(progress.stall().filter(_ -> !state.isNotifying()));
    }

    /** The plan has no steps for the resources of an absent node until that is declared lost. */
    private static boolean postponesRecovery(Wait wait, ClusterState state) {
        return wait.kind().action() == Wait.Action.LOSS
                && wait.nodes().stream()
                        .flatMap(node -> state.node(new NodeId(node)).resources().values().stream())
                        .anyMatch(record -> !record.certainlyInactive());
    }

    private static byte[] encode(PendingActions pending, long index) {
        return String.join(
                        "\n",
                        String.valueOf(index),
                        String.valueOf(pending.other()),
                        String.join(" ", pending.resources()),
                        pending.stall()
                                .map(stall -> String.valueOf(stall.failedRounds()))
                                .orElse(""),
                        pending.stall()
                                .map(stall -> stall.reason().replace('\n', ' '))
                                .orElse(""),
                        DiagnosticText.sanitize(pending.next()))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The caller looks at the result next, so this node must show it. */
    private CompletableFuture<PendingActions> whenShown(byte[] response) {
        String[] lines = new String(response, StandardCharsets.UTF_8).split("\n", 6);
        PendingActions pending = new PendingActions(
                new TreeSet<>(lines[2].isEmpty() ? List.of() : List.of(lines[2].split(" "))),
                Boolean.parseBoolean(lines[1]),
                lines[5],
                lines[3].isEmpty() ? Optional.empty() : Optional.of(new Stall(lines[4], Integer.parseInt(lines[3]))));
        return own.whenShown(Long.parseLong(lines[0]), OwnChanges.PATIENCE)
                .thenApply(shown -> shown ? pending : pending.after("this node to catch up with the cluster"));
    }
}
