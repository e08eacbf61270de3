package org.systole.core.node.operation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;

/**
 * Node attributes as the agents of this node set them. Each is put to the cluster until it is written, however long
 * nobody leads; what is said meanwhile takes its place, and is seen here at once. The newest value is sent again unless
 * its request ends last, so that it is written last.
 */
public final class AgentAttributes implements NodeServices.Service, AutoCloseable {
    /** What an agent waits for the cluster at most, while there is one. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration TRY = Duration.ofSeconds(30);

    /** What is said of another node is soon out of date. */
    private static final Duration TRY_OF_OTHERS = Duration.ofSeconds(5);

    private static final Duration AGAIN = Duration.ofMillis(200);

    /** How long a written value is shown if the log of this node does not come to it; somebody may have changed it. */
    private static final long SHOWN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<NodeSnapshot> now;
    private final Cluster cluster;
    private final NodeTimer timer;
    private final SortedMap<String, Duration> delays = new TreeMap<>();
    private final SortedMap<NodeId, SortedMap<String, Wanted>> wanted = new TreeMap<>();
    private boolean closed;

    /** Puts a change to whoever leads. */
    public interface Cluster {
        CompletableFuture<Answer> submit(Verb verb, Duration timeout);
    }

    public AgentAttributes(Supplier<NodeSnapshot> now, Cluster cluster, NodeTimer timer) {
        this.timer = timer;
        this.now = now;
        this.cluster = cluster;
    }

    /** What one attribute of one node is to be; guarded by the outer object. */
    private static final class Wanted {
        private Verb.SetTransientAttribute newest;
        private int underWay;
        private CompletableFuture<Answer> written = new CompletableFuture<>();
        private long writtenAt;
    }

    /** Answers when it is written, or sooner where that would keep an agent waiting. */
    public synchronized CompletableFuture<Answer> take(Verb.TakeAttribute verb) {
        if (!maySpeakOf(verb.node())) {
            return CompletableFuture.completedFuture(new Answer.Done(
                    "nothing was written",
                    List.of("this node has no quorum, so its attribute update for " + verb.node() + " is ignored")));
        }
        verb.delay().ifPresent(delay -> delays.put(verb.name(), delay));
        Duration delay = delays.getOrDefault(verb.name(), Duration.ZERO);
        SortedMap<String, Wanted> ofNode = wanted.computeIfAbsent(verb.node(), n -> new TreeMap<>());
        Optional<Wanted> unwritten =
                Optional.ofNullable(ofNode.get(verb.name())).filter(w -> !w.written.isDone());
        if (verb.increment().isPresent() && unwritten.isEmpty()) {
            ofNode.remove(verb.name());
            return increment(verb);
        }
        // An unwritten value will overwrite whatever the log has, so an increment must become part of it.
        Optional<String> value = verb.increment()
                .map(i -> i.applyTo(unwritten.orElseThrow().newest.value()))
                .or(verb::value);
        Wanted one = ofNode.computeIfAbsent(verb.name(), n -> new Wanted());
        // The coordinator must learn within the delay that a value is outdated, or it would write that value.
        boolean supersedes = one.newest != null
                && one.newest.delayMillis() > 0
                && !one.newest.value().equals(value);
        one.newest = new Verb.SetTransientAttribute(verb.node(), verb.name(), value, verb.origin(), delay.toMillis());
        if (one.written.isDone()) {
            one.written = new CompletableFuture<>();
        }
        CompletableFuture<Answer> written = one.written;
        if (one.underWay == 0 || supersedes) {
            send(one);
        }
        Answer taken = new Answer.Done(verb.name() + " of " + verb.node() + " was accepted and will be written");
        boolean wait = delay.isZero() && now.get().quorate();
        return wait ? timer.completeAfter(written.copy(), PATIENCE, taken) : CompletableFuture.completedFuture(taken);
    }

    /** Submits an increment once: a retry after an unknown outcome could count it twice. */
    private CompletableFuture<Answer> increment(Verb.TakeAttribute verb) {
        return cluster.submit(
                new Verb.SetTransientAttribute(
                        verb.node(), verb.name(), verb.value(), verb.origin(), 0, verb.increment()),
                PATIENCE);
    }

    /**
     * Of itself a node always knows best. What it said of others while it was cut off must not be written when it is
     * back: they may have been promoted meanwhile. An election cuts nobody off, so a majority needs no leader.
     */
    private boolean maySpeakOf(NodeId node) {
        NodeSnapshot here = now.get();
        return node.equals(here.self()) || here.votes().hasMajority();
    }

    private void send(Wanted one) {
        one.underWay++;
        Verb.SetTransientAttribute sent = one.newest;
        Duration limit = sent.node().equals(now.get().self()) ? TRY : TRY_OF_OTHERS;
        cluster.submit(sent, limit.plusMillis(sent.delayMillis()))
                .exceptionally(failure -> new Answer.Unknown(Dispatch.messageOf(failure)))
                .thenAccept(answer -> ended(one, sent, answer));
    }

    private synchronized void ended(Wanted one, Verb.SetTransientAttribute sent, Answer answer) {
        if (--one.underWay > 0) {
            return;
        }
        boolean hopeless = !now.get().state().nodes().containsKey(sent.node())
                || !maySpeakOf(sent.node())
                || (answer instanceof Answer.Refused refused && refused.code() == Rights.FORBIDDEN);
        if (one.newest == sent && (answer instanceof Answer.Done || hopeless)) {
            one.writtenAt = timer.nanoTime() - (answer instanceof Answer.Done ? 0 : SHOWN_NANOS);
            one.written.complete(answer);
        } else if (answer instanceof Answer.Done) {
            send(one);
        } else if (!closed) {
            timer.after(AGAIN, () -> sendAgain(one));
        }
    }

    private synchronized void sendAgain(Wanted one) {
        if (!closed && one.underWay == 0) {
            send(one);
        }
    }

    /** The attributes of every node, as they are or as this node has yet to have them written. */
    public synchronized SortedMap<NodeId, SortedMap<String, String>> seen() {
        SortedMap<NodeId, SortedMap<String, String>> all = new TreeMap<>();
        now.get().state().nodes().forEach((node, record) -> all.put(node, new TreeMap<>(record.attributes())));
        wanted.forEach((node, attributes) -> {
            SortedMap<String, String> known = all.computeIfAbsent(node, n -> new TreeMap<>());
            attributes.values().removeIf(one -> isOver(one, known));
            attributes.forEach((name, one) ->
                    one.newest.value().ifPresentOrElse(v -> known.put(name, v), () -> known.remove(name)));
        });
        return all;
    }

    private boolean isOver(Wanted one, SortedMap<String, String> known) {
        boolean shown = Optional.ofNullable(known.get(one.newest.name())).equals(one.newest.value());
        return one.written.isDone() && (shown || timer.nanoTime() - one.writtenAt > SHOWN_NANOS);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    @Override
    public void register(NodeServices services) {
        services.onClose(this::close);
    }
}
