package org.systole.core.node.service;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;

/** Services register here before the node starts. They start in that order, and close in the reverse order. */
public final class NodeServices implements AutoCloseable {
    private final NodeId self;
    private final NodeTimer timer;
    private volatile ClusterState state = ClusterState.empty();
    private final List<Consumer<Membership>> starts = new ArrayList<>();
    private final List<Consumer<ClusterState>> stateListeners = new ArrayList<>();
    private final List<Runnable> stepListeners = new ArrayList<>();
    private final List<Supplier<List<Problem>>> problemSources = new ArrayList<>();
    private final Map<Byte, RequestHandler> handlers = new TreeMap<>();
    private final Deque<Runnable> shutdowns = new ArrayDeque<>();

    /** A part of a node. */
    public interface Service {
        void register(NodeServices services);
    }

    /** Responds to one kind of request from other nodes. */
    public interface RequestHandler {
        CompletableFuture<byte[]> handle(NodeId from, byte[] body);
    }

    public NodeServices(NodeId self) {
        this(self, NodeTimer.SYSTEM);
    }

    public NodeServices(NodeId self, NodeTimer timer) {
        this.self = self;
        this.timer = timer;
    }

    public NodeTimer timer() {
        return timer;
    }

    public <S extends Service> S add(S service) {
        service.register(this);
        return service;
    }

    public void onStart(Runnable start) {
        onJoin(membership -> start.run());
    }

    /** The same for a service that follows the view. */
    public void onJoin(Consumer<Membership> start) {
        starts.add(start);
    }

    /** The same for a service that exchanges messages only with voters, whose view leaves out the other workers. */
    public void onJoinWithoutWorkers(Consumer<Membership> start) {
        onJoin(membership ->
                start.accept(new FilteredMembership(membership, node -> node.equals(self) || !state.isWorker(node))));
    }

    /** The listener is called for each applied entry, and must not block. */
    public void onState(Consumer<ClusterState> listener) {
        stateListeners.add(listener);
    }

    /** The listener is called after each step of the controller, and must not block. */
    public void onStep(Runnable listener) {
        stepListeners.add(listener);
    }

    /** The listener is called after each step at which the value differs from before. Neither may block. */
    public void onChange(Supplier<?> value, Runnable listener) {
        follow(value, Objects::equals, listener);
    }

    /** The same for a large, immutable part of the state, which is compared by identity. */
    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    public void onReplaced(Supplier<?> value, Runnable listener) {
        follow(value, (before, now) -> before == now, listener);
    }

    private void follow(Supplier<?> value, BiPredicate<Object, Object> same, Runnable listener) {
        AtomicReference<Object> seen = new AtomicReference<>();
        onStep(() -> {
            Object now = value.get();
            if (!same.test(seen.getAndSet(now), now)) {
                listener.run();
            }
        });
    }

    public void onRequest(byte kind, RequestHandler handler) {
        if (handlers.putIfAbsent(kind, handler) != null) {
            throw new IllegalStateException("two services handle requests of kind " + kind);
        }
    }

    /** The same for a response that needs no waiting. */
    public void onQuery(byte kind, UnaryOperator<byte[]> handler) {
        onRequest(kind, (from, body) -> CompletableFuture.completedFuture(handler.apply(body)));
    }

    public void reportProblems(Supplier<List<Problem>> source) {
        problemSources.add(source);
    }

    /** The same for problems whose subject is this node. */
    public void reportProblems(ProblemCode code, Supplier<List<String>> causes) {
        reportProblems(() -> code.each(self, causes.get()));
    }

    /** A task that starts and closes with the node. Its first run comes after the interval. */
    public BackgroundTask task(String threadName, Duration interval, BackgroundTask.Work work) {
        BackgroundTask task = new BackgroundTask(timer, threadName, interval, work);
        onStart(task::start);
        onClose(task::close);
        return task;
    }

    /** The same for work that returns whether it must run again after the interval. */
    public BackgroundTask repeatWhile(String threadName, Duration interval, BooleanSupplier work) {
        return task(threadName, interval, () -> work.getAsBoolean() ? Optional.of(interval) : Optional.empty());
    }

    /** Runs the task as long as the node runs, also when it is idle. Prefer {@link #repeatWhile}. */
    public void repeat(String threadName, Duration interval, Runnable task) {
        AtomicReference<Runnable> stop = new AtomicReference<>(() -> {});
        onStart(() -> stop.set(timer.repeat(threadName, interval, task)));
        onClose(() -> stop.get().run());
    }

    public void onClose(Runnable shutdown) {
        shutdowns.push(shutdown);
    }

    public void start(Membership membership) {
        starts.forEach(start -> start.accept(membership));
    }

    public void applied(ClusterState state) {
        this.state = state;
        stateListeners.forEach(listener -> listener.accept(state));
    }

    public void stepped() {
        stepListeners.forEach(Runnable::run);
    }

    public List<Problem> problems() {
        return problemSources.stream().flatMap(source -> source.get().stream()).toList();
    }

    /** The first byte of a message is its kind. */
    public CompletableFuture<byte[]> answer(NodeId from, byte[] message) {
        if (message.length == 0 || !handlers.containsKey(message[0])) {
            return CompletableFuture.failedFuture(
                    new IOException((message.length == 0 ? "empty request" : "request of unknown kind " + message[0])
                            + " from " + from));
        }
        return handlers.get(message[0]).handle(from, Arrays.copyOfRange(message, 1, message.length));
    }

    @Override
    public void close() {
        shutdowns.forEach(Runnable::run);
    }
}
