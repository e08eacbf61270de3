package org.systole.core.node.rpc;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.transport.Messenger;

/**
 * Puts what an operator asks to the node that leads. While nobody does, it waits; once something was sent, it is sent
 * again only after an answer, or a failure, that proves it was not done. The answer is given when this node shows
 * what it speaks of.
 */
public final class LeaderRequests {
    /** What a node answers that does not coordinate, or not yet. */
    public static final int NOT_NOW = 102;

    private static final Duration AGAIN = Duration.ofMillis(200);

    private final NodeId self;
    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final OwnChanges own;
    private final Function<Verb, CompletableFuture<Answer>> here;
    private final NodeTimer timer;

    /** @param here asks this node, when it leads */
    public LeaderRequests(
            NodeId self,
            Supplier<NodeSnapshot> now,
            Dispatch dispatch,
            OwnChanges own,
            Function<Verb, CompletableFuture<Answer>> here,
            NodeTimer timer) {
        this.self = self;
        this.now = now;
        this.dispatch = dispatch;
        this.own = own;
        this.here = here;
        this.timer = timer;
    }

    /** Answers after the timeout at the latest: refused if it was certainly not done, else unknown. */
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        Request request = new Request(verb, timeout);
        timer.limit(request.answer, timeout, request::timeOut);
        request.attempt();
        return request.answer;
    }

    /** See {@link org.systole.core.command.ClusterAccess#catchUp}. */
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        Optional<NodeId> leader = now.get().leadership().leader();
        if (leader.isEmpty() || leader.get().equals(self)) {
            return CompletableFuture.completedFuture(leader.isPresent());
        }
        return dispatch.ask(leader.get(), Dispatch.INDEX, new byte[0], OwnChanges.PATIENCE)
                .thenCompose(index -> own.whenShown(ByteBuffer.wrap(index).getLong(), timeout))
                .exceptionally(failure -> false);
    }

    /** The leader's side of {@link #catchUp}. */
    public static byte[] encodeIndex(OwnChanges own) {
        return ByteBuffer.allocate(Long.BYTES).putLong(own.shown()).array();
    }

    /** This node itself takes the requests that can help it to recover. */
    private Optional<NodeId> handlerWithoutQuorum(Verb verb) {
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        ClusterState state = now.get().state();
        boolean mayStartTakeover = asked instanceof Verb.ConfirmDown
                || (state.options().maintenance()
                        && (asked instanceof Verb.Fence || asked instanceof Verb.ChangeConfiguration));
        return asked instanceof Verb.ReleaseBrake
                        || (mayStartTakeover && state.layout().isTwoNodeMode())
                ? Optional.of(self)
                : Optional.empty();
    }

    /** One request on its way; guarded by itself. */
    private final class Request {
        private final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private final Verb verb;
        private final Duration timeout;
        private final long end;
        private boolean sent;
        private Optional<Answer> heldBack = Optional.empty();
        private String why = "the cluster has no leader";

        Request(Verb verb, Duration timeout) {
            this.verb = verb;
            this.timeout = timeout;
            this.end = timer.nanoTime() + timeout.toNanos();
        }

        void attempt() {
            Optional<NodeId> leader = now.get().leadership().leader().or(() -> handlerWithoutQuorum(verb));
            if (leader.isEmpty()) {
                later("the cluster has no leader");
            } else if (begin()) {
                send(leader.get()).whenComplete((said, failure) -> {
                    if (failure != null && !(Dispatch.cause(failure) instanceof Messenger.NotSent)) {
                        answer.complete(new Answer.Unknown(Dispatch.messageOf(failure)));
                    } else if (failure != null) {
                        later(Dispatch.messageOf(failure));
                    } else if (said instanceof Answer.Refused no && no.code() == NOT_NOW) {
                        later(no.sentence());
                    } else {
                        answer.complete(said);
                    }
                });
            }
        }

        private CompletableFuture<Answer> send(NodeId leader) {
            if (leader.equals(self)) {
                return here.apply(verb);
            }
            Duration left = Duration.ofNanos(Math.max(1_000_000, end - timer.nanoTime()));
            return dispatch.ask(leader, Dispatch.VERB, VerbCodec.encode(verb), left)
                    .thenApply(VerbCodec::answered)
                    .thenCompose(said -> holdBack(said.answer())
                            ? own.whenShown(said.answer(), said.index())
                            : CompletableFuture.completedFuture(said.answer()));
        }

        /** Whether the answer is the last word; if so, it is given when the time is over at the latest. */
        private synchronized boolean holdBack(Answer said) {
            heldBack = Optional.of(said).filter(a -> !(a instanceof Answer.Refused no && no.code() == NOT_NOW));
            return heldBack.isPresent();
        }

        private synchronized boolean begin() {
            sent = !answer.isDone();
            return sent;
        }

        /** It was certainly not done: as long as there is time it is tried again. */
        private synchronized void later(String reason) {
            sent = false;
            why = reason;
            if (!answer.isDone()) {
                timer.after(AGAIN, this::attempt);
            }
        }

        private synchronized void timeOut() {
            heldBack.map(own::late).ifPresent(answer::complete);
            String waited = " within " + timeout.toSeconds() + " s";
            answer.complete(
                    sent
                            ? new Answer.Unknown("no response" + waited
                                    + "; the request may still take effect: check before you retry")
                            : new Answer.Refused(
                                    NOT_NOW,
                                    "nothing was changed: no leader accepted the request" + waited + "; " + why
                                            + "; present: "
                                            + now.get().view().members().keySet()));
        }
    }
}
