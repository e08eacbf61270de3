package org.systole.core.worker;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.replication.ReplicatedLog.StateMachine;
import org.systole.core.thread.EssentialThread;

/** Applies the Raft log on a worker, from the {@link LogFeed} of whichever voter is the source at the moment. */
final class LogFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
    private static final long RETRY_MILLIS = 100;

    private final Supplier<String> clusterId;
    private final Runnable diverged;
    private final WorkerPlatform.TaskQueue thread;
    private StateMachine machine;
    private Optional<WorkerChannel> source = Optional.empty();
    private CompletableFuture<byte[]> pending = new CompletableFuture<>();
    private Position applied = Position.NONE;
    private boolean hasView;
    private boolean viewRejected;

    /** Processes a response on the follower's thread. */
    private interface Step {
        void accept(byte[] response) throws IOException;
    }

    LogFollower(WorkerPlatform platform, Supplier<String> clusterId, Runnable diverged) {
        this.thread = platform.newQueue(EssentialThread.factory("systole-log-follower"));
        this.clusterId = clusterId;
        this.diverged = diverged;
    }

    void start(StateMachine target) {
        machine = target;
        thread.scheduleEssential(0, this::fetch);
    }

    synchronized void setSource(Optional<WorkerChannel> next) {
        if (!next.equals(source)) {
            source = next;
            pending.completeExceptionally(new IOException("another voter is the source now"));
        }
    }

    /** Whether the source is one of these voters, and a large transfer from it is in progress. */
    boolean isTransferringFrom(Set<NodeId> voters) {
        return source().filter(voter -> voters.contains(voter.peer()) && voter.isTransferring())
                .isPresent();
    }

    private synchronized Optional<WorkerChannel> source() {
        return source;
    }

    private void fetch() {
        source().ifPresentOrElse(this::fetchFrom, () -> thread.scheduleEssential(RETRY_MILLIS, this::fetch));
    }

    private void fetchFrom(WorkerChannel voter) {
        // Entries cannot be applied to a state without its secrets.
        Position after = hasView && !voter.access().restricted() ? Position.NONE : applied;
        byte[] request = WorkerProtocol.bytes(out -> {
            out.writeUTF(clusterId.get());
            out.writeLong(after.term());
            out.writeLong(after.index());
            out.writeBoolean(hasView && !viewRejected);
        });
        ask(voter, WorkerProtocol.FETCH, request, response -> fetched(voter, WorkerProtocol.reader(response)));
    }

    private void fetched(WorkerChannel voter, DataInputStream in) throws IOException {
        switch (in.readByte()) {
            case LogFeed.ENTRIES -> {
                while (in.readBoolean()) {
                    Position position = new Position(in.readLong(), in.readLong());
                    machine.apply(position, WorkerProtocol.decompress(in.readNBytes(in.readInt())));
                    applied = position;
                }
                fetch();
            }
            case LogFeed.SNAPSHOT ->
                download(voter, new Position(in.readLong(), in.readLong()), in.readInt(), new ByteArrayOutputStream());
            case LogFeed.VIEW -> {
                applyView(in, (ViewReceiver) machine);
                fetch();
            }
            default -> {
                close();
                diverged.run();
            }
        }
    }

    private void applyView(DataInputStream in, ViewReceiver machine) throws IOException {
        Position position = new Position(in.readLong(), in.readLong());
        try {
            machine.applyView(position, WorkerProtocol.decompress(in.readNBytes(in.readInt())));
        } catch (IllegalArgumentException e) {
            viewRejected = true;
            throw new IOException(e.getMessage(), e);
        }
        applied = position;
        hasView = true;
        viewRejected = false;
    }

    private void download(WorkerChannel voter, Position position, int length, ByteArrayOutputStream compressed) {
        byte[] request = WorkerProtocol.bytes(out -> {
            out.writeLong(position.index());
            out.writeInt(compressed.size());
        });
        ask(voter, WorkerProtocol.SNAPSHOT_CHUNK, request, chunk -> {
            compressed.write(chunk);
            if (compressed.size() < length) {
                download(voter, position, length, compressed);
                return;
            }
            machine.restore(position, WorkerProtocol.decompress(compressed.toByteArray()));
            applied = position;
            hasView = false;
            fetch();
        });
    }

    /** After a failure, the next fetch follows in place of the step. */
    private synchronized void ask(WorkerChannel voter, byte kind, byte[] request, Step then) {
        CompletableFuture<byte[]> response = source.equals(Optional.of(voter))
                ? voter.ask(kind, request, LogFeed.POLL_TIMEOUT.multipliedBy(2)).copy()
                : CompletableFuture.failedFuture(new IOException("another voter is the source now"));
        pending = response;
        var _ = response.whenComplete((bytes, failure) -> thread.scheduleEssential(0, () -> {
            try {
                then.accept(response.join());
            } catch (IOException | CompletionException e) {
                LOG.debug("Cannot fetch the Raft log from {}: {}", voter.peer(), RpcChannel.messageOf(e));
                thread.scheduleEssential(RETRY_MILLIS, this::fetch);
            }
        }));
    }

    @Override
    public void close() {
        thread.close();
        setSource(Optional.empty());
    }
}
