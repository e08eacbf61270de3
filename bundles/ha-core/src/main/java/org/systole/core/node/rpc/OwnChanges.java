package org.systole.core.node.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.systole.cib.CibVersion;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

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
    private volatile Shown shown = new Shown(0, new CibVersion(0, 0, 0));

    /** How far a node is: the index of the last entry that it shows, and the version that came of it. */
    public record Shown(long index, CibVersion version) {}

    private record Held(Predicate<Shown> until, Answer answer, CompletableFuture<Answer> given) {}

    public OwnChanges(Duration patience, NodeTimer timer) {
        this.timer = timer;
        this.patience = patience;
    }

    public Shown shown() {
        return shown;
    }

    /** Commands see this from now on. */
    public void shows(long index, CibVersion version) {
        if (index != shown.index()) {
            shown = new Shown(index, version);
            held.forEach(this::giveIfShown);
        }
    }

    /**
     * The answer, as soon as it may be given.
     *
     * @param before what this node showed when it asked
     * @param index how far the leader was when it answered; one of an earlier version does not say
     */
    CompletableFuture<Answer> whenShown(Verb verb, Shown before, Answer answer, OptionalLong index) {
        Held one = hold(until(verb, before, answer, index), answer);
        if (!one.given().isDone()) {
            timer.limit(one.given(), patience, () -> one.given().complete(index.isPresent() ? late(answer) : answer));
        }
        return one.given();
    }

    /** Completes with whether this node has shown the entry within the timeout. */
    CompletableFuture<Boolean> whenShown(long index, Duration timeout) {
        Answer done = new Answer.Done("");
        CompletableFuture<Answer> given =
                hold(now -> now.index() >= index, done).given();
        timer.limit(given, timeout, () -> given.complete(late(done)));
        return given.thenApply(done::equals);
    }

    private Held hold(Predicate<Shown> until, Answer answer) {
        Held one = new Held(until, answer, new CompletableFuture<>());
        held.add(one);
        one.given().whenComplete((said, failure) -> held.remove(one));
        giveIfShown(one);
        return one;
    }

    /** A refusal is held back too: who is told that something exists, or has changed, looks at it next. */
    private static Predicate<Shown> until(Verb verb, Shown before, Answer answer, OptionalLong index) {
        if (index.isPresent()) {
            return now -> now.index() >= index.getAsLong();
        }
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        if (answer instanceof Answer.Done && asked instanceof Verb.ChangeConfiguration) {
            return now -> now.version().compareTo(before.version().nextConfiguration()) >= 0;
        }
        // An attribute that has its value already is not written again.
        boolean written = answer instanceof Answer.Done && !(asked instanceof Verb.SetTransientAttribute);
        return now -> !written || now.index() > before.index();
    }

    private void giveIfShown(Held one) {
        if (one.until().test(shown)) {
            one.given().complete(one.answer());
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
