package org.systole.core.node.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.request.Answer;

/**
 * Holds the leader's answers back until this node shows what they speak of, so that the next command here builds on the
 * one before. The leader answers when a majority has a change, and this node may not be of it, or not know it yet.
 */
public final class OwnChanges {
    /** What is done is said to be done, also on a node that cannot keep up. */
    public static final Duration PATIENCE = Duration.ofSeconds(4);

    private final Duration patience;
    private final NodeTimer timer;
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private volatile long shown;

    private record Held(long index, CompletableFuture<Boolean> reached) {}

    public OwnChanges(Duration patience, NodeTimer timer) {
        this.timer = timer;
        this.patience = patience;
    }

    /** The index of the last entry that this node shows. */
    public long shown() {
        return shown;
    }

    /** Commands see this entry from now on. */
    public void shows(long index) {
        if (index != shown) {
            shown = index;
            held.forEach(this::releaseIfShown);
        }
    }

    /**
     * The answer, as soon as it may be given. A refusal is held back too, because its caller looks at the cause next.
     *
     * @param index how far the leader was when it answered
     */
    CompletableFuture<Answer> whenShown(Answer answer, long index) {
        return whenShown(index, patience).thenApply(reached -> reached ? answer : late(answer));
    }

    /** Completes with whether this node has shown the entry within the timeout. */
    CompletableFuture<Boolean> whenShown(long index, Duration timeout) {
        Held one = new Held(index, new CompletableFuture<>());
        held.add(one);
        var unused = one.reached().whenComplete((reached, failure) -> held.remove(one));
        releaseIfShown(one);
        if (!one.reached().isDone()) {
            timer.limit(one.reached(), timeout, () -> one.reached().complete(false));
        }
        return one.reached();
    }

    private void releaseIfShown(Held one) {
        if (shown >= one.index()) {
            one.reached().complete(true);
        }
    }

    /** The same answer, from a node that does not show it yet. */
    Answer late(Answer answer) {
        if (!(answer instanceof Answer.Done done)) {
            return answer;
        }
        List<String> warnings = new ArrayList<>(done.warnings());
        warnings.add("this node is behind the cluster and does not show this change yet; see 'systole status'");
        return new Answer.Done(done.sentence(), warnings);
    }
}
