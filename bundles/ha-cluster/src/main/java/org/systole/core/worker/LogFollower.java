package org.systole.core.worker;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<RpcChannel> source = Optional.empty();
    private CompletableFuture<byte[]> pending = new CompletableFuture<>();
    private Position applied = Position.NONE;
    private boolean hasView;
    private boolean viewRejected;

    LogFollower(Supplier<String> clusterId, Runnable diverged) {
        this.clusterId = clusterId;
        this.diverged = diverged;
    }

    void start(StateMachine machine) {
        new EssentialThread(() -> run(machine), "systole-log-follower").start();
    }

    synchronized void setSource(Optional<RpcChannel> next) {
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

    private synchronized Optional<RpcChannel> source() {
        return source;
    }

    private void run(StateMachine machine) {
        try {
            boolean succeeded = true;
            while (!closed.await(succeeded ? 0 : RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                succeeded = source().map(voter -> fetch(voter, machine)).orElse(false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean fetch(RpcChannel voter, StateMachine machine) {
        // Entries cannot be applied to a state without its secrets.
        Position after = hasView && !voter.access().restricted() ? Position.NONE : applied;
        try {
            DataInputStream in = WorkerProtocol.reader(ask(voter, WorkerProtocol.FETCH, out -> {
                        out.writeUTF(clusterId.get());
                        out.writeLong(after.term());
                        out.writeLong(after.index());
                        out.writeBoolean(hasView && !viewRejected);
                    })
                    .join());
            switch (in.readByte()) {
                case LogFeed.ENTRIES -> {
                    while (in.readBoolean()) {
                        Position position = new Position(in.readLong(), in.readLong());
                        machine.apply(position, WorkerProtocol.decompress(in.readNBytes(in.readInt())));
                        applied = position;
                    }
                }
                case LogFeed.SNAPSHOT -> {
                    Position position = new Position(in.readLong(), in.readLong());
                    machine.restore(position, download(voter, position, in.readInt()));
                    applied = position;
                    hasView = false;
                }
                case LogFeed.VIEW -> applyView(in, (ViewReceiver) machine);
                default -> {
                    close();
                    diverged.run();
                }
            }
            return true;
        } catch (IOException | CompletionException e) {
            LOG.debug("Cannot fetch the Raft log from {}: {}", voter.peer(), RpcChannel.messageOf(e));
            return false;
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

    private byte[] download(RpcChannel voter, Position position, int length) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        while (compressed.size() < length) {
            compressed.write(ask(voter, WorkerProtocol.SNAPSHOT_CHUNK, out -> {
                        out.writeLong(position.index());
                        out.writeInt(compressed.size());
                    })
                    .join());
        }
        return WorkerProtocol.decompress(compressed.toByteArray());
    }

    private synchronized CompletableFuture<byte[]> ask(RpcChannel voter, byte kind, WorkerProtocol.Encoder request)
            throws IOException {
        if (!source.equals(Optional.of(voter))) {
            throw new IOException("another voter is the source now");
        }
        pending = voter.ask(kind, WorkerProtocol.bytes(request), LogFeed.POLL_TIMEOUT.multipliedBy(2))
                .copy();
        return pending;
    }

    @Override
    public void close() {
        closed.countDown();
        setSource(Optional.empty());
    }
}
