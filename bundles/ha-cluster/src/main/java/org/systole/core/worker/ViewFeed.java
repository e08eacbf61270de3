package org.systole.core.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.secret.WorkerView;

/** The part of the {@link LogFeed} that serves workers with the workers' key. Used only on that feed's thread. */
final class ViewFeed {
    /** With these, workers that come from another voter need no complete state. */
    private static final int RECENT_STATES = 512;

    private static final long COMPLETE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Executor background;
    private final LongSupplier nanoTime;
    private final NavigableMap<Long, ClusterState> recent = new TreeMap<>();
    private final Map<NodeId, Sent> sent = new HashMap<>();
    private ClusterState state = ClusterState.empty();
    private Position head = Position.NONE;

    private record Sent(Position position, WorkerView view, long nanos, CompletableFuture<byte[]> response) {}

    /** @param background encodes complete states */
    ViewFeed(Executor background, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.background = background;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    void applied(Position position, ClusterState next) {
        if (next.configuration() != state.configuration()) {
            // An old configuration, with all that is derived from it, is too large to keep for long.
            recent.clear();
            sent.values().removeIf(last -> nanoTime.getAsLong() - last.nanos() > KEPT_NANOS);
        }
        recent.put(position.index(), next);
        if (recent.size() > RECENT_STATES) {
            recent.pollFirstEntry();
        }
        state = next;
        head = position;
    }

    /**
     * The changes up to the latest state. Empty if the worker needs a complete state, and must wait for that.
     *
     * @param has the position of the worker's state, if changes can be applied to it
     */
    Optional<CompletableFuture<byte[]>> changes(NodeId worker, Optional<Position> has) {
        Optional<Sent> last = Optional.ofNullable(sent.get(worker));
        Optional<WorkerView> base = has.flatMap(position -> last.filter(
                        previous -> previous.position().equals(position))
                .map(Sent::view)
                .or(() -> Optional.ofNullable(recent.get(position.index()))
                        .map(old -> new WorkerView(old, worker, Optional.empty()))));
        if (base.isEmpty() && last.filter(this::isRecent).isPresent()) {
            return Optional.empty();
        }
        WorkerView view = new WorkerView(state, worker, last.map(Sent::view));
        Position position = head;
        CompletableFuture<byte[]> response = CompletableFuture.supplyAsync(
                () -> WorkerProtocol.bytes(out -> {
                    byte[] compressed = WorkerProtocol.compress(WorkerViewCodec.encode(view, base));
                    out.writeByte(LogFeed.VIEW);
                    LogFeed.writeHeader(out, position, compressed.length);
                    out.write(compressed);
                }),
                base.isPresent() ? Runnable::run : background);
        sent.put(worker, new Sent(position, view, nanoTime.getAsLong(), response));
        return Optional.of(response);
    }

    private boolean isRecent(Sent last) {
        return !last.response().isDone() || nanoTime.getAsLong() - last.nanos() < COMPLETE_INTERVAL_NANOS;
    }
}
