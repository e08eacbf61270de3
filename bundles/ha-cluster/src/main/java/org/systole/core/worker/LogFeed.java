package org.systole.core.worker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.codec.StateCodec;
import org.systole.support.DaemonThreads;

/**
 * Serves the committed Raft log to workers, which poll for the entries after their position. It keeps only the latest
 * entries, and a worker that is further behind gets a snapshot. Entries that do not concern a worker reach it in
 * batches, so that a failover does not wait for hundreds of deliveries. Thread-safe: all work runs on one thread.
 */
final class LogFeed implements AutoCloseable {
    /** The first byte of a response to a fetch. */
    static final byte ENTRIES = 0;

    static final byte SNAPSHOT = 1;
    static final byte DIVERGED = 2;
    static final byte VIEW = 3;
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(20);
    static final int KEPT_BYTES = 2 << 20;
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int BATCH_MILLIS = 700;
    /** While a worker is behind. */
    private static final long TICK_MILLIS = 100;

    private static final long IDLE_TICK_MILLIS = 2000;
    private static final Duration SNAPSHOT_REUSE = Duration.ofSeconds(60);

    private final WorkerPlatform platform;
    private final WorkerPlatform.TaskQueue thread;
    private final WorkerPlatform.TaskQueue snapshotThread;
    private final ViewFeed views;
    private final NavigableMap<Long, Stored> entries = new TreeMap<>();
    private final Map<NodeId, Long> concernedAt = new HashMap<>();
    private final List<Poll> polls = new ArrayList<>();
    private long allConcernedAt;
    private int storedBytes;
    private boolean ticking;
    private boolean tickComes;
    private ClusterState state = ClusterState.empty();
    private Position head = Position.NONE;

    /** The position just before the first stored entry. */
    private Position base = Position.NONE;

    private volatile Snapshot snapshot;

    private record Stored(Position position, ByteBuffer compressed, long nanos) {}

    private record Poll(
            NodeId worker,
            boolean restricted,
            String clusterId,
            Position after,
            boolean hasView,
            long nanos,
            CompletableFuture<byte[]> response) {}

    private record Snapshot(Position position, AtomicLong usedNanos, CompletableFuture<byte[]> compressed) {}

    LogFeed(WorkerPlatform platform) {
        this.platform = platform;
        this.thread = platform.newQueue(DaemonThreads.factory("systole-log-feed"));
        this.snapshotThread = platform.newQueue(DaemonThreads.factory("systole-log-snapshot"));
        this.views = new ViewFeed(snapshotThread, platform::nanoTime);
    }

    /** Takes the state after an entry, or without one after a restored snapshot. */
    void applied(Position position, Optional<byte[]> entry, ClusterState next) {
        thread.execute(() -> {
            if (entry.isEmpty() || head.index() == 0) {
                entries.clear();
                storedBytes = 0;
                base = position;
            } else {
                store(position, entry.get());
                noteConcerned(position.index(), next);
            }
            state = next;
            head = position;
            views.applied(position, next);
            respondWhereDue();
        });
    }

    private void store(Position position, byte[] entry) {
        byte[] compressed = WorkerProtocol.compress(entry);
        entries.put(position.index(), new Stored(position, ByteBuffer.wrap(compressed), platform.nanoTime()));
        storedBytes += compressed.length;
        while (storedBytes > KEPT_BYTES) {
            Stored oldest = entries.pollFirstEntry().getValue();
            storedBytes -= oldest.compressed().limit();
            base = oldest.position();
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void noteConcerned(long index, ClusterState next) {
        if (next.configuration() != state.configuration() || next.coordinatorTerm() != state.coordinatorTerm()) {
            allConcernedAt = index;
        }
        next.plugins()
                .rollout()
                .ifPresent(rollout -> concernedAt.put(rollout.turn().node(), index));
        next.fencings().values().forEach(attempt -> concernedAt.put(attempt.executor(), index));
        next.nodes().forEach((name, record) -> {
            if (state.nodes().get(name) != record) {
                concernedAt.put(name, index);
            }
        });
    }

    /** Delivers what the worker lacks at once, because it may be waiting for a change that it has requested. */
    void flush(NodeId worker) {
        thread.execute(() -> {
            if (!Objects.equals(concernedAt.put(worker, head.index()), head.index())) {
                polls.removeIf(poll -> poll.worker().equals(worker) && respondIfDue(poll));
            }
        });
    }

    CompletableFuture<byte[]> fetch(NodeId worker, boolean restricted, byte[] request) throws IOException {
        DataInputStream in = WorkerProtocol.reader(request);
        Poll poll = new Poll(
                worker,
                restricted,
                in.readUTF(),
                new Position(in.readLong(), in.readLong()),
                in.available() > 0 && in.readBoolean(),
                platform.nanoTime(),
                new CompletableFuture<>());
        thread.execute(() -> {
            if (!ticking) {
                ticking = true;
                thread.repeat(IDLE_TICK_MILLIS, IDLE_TICK_MILLIS, this::respondWhereDue);
            }
            if (!respondIfDue(poll)) {
                polls.add(poll);
                tickIfBehind();
            }
        });
        return poll.response();
    }

    private void respondWhereDue() {
        polls.removeIf(this::respondIfDue);
        if (snapshot != null && platform.nanoTime() - snapshot.usedNanos().get() > SNAPSHOT_REUSE.toNanos()) {
            snapshot = null;
        }
        tickIfBehind();
    }

    private void tickIfBehind() {
        if (!tickComes && polls.stream().anyMatch(this::isBehind)) {
            tickComes = true;
            thread.scheduleEssential(TICK_MILLIS, () -> thread.execute(this::tick));
        }
    }

    private boolean isBehind(Poll poll) {
        return poll.after().index() < head.index() || (poll.restricted() && !poll.hasView());
    }

    private void tick() {
        tickComes = false;
        respondWhereDue();
    }

    private boolean respondIfDue(Poll poll) {
        if (hasDiverged(poll)) {
            poll.response().complete(new byte[] {DIVERGED});
        } else if (poll.restricted()) {
            return respondWithView(poll);
        } else if (poll.after().index() < base.index() || (poll.after().index() == 0 && state.seeded())) {
            announceSnapshot(poll.response());
        } else if (isDue(poll)) {
            poll.response().complete(entriesAfter(poll.after().index()));
        } else {
            return false;
        }
        return true;
    }

    private boolean respondWithView(Poll poll) {
        long index = poll.after().index();
        if (poll.hasView() && index >= base.index() && !isDue(poll)) {
            return false;
        }
        if (index > head.index() || (poll.hasView() && index == head.index())) {
            boolean expired = isDue(poll);
            if (expired) {
                poll.response().complete(new byte[] {ENTRIES, 0});
            }
            return expired;
        }
        Optional<CompletableFuture<byte[]>> changes =
                views.changes(poll.worker(), Optional.of(poll.after()).filter(position -> poll.hasView()));
        changes.ifPresent(future -> {
            var _ = future.handle((bytes, failure) -> failure == null
                    ? poll.response().complete(bytes)
                    : poll.response().completeExceptionally(failure));
        });
        return changes.isPresent();
    }

    /** Whether the worker has applied entries that this log lacks: after a restore, or a loss of the majority. */
    private boolean hasDiverged(Poll poll) {
        Position after = poll.after();
        Stored same = entries.get(after.index());
        return after.index() > 0
                && state.seeded()
                && (!poll.clusterId().equals(state.clusterId())
                        || (head.term() > after.term() && head.index() <= after.index())
                        || (same != null && same.position().term() != after.term()));
    }

    private boolean isDue(Poll poll) {
        long index = poll.after().index();
        if (index >= head.index()) {
            return platform.nanoTime() - poll.nanos() > POLL_TIMEOUT.toNanos();
        }
        int staggeredMillis = BATCH_MILLIS + Math.floorMod(poll.worker().hashCode() * 97, BATCH_MILLIS);
        return Math.max(allConcernedAt, concernedAt.getOrDefault(poll.worker(), 0L)) > index
                || platform.nanoTime() - entries.higherEntry(index).getValue().nanos()
                        > TimeUnit.MILLISECONDS.toNanos(staggeredMillis);
    }

    private byte[] entriesAfter(long index) {
        return WorkerProtocol.bytes(out -> {
            out.writeByte(ENTRIES);
            Iterator<Stored> rest = entries.tailMap(index, false).values().iterator();
            while (rest.hasNext() && out.size() < CHUNK_BYTES) {
                Stored entry = rest.next();
                out.writeBoolean(true);
                writeHeader(out, entry.position(), entry.compressed().limit());
                out.write(entry.compressed().array());
            }
            out.writeBoolean(false);
        });
    }

    static void writeHeader(DataOutputStream out, Position position, int length) throws IOException {
        out.writeLong(position.term());
        out.writeLong(position.index());
        out.writeInt(length);
    }

    private void announceSnapshot(CompletableFuture<byte[]> response) {
        if (snapshot == null || snapshot.position().index() < base.index()) {
            ClusterState current = state;
            snapshot = new Snapshot(
                    head,
                    new AtomicLong(platform.nanoTime()),
                    CompletableFuture.supplyAsync(
                            () -> WorkerProtocol.compress(StateCodec.encode(current)), snapshotThread));
        }
        Position position = snapshot.position();
        var _ = snapshot.compressed()
                .handle((bytes, failure) -> failure != null
                        ? response.completeExceptionally(failure)
                        : response.complete(WorkerProtocol.bytes(out -> {
                            out.writeByte(SNAPSHOT);
                            writeHeader(out, position, bytes.length);
                        })));
    }

    CompletableFuture<byte[]> snapshotChunk(byte[] request) throws IOException {
        DataInputStream in = WorkerProtocol.reader(request);
        Snapshot current = snapshot;
        if (current == null || current.position().index() != in.readLong()) {
            throw new IOException("the snapshot has been replaced");
        }
        current.usedNanos().set(platform.nanoTime()); // a slow download must not outlast the snapshot
        int offset = in.readInt();
        return current.compressed()
                .thenApply(bytes -> Arrays.copyOfRange(bytes, offset, Math.min(bytes.length, offset + CHUNK_BYTES)));
    }

    @Override
    public void close() {
        thread.close();
        snapshotThread.close();
    }
}
